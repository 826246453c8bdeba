// @ts-check
// The service worker. It caches the shell and its files, none of which names anybody, and never caches anything later.
(() => {
  'use strict';

  /** @typedef {{waitUntil: (work: Promise<unknown>) => void}} Extendable */
  /** @typedef {Extendable & {request: Request, respondWith: (answer: Promise<Response>) => void}} Fetch */
  /** @typedef {{data: {key?: CryptoKey}, source: {postMessage: (key: CryptoKey) => void}}} Message */
  /** @type {{
   *   roundManifest: {version: string, shell: string, files: string[]},
   *   roundStore: import('./store.js').Store,
   *   roundSender: import('./send.js').Sender,
   *   skipWaiting: () => Promise<void>,
   *   addEventListener: (type: string, listener: (event: Fetch & Message) => void) => void,
   * }} */
  const worker = Object(self);
  const { version, shell, files } = worker.roundManifest;
  const prefix = 'xiangyi-round-';
  const keyLifeMs = 15 * 1000; // for a slow phone to load the shell

  async function install() {
    const cache = await caches.open(prefix + version);
    await cache.addAll([shell, ...files].map((url) => new Request(url, { credentials: 'omit', redirect: 'error' })));
    await worker.skipWaiting();
  }

  async function dropOlderCaches() {
    for (const name of await caches.keys()) if (name.startsWith(prefix) && name !== prefix + version) await caches.delete(name);
  }

  /** The cache comes first, since a weak signal hangs rather than fails. @param {string} url @param {Request} request */
  async function cached(url, request) {
    return await caches.match(url, { cacheName: prefix + version }) ?? fetch(request);
  }

  /** A rejection makes the browser try again later. */
  async function sendInBackground() {
    await worker.roundStore.age();
    if (!await worker.roundSender.send()) throw new Error('entries are waiting');
  }

  /** @type {CryptoKey | undefined} of a round that was just packed; in memory only */
  let key;

  /** Takes the key from the picking page, and gives it to the first shell that asks. @param {Message} message */
  function passKey({ data, source }) {
    if (key && !data.key) source.postMessage(key);
    key = data.key;
    if (key) setTimeout(() => { key = undefined; }, keyLifeMs);
  }

  worker.addEventListener('message', passKey);
  worker.addEventListener('install', (event) => event.waitUntil(install()));
  worker.addEventListener('activate', (event) => event.waitUntil(dropOlderCaches()));
  worker.addEventListener('sync', (event) => event.waitUntil(sendInBackground()));
  worker.addEventListener('fetch', (event) => {
    const path = new URL(event.request.url).pathname;
    if (path === '/round/') event.respondWith(cached(shell, event.request));
    if (files.includes(path)) event.respondWith(cached(path, event.request));
  });
})();
