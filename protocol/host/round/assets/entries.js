// @ts-check
// Turns filled forms into sealed entries, and an entry into its withdrawal. Each is one transaction.

/**
 * @typedef {import('./form.js').Values} Values
 * @typedef {import('./visit.js').Opened} Opened
 * @typedef {{
 *   token?: string, form: string, version?: string, values: Values, urgent: boolean, packed: number, visited: number,
 * }} Contents as entry.go reads them
 * @typedef {ReturnType<typeof makeEntries>} Entries
 */

function makeEntries() {
  'use strict';

  /** @type {import('./store.js').Store} */
  const store = Reflect.get(self, 'roundStore');
  /** @type {import('./vault.js').Vault} */
  const vault = Reflect.get(self, 'roundVault');
  /** @type {import('./form.js').Forms} */
  const forms = Reflect.get(self, 'roundForms');

  /** @param {Opened} opened */
  const newKey = (opened) => vault.wrap(String(opened.pack.dataset.key));

  /** @param {Opened} opened @param {number} resident @param {import('./visit.js').Sheet} sheet */
  function labelOf(opened, resident, { name, template, form, fit }) {
    const who = /** @type {HTMLElement} */ (opened.pack.querySelectorAll('[data-resident]')[resident]).dataset;
    const { version, title = '' } = template.dataset;
    const visited = opened.drafts.get(store.draftName(resident, name))?.visited ?? Date.now();
    const contents = {
      token: who.token,
      form: name,
      version,
      values: forms.read(form),
      urgent: forms.dangers(form, fit).length > 0,
      packed: opened.packed,
      visited,
    };
    const time = new Date(visited).toLocaleString(document.documentElement.lang, { dateStyle: 'short', timeStyle: 'short' });
    const first = 'first' in template.dataset;
    return { resident, form: title, title: `${who.name} · ${title}`, time, brief: forms.brief(form), contents, first };
  }

  return {
    /**
     * Seals a half-typed form, since the round may expire while it is locked. Drafts share a key, as SM2 is too slow for
     * every keystroke.
     * @param {Opened} opened @param {number} resident @param {import('./visit.js').Sheet} sheet
     * @returns {import('./store.js').Entry}
     */
    unsaved(opened, resident, sheet) {
      const id = vault.randomID(), { contents } = labelOf(opened, resident, sheet);
      opened.draftKey = opened.draftKey ?? newKey(opened);
      return { id, urgent: contents.urgent, receipt: 'phone', ...vault.seal(opened.draftKey, id, { ...contents, unsaved: true }) };
    },

    /**
     * Stores an entry for each sheet and drops their drafts. Resolves to their labels, by ID.
     * @param {Opened} opened @param {number} resident @param {import('./visit.js').Sheet[]} sheets
     */
    async save(opened, resident, sheets) {
      const labels = new Map(sheets.map((sheet) => [vault.randomID(), labelOf(opened, resident, sheet)]));
      const drafts = sheets.map((sheet) => store.draftName(resident, sheet.name));
      /** @type {import('./store.js').Notes} */
      const notes = Object.fromEntries(drafts.map((name) => [name, null]));
      /** @type {import('./store.js').Entry[]} */
      const entries = [];
      for (const [id, label] of labels) {
        notes[id] = await vault.encrypt(opened.key, label);
        const envelope = vault.seal(newKey(opened), id, label.contents);
        entries.push({ id, urgent: label.contents.urgent, first: label.first, receipt: 'phone', ...envelope });
      }
      await store.putEntries(entries, opened.id, notes);
      for (const name of drafts) opened.drafts.delete(name);
      return labels;
    },

    /**
     * Replaces an entry by its withdrawal, under the same ID, since only the county knows whether a copy has arrived. The
     * values become a draft with the visit's own time, unless that form has unsaved input.
     * @param {Opened} opened @param {string} id @param {import('./receipts.js').Label} label
     */
    async withdraw(opened, id, { resident, contents }) {
      const stored = (await store.entries()).find((entry) => entry.id === id);
      if (stored?.withdrawn) return;
      const name = store.draftName(resident, contents.form), draft = { values: contents.values, visited: contents.visited };
      const reopens = Object.keys(draft.values).length > 0 && !opened.drafts.has(name);
      const notes = reopens ? { [name]: await vault.encrypt(opened.key, draft) } : {};
      const envelope = vault.seal(newKey(opened), id, { ...contents, withdrawn: true });
      await store.putEntries([{ ...stored, id, urgent: false, withdrawn: true, receipt: 'phone', ...envelope }], opened.id, notes);
      if (reopens) opened.drafts.set(name, draft);
    },
  };
}

Reflect.set(self, 'roundEntries', makeEntries());
