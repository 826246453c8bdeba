// @ts-check
// The service worker. It caches the shell and its files, none of which names anybody, and never caches anything later.
(() => {
  'use strict';

  /** @typedef {{waitUntil: (work: Promise<unknown>) => void}} Extendable */
  /** @typedef {Extendable & {request: Request, respondWith: (answer: Promise<Response>) => void}} Fetch */
  /** @type {{
   *   roundManifest: {version: string, shell: string, files: string[]},
   *   roundStore: import('./store.js').Store,
   *   roundSender: import('./send.js').Sender,
   *   skipWaiting: () => Promise<void>,
   *   addEventListener: (type: string, listener: (event: Fetch) => void) => void,
   * }} */
  const worker = Object(self);
  const { version, shell, files } = worker.roundManifest;
  const prefix = 'xiangyi-round-';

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

  worker.addEventListener('install', (event) => event.waitUntil(install()));
  worker.addEventListener('activate', (event) => event.waitUntil(dropOlderCaches()));
  worker.addEventListener('sync', (event) => event.waitUntil(sendInBackground()));
  worker.addEventListener('fetch', (event) => {
    const path = new URL(event.request.url).pathname;
    if (path === '/round/') event.respondWith(cached(shell, event.request));
    if (files.includes(path)) event.respondWith(cached(path, event.request));
  });
})();
