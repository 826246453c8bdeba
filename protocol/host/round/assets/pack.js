// @ts-check
// The picking page: checks that this browser can work offline and will keep its data, fetches the round, and stores it encrypted.
(() => {
  'use strict';

  /** @type {import('./store.js').Store} */
  const store = Reflect.get(self, 'roundStore');
  /** @type {import('./send.js').Sender} */
  const sender = Reflect.get(self, 'roundSender');
  /** @type {import('./vault.js').Vault} */
  const vault = Reflect.get(self, 'roundVault');
  /** @type {import('./persistence.js').Persistence} */
  const persistence = Reflect.get(self, 'roundPersistence');
  /** @type {import('./words.js').Words} */
  const { element, say, showProblem } = Reflect.get(self, 'roundWords');

  const password = /** @type {HTMLInputElement} */ (element('f-password'));
  const button = /** @type {HTMLButtonElement} */ (element('pack'));
  const sendUnsaved = /** @type {HTMLInputElement} */ (element('send-unsaved'));
  const chosen = () => new FormData(/** @type {HTMLFormElement} */ (element('candidates'))).getAll('chosen').map(String);
  const showCount = () => { element('chosen').textContent = say('chosen', { n: chosen().length }); };

  /** A reason for the doctor. Any other error is the network's. */
  class Refusal extends Error {}

  /** @param {string} word @returns {never} */
  const refuse = (word) => { throw new Refusal(say(word)); };

  function refuseOverUnsaved() {
    element('unsaved-choice').hidden = false;
    refuse('unsaved');
  }

  /** @param {ServiceWorker} worker */
  const activated = (worker) => new Promise((resolve, reject) => {
    const check = () => {
      if (worker.state === 'activated') resolve(undefined);
      if (worker.state === 'redundant') reject(new Error('the shell was not cached'));
    };
    worker.addEventListener('statechange', check);
    check();
  });

  /** Resolves to the worker once the present shell is cached. */
  async function installWorker() {
    const registration = await navigator.serviceWorker.register(`/round/worker.js?lang=${document.documentElement.lang}`)
      .catch((error) => { if (error.name === 'TypeError') throw error; return refuse('untrusted'); });
    if (!registration.installing) await registration.update();
    const worker = registration.installing ?? registration.waiting ?? registration.active;
    if (!worker) throw new Error('the shell was not cached');
    await activated(worker);
    return worker;
  }

  async function download() {
    const body = new URLSearchParams([['password', password.value], ...chosen().map((id) => ['chosen', id])]);
    const answer = await fetch('/round/pack', { method: 'POST', body, redirect: 'error' });
    const packed = Date.now();
    const html = await answer.text();
    if (answer.status === 422) throw new Refusal(html);
    if (!answer.ok || !html.startsWith('<div data-key=')) throw new Error('no round');
    return { html, packed };
  }

  /** @param {Promise<boolean>} persistent */
  const mayPack = async (persistent) => await persistent || await (await fetch('/round/trial')).json() === true;

  /** Comes before the doctor chooses residents, since a bookmark or the home screen takes her off this page. */
  async function showStep() {
    if (!self.isSecureContext || await mayPack(persistence.check())) return;
    const notice = element('keep-first'), onShell = ['bookmark', 'homeScreen'].includes(persistence.step);
    notice.querySelector('p')?.append(say(persistence.step));
    notice.querySelector('a')?.toggleAttribute('hidden', !onShell);
    notice.hidden = false;
  }

  /**
   * Packing ends the session, upon which app.js would empty this page before the round is stored. It leaves alone a page
   * that names no viewer.
   * @param {() => Promise<void>} work
   */
  async function outlastingSession(work) {
    const page = element('stream').dataset, viewer = page.viewer;
    page.viewer = '';
    await work().catch((error) => {
      page.viewer = viewer;
      throw error;
    });
  }

  /** @param {ServiceWorker} worker passes the key on to the shell */
  async function fetchAndStore(worker) {
    const salt = vault.random(16);
    const [key, round] = await Promise.all([vault.derive(password.value, salt, vault.iterations), download()]);
    const box = await vault.encrypt(key, round);
    const stored = { id: vault.randomID(), salt, iterations: vault.iterations, box };
    const replaced = await store.replaceRound(stored, sendUnsaved.checked).catch(() => refuse('noStorage'));
    if (!replaced) refuseOverUnsaved(); // typed in another tab meanwhile
    try {
      worker.postMessage({ key });
    } catch {
      // This browser cannot pass a key on, so the shell asks for the password.
    }
  }

  /** Nothing personal is fetched before the browser has shown that it can keep it. */
  async function pack() {
    if (!self.isSecureContext) refuse('insecure');
    if (!navigator.serviceWorker) refuse('noWorker');
    if (chosen().length === 0 || chosen().length > Number(element('packing').dataset.max)) refuse('count');
    if (!password.value) refuse('password');
    await store.age().catch(() => refuse('noStorage'));
    if (!sendUnsaved.checked && await store.unsaved() > 0) refuseOverUnsaved();
    const worker = await installWorker();
    if (!await mayPack(persistence.request())) throw new Refusal(`${say('notPersistent')} ${say(persistence.step)}`);
    await outlastingSession(() => fetchAndStore(worker));
    password.value = '';
    location.replace('/round/');
  }

  async function start() {
    if (button.disabled) return;
    button.disabled = true;
    showProblem('');
    element('chosen').textContent = say('working');
    await pack().catch((error) => showProblem(error instanceof Refusal ? error.message : say('network')));
    button.disabled = false;
    showCount();
  }

  async function showWhatIsHere() {
    await sender.send();
    const waiting = (await store.entries()).filter((entry) => entry.sealed).length;
    if (!await store.age() && waiting === 0) return;
    const notice = element('on-phone');
    const unsaved = await store.unsaved();
    const pending = [waiting && say('waiting', { n: waiting }), unsaved && say('drafts', { n: unsaved })];
    notice.querySelector('p')?.append(pending.filter(Boolean).join(' · ') || say('packed'));
    notice.querySelector('a')?.setAttribute('href', '/round/');
    notice.hidden = false;
  }

  button.addEventListener('click', start);
  password.addEventListener('keydown', (event) => { if (event.key === 'Enter') start(); });
  element('candidates').addEventListener('change', showCount);
  showCount();
  showStep().catch(() => {}); // without a signal; packing checks again
  showWhatIsHere().catch(() => showProblem(say('noStorage')));
})();
