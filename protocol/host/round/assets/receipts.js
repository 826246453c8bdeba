// @ts-check
// Keeps sending while the shell is open, locked or not, and shows each entry's receipt.

/**
 * @typedef {{person: string, form: string, title: string, detail: string}} Label what an unlocked round knows of an entry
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

  const retryMs = 15 * 1000;
  const looks = { phone: 'mark long', filed: 'mark long good', held: 'mark long warn', unreadable: 'mark long bad' };
  /** @type {Map<string, Label>} by entry; empty while the round is locked */
  const labels = new Map();
  /** @type {import('./store.js').Entry[]} */
  let entries = [];

  function draw() {
    const waiting = entries.filter((entry) => entry.sealed).length;
    const status = waiting ? say('waiting', { n: waiting }) : say('allSent');
    if (element('status').textContent !== status) element('status').textContent = status;
    element('receipts').hidden = entries.length === 0;
    element('receipts').querySelector('ol')?.replaceChildren(...entries.map((entry, i) => {
      const label = labels.get(entry.id), row = make('li', '', '');
      row.dataset.receipt = entry.receipt;
      row.append(make('b', '', label?.title ?? say('entry', { n: i + 1 })));
      if (entry.urgent) row.append(make('span', 'mark bad', say('urgent')));
      row.append(make('span', looks[entry.receipt], say(entry.receipt)));
      if (label?.detail) row.append(make('p', 'hint', label.detail));
      return row;
    }).reverse());
  }

  async function refresh() {
    entries = await store.entries().catch(() => { showProblem(say('noStorage')); return entries; });
    draw();
  }

  /** Background Sync, where there is one, lets the worker send after the page has closed. */
  async function send() {
    await refresh();
    const done = await sender.send(refresh);
    await refresh();
    const registration = done ? undefined : await navigator.serviceWorker?.getRegistration();
    if (registration) await Reflect.get(registration, 'sync')?.register('entries').catch(() => {}); // the user may forbid it
  }

  setInterval(send, retryMs);
  addEventListener('online', send);
  document.addEventListener('visibilitychange', send);
  send();
  return { labels, draw, send };
}

Reflect.set(self, 'roundReceipts', makeReceipts());
