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

  /** Throws without a signal. An answer that is no JSON is empty. @param {string} path @param {object} body */
  async function ask(path, body) {
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), timeoutMs);
    try {
      const answer = await fetch(path, { method: 'POST', credentials: 'omit', signal: stop.signal, body: JSON.stringify(body) });
      return await answer.json().catch(() => ({}));
    } finally {
      clearTimeout(timer);
    }
  }

  /** An answer that is not this entry's receipt changes nothing. @param {import('./store.js').Entry} entry */
  async function post(entry) {
    const { id, receipt, held } = await ask('/round/entry', { id: entry.id, key: entry.key, sealed: entry.sealed, sent: Date.now() });
    if (id === entry.id && receipts.includes(receipt)) await store.noteReceipt(entry, receipt, held);
  }

  /** Notes the entries whose task has been closed. */
  async function askDecisions() {
    for (const entry of await store.entries()) {
      if (!entry.held || entry.sealed) continue;
      const { decided } = await ask(`/round/decision/${entry.held}`, {});
      if (decided === true) await store.noteReceipt(entry, 'decided');
    }
  }

  /** Reads the queue again after each entry, so that a new urgent one goes next. @param {() => void} progress */
  async function drain(progress) {
    const tried = new Set();
    for (;;) {
      const waiting = (await store.entries()).filter((entry) => entry.sealed);
      const untried = waiting.filter((entry) => !tried.has(entry.sealed));
      // A consent goes first, since the county would hold its resident's other entries.
      const next = untried.find((entry) => entry.first) ?? untried.find((entry) => entry.urgent) ?? untried[0];
      if (!next) return waiting.length === 0;
      tried.add(next.sealed); // a withdrawal has its entry's ID
      await post(next);
      progress();
    }
  }

  return {
    askDecisions,

    /** Resolves to whether the county has every entry. @param {() => void} [progress] */
    send(progress = () => {}) {
      running = running ?? drain(progress).catch(() => false).finally(() => { running = null; });
      return running;
    },
  };
}

Reflect.set(self, 'roundSender', makeSender());
