// @ts-check
// Connects a page to live-worker.js, and says when the page is not current. What arrives goes to the other scripts as
// events on the document: live:html to morph.js, live:alarms to alarm.js and live:session to app.js.
(() => {
  'use strict';

  const workerTimeoutMs = 10000; // it ticks twice a second
  const startChecks = 20; // further seconds for a worker that is still loading

  const link = /** @type {HTMLElement} */ (document.getElementById('stream')); // app.js removes it when the session ends
  const stream = link.getAttribute('hx-sse:connect') ?? '';
  const hasAlarms = () => Boolean(document.querySelector('alarm-feed'));
  if (!stream && !hasAlarms()) return;

  const notice = Object.assign(document.createElement('div'), { id: 'not-current', className: 'notice warn' });
  notice.setAttribute('role', 'status');
  notice.append(Object.assign(document.createElement('p'), { textContent: link.dataset.notCurrent }));

  /** @param {boolean} current */
  function mark(current) {
    link.dataset.current = String(current);
    if (current) notice.remove();
    else if (stream && !notice.isConnected) document.querySelector('main')?.prepend(notice);
  }

  /** @type {(name: string, detail: unknown) => void} */
  const emit = (name, detail) => { document.dispatchEvent(new CustomEvent(name, { detail })); };

  /** @type {MessagePort | Worker | undefined} */
  let port;
  let watchdog = 0;
  let answered = false; // by the present worker

  function report() {
    const interest = { stream, viewer: link.dataset.viewer, visible: !document.hidden, alarms: hasAlarms() };
    port?.postMessage(link.isConnected ? interest : null);
  }

  /** @param {MessageEvent} message */
  function receive({ data }) {
    if (!link.isConnected) return;
    watch();
    answered = true;
    if (data.session) emit('live:session', data.session);
    if (data.html) emit('live:html', data.html);
    if (data.alarms) emit('live:alarms', data.alarms);
    if (!document.hidden && (data.current || data.failed)) mark(data.current);
    report();
  }

  /** Replaces a worker that fails to load, or dies with the process of another tab. The timers start anew with each
   * message, because Chromium runs a hidden tab's repeating timer only once a minute after its fifth run. */
  function watch() {
    let overdue = 0;
    const check = () => {
      emit('live:alarms', { lost: true });
      if (!link.isConnected) return;
      mark(false);
      if (answered || ++overdue > startChecks) start(mayShare && answered);
    };
    clearInterval(watchdog); // also clears a timeout
    // The further second lets queued messages arrive if the page itself was blocked, as by a print dialog.
    watchdog = window.setTimeout(() => { watchdog = window.setInterval(check, 1000); }, workerTimeoutMs);
  }

  function stop() {
    port?.postMessage(null);
    if (port instanceof Worker) port.terminate(); // frozen in the back-forward cache, it would keep its connection
    else port?.close();
    port = undefined;
  }

  /** @param {boolean} shared */
  function start(shared) {
    stop();
    watch();
    answered = false;
    const script = link.dataset.worker ?? '';
    port = (shared && sharedPort(script)) || new Worker(script);
    port.onmessage = receive;
    report();
  }

  /** @param {string} script */
  function sharedPort(script) {
    try {
      const worker = new SharedWorker(script);
      worker.onerror = () => start(false);
      return worker.port;
    } catch {
      return null; // the browser has none, or its privacy settings forbid one
    }
  }

  function visibilityChanged() {
    if (document.hidden && document.getElementById('live')) mark(false);
    report();
  }

  const mayShare = Boolean(link.dataset.viewer);
  start(mayShare);
  visibilityChanged();
  document.addEventListener('visibilitychange', visibilityChanged);
  window.addEventListener('pagehide', stop);
  window.addEventListener('pageshow', (event) => { if (event.persisted) start(mayShare); });
})();
