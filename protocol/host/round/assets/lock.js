// @ts-check
// Unlocks the round, and locks it when the page is idle, hidden for long, left, or the round has expired.
(() => {
  'use strict';

  /** @type {import('./store.js').Store} */
  const store = Reflect.get(self, 'roundStore');
  /** @type {import('./vault.js').Vault} */
  const vault = Reflect.get(self, 'roundVault');
  /** @type {import('./visit.js').Visit} */
  const visit = Reflect.get(self, 'roundVisit');
  /** @type {import('./persistence.js').Persistence} */
  const persistence = Reflect.get(self, 'roundPersistence');
  /** @type {import('./words.js').Words} */
  const { element, say, showProblem } = Reflect.get(self, 'roundWords');

  // Long enough to rest a patient and take their pressure.
  const idleMs = 10 * 60 * 1000, hiddenMs = 5 * 60 * 1000, checkMs = 5 * 1000;
  const password = /** @type {HTMLInputElement} */ (element('f-password'));
  /** @type {string | undefined} the stored round's ID */
  let stored;

  // The monotonic clock stops while a phone sleeps, and the wall clock can be set: the longer reading counts.
  const moment = () => ({ wall: Date.now(), monotonic: performance.now() });
  /** @param {ReturnType<typeof moment>} then */
  const since = (then) => Math.max(Math.abs(Date.now() - then.wall), performance.now() - then.monotonic);
  let touched = moment();
  /** @type {ReturnType<typeof moment> | null} */
  let hidden = null;

  function draw() {
    element('lock').hidden = !visit.id();
    element('unlock').hidden = !stored || Boolean(visit.id());
    element('no-round').hidden = Boolean(stored);
  }

  function lock() {
    visit.close(false);
    password.value = '';
    draw();
  }

  function lockIfDue() {
    const due = since(touched) >= idleMs || (hidden !== null && since(hidden) >= hiddenMs);
    if (due && (visit.id() || password.value)) lock();
  }

  async function check() {
    lockIfDue();
    const before = stored;
    stored = await store.age().catch(() => { showProblem(say('noStorage')); return stored; });
    if (stored !== before) visit.close(true);
    draw();
  }

  /** @param {boolean} persistent */
  function showPersistence(persistent) {
    element('evictable').hidden = persistent;
    element('keep-step').textContent = say(persistence.step);
  }

  /** @param {(round: import('./store.js').Round) => Promise<CryptoKey>} keyOf */
  async function open(keyOf) {
    touched = moment();
    showProblem('');
    await check();
    const round = await store.round();
    if (!round) return;
    const key = await keyOf(round);
    await visit.open(round, key).catch((error) => showProblem(say(error.name === 'OperationError' ? 'wrongPassword' : 'noStorage')));
    draw();
  }

  /** @param {Event} event */
  function unlock(event) {
    event.preventDefault();
    const typed = password.value;
    password.value = '';
    if (!typed) return;
    persistence.request().then(showPersistence); // the round opens whatever the answer, and before it
    open((round) => vault.derive(typed, round.salt, round.iterations));
  }

  for (const type of ['pointerdown', 'keydown', 'input']) {
    addEventListener(type, () => {
      if (visit.id()) lockIfDue(); // a timer may not have run while the phone slept
      touched = moment();
    }, true);
  }
  document.addEventListener('visibilitychange', () => {
    check();
    hidden = document.hidden ? moment() : null;
  });
  addEventListener('pagehide', lock);
  element('lock').addEventListener('click', lock);
  element('unlock').addEventListener('submit', unlock);
  if (navigator.serviceWorker) { // the worker has the key of a round that was packed a moment ago
    navigator.serviceWorker.onmessage = ({ data: key }) => open(async () => key);
    navigator.serviceWorker.controller?.postMessage({});
  }
  setInterval(check, checkMs);
  check();
  persistence.check().then(showPersistence);
})();
