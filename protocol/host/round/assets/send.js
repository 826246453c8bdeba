// @ts-check
// Sends sealed entries, from any page or the worker. It needs no session and no password. The server makes repeats
// harmless, so senders do not coordinate.

/** @typedef {ReturnType<typeof makeSender>} Sender */

function makeSender() {
  'use strict';

  /** @type {import('./store.js').Store} */
  const store = Reflect.get(self, 'roundStore');
  const receipts = ['filed', 'held', 'withdrawn', 'toVoid', 'unreadable'];
  const timeoutMs = 30 * 1000;
  /** @type {Promise<boolean> | null} */
  let running = null;

  /** Throws without a signal. An answer that is not this entry's receipt changes nothing. @param {import('./store.js').Entry} entry */
  async function post(entry) {
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), timeoutMs);
    try {
      const answer = await fetch('/round/entry', {
        method: 'POST',
        credentials: 'omit',
        signal: stop.signal,
        body: JSON.stringify({ id: entry.id, key: entry.key, sealed: entry.sealed, sent: Date.now() }),
      });
      const { id, receipt } = await answer.json().catch(() => ({}));
      if (id === entry.id && receipts.includes(receipt)) await store.noteReceipt(entry, receipt);
    } finally {
      clearTimeout(timer);
    }
  }

  /** Reads the queue again after each entry, so that a new urgent one goes next. @param {() => void} progress */
  async function drain(progress) {
    const tried = new Set();
    for (;;) {
      const waiting = (await store.entries()).filter((entry) => entry.sealed);
      const untried = waiting.filter((entry) => !tried.has(entry.sealed));
      const next = untried.find((entry) => entry.urgent) ?? untried[0];
      if (!next) return waiting.length === 0;
      tried.add(next.sealed); // a withdrawal has its entry's ID
      await post(next);
      progress();
    }
  }

  return {
    /** Resolves to whether the county has every entry. @param {() => void} [progress] */
    send(progress = () => {}) {
      running = running ?? drain(progress).catch(() => false).finally(() => { running = null; });
      return running;
    },
  };
}

Reflect.set(self, 'roundSender', makeSender());
