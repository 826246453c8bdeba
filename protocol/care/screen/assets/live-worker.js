// @ts-check
// Holds the browser's one live stream, and retries it. As a SharedWorker it serves all tabs. As one page's own Worker
// it holds a stream only while that page is visible, since HTTP/1.1 allows six connections to a host.
// A worker's timers are not throttled, so its ticks also keep the bell ringing in hidden tabs.
(() => {
  'use strict';

  /** @typedef {object} Interest What a tab reports, in answer to every tick.
   * @property {string} stream the address of the page's own stream, or ''
   * @property {string} viewer whom the page was rendered for; '' from a host that has no shared stream
   * @property {boolean} visible
   * @property {boolean} alarms */
  /** @typedef {{postMessage: (message: object) => void, onmessage: ((event: MessageEvent) => void) | null}} Port */
  /** @typedef {Interest & {id: number, port: Port, heard: number, asked: boolean}} Tab */
  /** @typedef {{pages: Tab[], request: AbortController, opened: number, heard: number, alarms: boolean,
   *   regions: string[][]}} Stream */

  const tickMs = 500;
  const tabTimeoutMs = 10000; // a tab that does not answer is frozen or gone
  const missedHeartbeats = 2.5;
  const maxBackoffMs = 10000;
  const maxRetryAfterMs = 60000;
  const pollMs = 1000;
  const pollTimeoutMs = 5000;
  const alarmsLostMs = 10000;

  const shared = 'onconnect' in self;
  const now = () => performance.now();

  /** @type {Map<number, Tab>} */
  const tabs = new Map();
  let lastID = 0;
  let subscribed = ''; // identifies what the tabs want
  /** @type {Stream | null} */
  let stream = null;
  let heartbeatMs = 5000; // until the host names its own
  let failures = 0;
  let failed = false; // the pages are told that they are not current
  let retryAt = 0;
  /** @type {{version: string, html: string} | null} */
  let alarms = null;
  let alarmsHeard = now();
  let pollAt = 0;

  const visibleTabs = () => [...tabs.values()].filter((tab) => tab.visible);
  const alarmsWanted = () => [...tabs.values()].some((tab) => tab.alarms);

  /** @param {Port} port */
  function join(port) {
    const id = ++lastID;
    port.onmessage = ({ data }) => {
      if (data) tabs.set(id, { ...data, id, port, heard: now(), asked: false });
      else tabs.delete(id);
      subscribe();
    };
  }

  /** Replaces the stream if the tabs want something else. A new viewer or page may come with a new cookie. */
  function subscribe() {
    const viewers = new Set([...tabs.values()].map((tab) => tab.viewer));
    const wanted = JSON.stringify([visibleTabs().map((tab) => tab.id), [...viewers].sort(), alarmsWanted()]);
    if (wanted === subscribed) return;
    subscribed = wanted;
    stream?.request.abort();
    stream = alarms = null;
    failed = false;
    pollAt = now() + pollMs;
    connect();
  }

  async function connect() {
    const pages = visibleTabs().filter((tab) => tab.stream);
    const carriesAlarms = alarmsWanted() && (shared || visibleTabs().length > 0);
    if (!pages.length && !carriesAlarms) return;
    /** @type {Stream} */
    const own = { pages, request: new AbortController(), opened: 0, heard: now(), alarms: false, regions: [] };
    stream = own;
    let retryAfterMs = 0;
    try {
      const response = await open(own);
      retryAfterMs = Math.min(1000 * Number(response.headers.get('Retry-After')) || 0, maxRetryAfterMs);
      if (response.ok && response.headers.get('Content-Type')?.startsWith('text/event-stream')) await read(own, response);
    } catch { /* every end of a stream is handled alike */ }
    if (stream !== own) return;
    stream = null;
    // The host ends a healthy stream when its cookie expires. The pages are told only if the next attempt fails too.
    const silent = own.request.signal.aborted;
    const healthy = own.opened > 0 && now() - own.opened > heartbeatMs;
    failures = healthy ? 0 : failures + 1;
    failed = silent || !own.opened || failures > 1;
    const backoffMs = Math.min(tickMs * 2 ** failures, maxBackoffMs, 2 * heartbeatMs) * (1 + Math.random()) / 2;
    retryAt = now() + Math.max(backoffMs, retryAfterMs);
    own.request.abort();
  }

  /** @param {Stream} own */
  async function open({ pages, request: { signal } }) {
    if (pages[0] && !pages[0].viewer) return fetch(pages[0].stream, { signal });
    const body = new URLSearchParams(alarmsWanted() ? { alarms: '1' } : {});
    body.append('patches', '1');
    for (const tab of pages) {
      body.append('page', tab.stream);
      body.append('viewer', tab.viewer);
    }
    return ask('/live/', { method: 'POST', body, signal });
  }

  /** Fetches, and tells the tabs whose session the host saw. A tab that joined later may have a newer cookie.
   * @param {string} path @param {RequestInit} options */
  async function ask(path, options) {
    const askers = [...tabs.values()];
    const response = await fetch(path, options);
    const viewer = response.headers.get('Live-Viewer'), exit = response.headers.get('Live-Exit');
    if (viewer) askers.forEach((tab) => tab.port.postMessage({ session: { viewer, exit } }));
    return response;
  }

  /** @param {Stream} own @param {Response} response */
  async function read(own, response) {
    heartbeatMs = Number(response.headers.get('Live-Heartbeat')) || heartbeatMs;
    const reader = /** @type {ReadableStream<Uint8Array>} */ (response.body).getReader(), decoder = new TextDecoder();
    let rest = '';
    for (;;) {
      const { done, value } = await reader.read();
      if (done || stream !== own) return;
      const first = !own.opened;
      own.heard = now();
      own.opened = own.opened || own.heard;
      failed = false;
      const messages = (rest + decoder.decode(value, { stream: true })).split('\n\n');
      rest = messages.pop() ?? '';
      messages.forEach((message) => deliver(own, message));
      if (own.alarms) alarmsHeard = own.heard;
      if (first) tabs.forEach(tell);
    }
  }

  /** A message's event is "alarms", or the index of its page. @param {Stream} own @param {string} message */
  function deliver(own, message) {
    /** @type {(name: string) => string} */
    const field = (name) => message.split('\n').filter((line) => line.startsWith(`${name}: `))
      .map((line) => line.slice(name.length + 2)).join('\n');
    const html = field('data');
    if (field('event') === 'alarms') {
      own.alarms = true;
      alarms = { version: field('id'), html };
      alarmsHeard = now();
      tabs.forEach(tell);
    } else if (html) {
      const page = Number(field('event'));
      own.pages[page]?.port.postMessage({ html: field('id') === 'patch' ? patched(own, page, html) : html });
    }
  }

  /** A patch lists a region's pieces: each is HTML, or the index of a piece of the page's previous region.
   * @param {Stream} own @param {number} page @param {string} json */
  function patched({ regions }, page, json) {
    /** @type {(string | number)[]} */
    const patch = JSON.parse(json);
    const previous = regions[page];
    regions[page] = patch.map((piece) => (typeof piece === 'number' ? previous[piece] : piece));
    return regions[page].join('');
  }

  /** Fetches the alarms while no stream brings them. No limit of the host applies to this request. */
  async function poll() {
    const request = new AbortController(), began = subscribed;
    const timeout = setTimeout(() => request.abort(), pollTimeoutMs);
    pollAt = Infinity;
    try {
      const response = await ask('/alarm-feed', { signal: request.signal });
      const html = await response.text(), version = response.headers.get('Alarm-Version');
      if (response.ok && version && began === subscribed && !streamBringsAlarms()) {
        alarms = { version, html };
        alarmsHeard = now();
      }
    } catch { /* the tabs are told once alarmsLostMs have passed */ }
    clearTimeout(timeout);
    pollAt = now() + pollMs;
  }

  const streamBringsAlarms = () => stream?.alarms && now() - stream.heard < heartbeatMs + pollMs;

  /** Sends a tab the state. It waits for the answer, so that nothing piles up for a frozen tab. @param {Tab} tab */
  function tell(tab) {
    if (tab.asked) return;
    tab.asked = true;
    const current = Boolean(stream?.opened && stream.pages.some(({ id }) => id === tab.id));
    tab.port.postMessage({ current, failed, alarms: { ...alarms, lost: now() - alarmsHeard > alarmsLostMs } });
  }

  setInterval(() => {
    for (const tab of tabs.values()) if (tab.asked && now() - tab.heard > tabTimeoutMs) tabs.delete(tab.id);
    subscribe();
    if (stream && now() - stream.heard > missedHeartbeats * heartbeatMs) stream.request.abort();
    if (!stream && now() >= retryAt) connect();
    if (!alarmsWanted()) alarmsHeard = now();
    else if (!streamBringsAlarms() && now() >= pollAt) poll();
    tabs.forEach(tell);
  }, tickMs);

  if (shared) self.addEventListener('connect', (event) => join(/** @type {MessageEvent} */ (event).ports[0]));
  else join(/** @type {any} */ (self));
})();
