// @ts-check
// The phone's IndexedDB, for pages and the worker. It sees only ciphertext. A write resolves once it is on disk.

/**
 * @typedef {{iv: Uint8Array<ArrayBuffer>, data: ArrayBuffer, entry?: Entry}} Box what vault.js has encrypted;
 *   a draft also has the entry that is sent if the round ends first
 * @typedef {{id: string, salt: Uint8Array<ArrayBuffer>, iterations: number, box: Box}} Round
 * @typedef {'phone' | 'filed' | 'held' | 'withdrawn' | 'toVoid' | 'decided' | 'unreadable'} Receipt
 * @typedef {{
 *   order?: number, id: string, urgent: boolean, first?: boolean, withdrawn?: boolean, receipt: Receipt,
 *   key?: string, sealed?: string, held?: string,
 * }} Entry
 * @typedef {Record<string, Box | null>} Notes by name; null deletes one
 * @typedef {{round: IDBObjectStore, notes: IDBObjectStore, entries: IDBObjectStore}} Stores
 * @typedef {ReturnType<typeof makeStore>} Store
 */

function makeStore() {
  'use strict';

  const roundLifeMs = 7 * 24 * 60 * 60 * 1000;
  const ageStepMs = 60 * 1000;

  /** @returns {Promise<IDBDatabase>} */
  const open = () => new Promise((resolve, reject) => {
    const request = indexedDB.open('xiangyi-round', 1);
    request.onupgradeneeded = () => {
      request.result.createObjectStore('round');
      request.result.createObjectStore('notes'); // half-typed forms, and the labels of entries
      request.result.createObjectStore('entries', { keyPath: 'order', autoIncrement: true });
    };
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

  /** @template T @param {IDBRequest<T>} request @returns {Promise<T>} */
  const result = (request) => new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

  /**
   * Connects anew each time, since iOS closes the connections of a page in the background.
   * @template T @param {IDBTransactionMode} mode @param {(stores: Stores) => Promise<T>} work
   */
  async function transact(mode, work) {
    const db = await open();
    try {
      const tx = db.transaction(['round', 'notes', 'entries'], mode, { durability: 'strict' });
      const complete = new Promise((resolve, reject) => {
        tx.oncomplete = resolve;
        tx.onabort = () => reject(tx.error);
      });
      const stores = { round: tx.objectStore('round'), notes: tx.objectStore('notes'), entries: tx.objectStore('entries') };
      return (await Promise.all([work(stores), complete]))[0];
    } finally {
      db.close();
    }
  }

  /** Counts without the password, by the names that draftName gives. @param {IDBObjectStore} notes */
  async function residentsWithDrafts(notes) {
    const names = (await result(notes.getAllKeys())).map(String).filter((name) => name.startsWith('draft-'));
    return new Set(names.map((name) => name.split('-')[1])).size;
  }

  /** Erases the notes. Unsaved input joins the entries that wait to be sent. @param {Stores} stores */
  async function clearNotes({ notes, entries }) {
    for (const note of await result(notes.getAll())) if (note.entry) entries.put(note.entry);
    notes.clear();
  }

  /** @param {Stores} stores @param {string} round @param {Notes} notes */
  async function putNotes(stores, round, notes) {
    const age = await result(stores.round.get('age'));
    if (age?.id !== round) return; // it has expired, or another tab has replaced it
    for (const [name, box] of Object.entries(notes)) {
      if (box) stores.notes.put(box, name);
      else stores.notes.delete(name);
    }
  }

  return {
    /** The note of a half-typed form. @param {number} resident the position in the round @param {string} form */
    draftName: (resident, form) => `draft-${resident}-${form}`,

    /** How many residents have unsaved input. */
    unsaved: () => transact('readonly', ({ notes }) => residentsWithDrafts(notes)),

    /**
     * Ages the round, erases it after seven days, and gives the ID of the one that is left. A step of the clock counts
     * in either direction, so setting it back gains no time.
     * @returns {Promise<string | undefined>}
     */
    age: () => transact('readwrite', async ({ round, notes, entries }) => {
      const age = await result(round.get('age'));
      if (!age) return undefined;
      const now = Date.now(), step = Math.abs(now - age.seen);
      if (age.ms + step >= roundLifeMs) {
        await clearNotes({ round, notes, entries });
        round.clear();
        return undefined;
      }
      if (step >= ageStepMs) round.put({ id: age.id, ms: age.ms + step, seen: now }, 'age');
      return age.id;
    }),

    /** @returns {Promise<Round | undefined>} */
    round: () => transact('readonly', ({ round }) => result(round.get('pack'))),

    /**
     * Replaces the round, and reports whether it did. Of the entries, only the receipts of those that the county has are dropped.
     * @param {Round} pack @param {boolean} sendUnsaved whether unsaved input may be sent as it is
     */
    replaceRound: (pack, sendUnsaved) => transact('readwrite', async ({ round, notes, entries }) => {
      if (!sendUnsaved && await residentsWithDrafts(notes) > 0) return false;
      round.put(pack, 'pack');
      round.put({ id: pack.id, ms: 0, seen: Date.now() }, 'age');
      await clearNotes({ round, notes, entries });
      for (const entry of await result(entries.getAll())) if (!entry.sealed) entries.delete(entry.order);
      return true;
    }),

    /** @returns {Promise<Map<string, Box>>} */
    notes: () => transact('readonly', async ({ notes }) => {
      const [names, boxes] = await Promise.all([result(notes.getAllKeys()), result(notes.getAll())]);
      return new Map(names.map((name, i) => [String(name), boxes[i]]));
    }),

    /** @param {string} round @param {Notes} notes */
    putNotes: (round, notes) => transact('readwrite', (stores) => putNotes(stores, round, notes)),

    /** An entry with an `order` replaces the stored one. @param {Entry[]} entries @param {string} round @param {Notes} notes */
    putEntries: (entries, round, notes) => transact('readwrite', (stores) => {
      for (const entry of entries) stores.entries.put(entry);
      return putNotes(stores, round, notes);
    }),

    /** Oldest first. Those that the county lacks have `sealed`. @returns {Promise<Entry[]>} */
    entries: () => transact('readonly', ({ entries }) => result(entries.getAll())),

    /**
     * The only place where an entry's contents are deleted.
     * @param {Entry} entry @param {Receipt} receipt @param {string} [held] the county's ID of an entry that became a task
     */
    noteReceipt: ({ order, id, urgent, withdrawn, sealed }, receipt, held) => transact('readwrite', async ({ entries }) => {
      const stored = await result(entries.get(Number(order)));
      if (!stored || stored.sealed !== sealed || stored.withdrawn !== withdrawn) return; // another tab or a withdrawal was first
      entries.put(receipt === 'unreadable' ? { ...stored, receipt } : { order, id, urgent, withdrawn, receipt, held });
    }),
  };
}

Reflect.set(self, 'roundStore', makeStore());
