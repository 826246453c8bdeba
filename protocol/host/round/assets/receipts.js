// @ts-check
// Keeps sending while the shell is open, locked or not, and shows each entry's receipt.

/**
 * @typedef {{
 *   resident: number, form: string, title: string, time: string, brief: string, contents: import('./entries.js').Contents,
 * }} Label what an unlocked round knows of an entry
 * @typedef {ReturnType<typeof makeReceipts>} Receipts
 */

function makeReceipts() {
  'use strict';

  /** @type {import('./store.js').Store} */
  const store = Reflect.get(self, 'roundStore');
  /** @type {import('./send.js').Sender} */
  const sender = Reflect.get(self, 'roundSender');
  /** @type {import('./words.js').Words} */
  const { element, say, make, showProblem } = Reflect.get(self, 'roundWords');

  const retryMs = 15 * 1000, registerMs = 1000;
  const looks = { phone: '', filed: 'good', held: 'warn', withdrawn: '', toVoid: 'warn', decided: '', unreadable: 'bad' };
  /** @type {Map<string, Label>} by entry; empty while the round is locked */
  const labels = new Map();
  /** @type {import('./store.js').Entry[]} */
  let entries = [];
  let unsaved = 0;
  const registration = Promise.resolve(navigator.serviceWorker?.getRegistration()); // a closing page cannot wait for it

  function drawStatus() {
    const waiting = entries.filter((entry) => entry.sealed).length;
    const pending = [waiting && say('waiting', { n: waiting }), unsaved && say('drafts', { n: unsaved })];
    const status = pending.filter(Boolean).join(' · ') || say('allSent');
    if (element('status').textContent !== status) element('status').textContent = status;
    const tasks = entries.filter((entry) => ['held', 'toVoid'].includes(entry.receipt)).length;
    Object.assign(element('tasks'), { textContent: say('tasks', { n: tasks }), hidden: tasks === 0 });
  }

  function draw() {
    drawStatus();
    element('receipts').hidden = entries.length === 0;
    element('receipts').querySelector('ol')?.replaceChildren(...entries.map((entry, i) => {
      const label = labels.get(entry.id), row = make('li', '', '');
      row.dataset.receipt = entry.receipt;
      row.append(make('b', '', label?.title ?? say('entry', { n: i + 1 })));
      if (entry.urgent) row.append(make('span', 'mark bad', say('urgent')));
      if (entry.withdrawn) row.append(make('span', 'mark warn', say('inError')));
      row.append(make('span', `mark long ${looks[entry.receipt]}`, say(entry.receipt)));
      if (label) row.append(make('p', 'hint', `${label.time} ${label.brief}`));
      if (label && !entry.withdrawn) row.appendChild(make('button', 'button', say('inError'))).dataset.withdraw = entry.id;
      return row;
    }).reverse());
  }

  async function refresh() {
    try {
      [entries, unsaved] = await Promise.all([store.entries(), store.unsaved()]);
    } catch {
      showProblem(say('noStorage'));
    }
    draw();
  }

  /** The labels of a resident's entries that are not withdrawn. @param {number} resident */
  const savedFor = (resident) => [...labels]
    .filter(([id, label]) => label.resident === resident && !entries.some((entry) => entry.id === id && entry.withdrawn))
    .map(([, label]) => label);

  /**
   * Background Sync, where there is one, lets the worker send after the page has closed. The user may forbid it, and
   * Chromium drops a registration that is still under way when the page goes. Nothing waits for it longer than registerMs.
   */
  const sendInBackground = () => new Promise((resolve) => {
    setTimeout(resolve, registerMs);
    registration.then((worker) => worker && Reflect.get(worker, 'sync')?.register('entries')).then(resolve, resolve);
  });

  async function send() {
    await refresh();
    if (entries.some((entry) => entry.sealed)) await sendInBackground(); // first, since a weak signal hangs
    const done = await sender.send(refresh);
    await refresh();
    if (done && entries.some((entry) => entry.held)) await sender.askDecisions().then(refresh, () => {}); // no signal
  }

  // A private window erases its storage when it closes, and no dependable signal tells it from an ordinary one.
  addEventListener('beforeunload', (event) => {
    if (unsaved === 0 && !entries.some((entry) => entry.sealed)) return;
    event.preventDefault();
    event.returnValue = true; // for Chromium before 119
  });
  addEventListener('pagehide', sendInBackground);
  setInterval(send, retryMs);
  addEventListener('online', send);
  document.addEventListener('visibilitychange', send);
  send();
  return { labels, savedFor, draw, refresh, send, sendInBackground };
}

Reflect.set(self, 'roundReceipts', makeReceipts());
