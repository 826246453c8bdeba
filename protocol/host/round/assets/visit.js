// @ts-check
// An unlocked round: its list, a resident's page, and half-typed forms. Addresses, titles and history entries
// say nothing of whom the page shows.

/**
 * @typedef {import('./form.js').Values} Values
 * @typedef {{values: Values, visited?: number}} Draft `visited` is the time of the withdrawn entry that it corrects
 * @typedef {{
 *   id: string, key: CryptoKey, packed: number, pack: HTMLElement, drafts: Map<string, Draft>, draftKey?: import('./vault.js').EntryKey,
 * }} Opened
 * @typedef {{
 *   name: string, template: HTMLTemplateElement, fit: import('./form.js').Fit, form: HTMLFormElement, tab: HTMLElement,
 * }} Sheet one of a resident's forms
 * @typedef {ReturnType<typeof makeVisit>} Visit
 */

function makeVisit() {
  'use strict';

  /** @type {import('./store.js').Store} */
  const store = Reflect.get(self, 'roundStore');
  /** @type {import('./vault.js').Vault} */
  const vault = Reflect.get(self, 'roundVault');
  /** @type {import('./form.js').Forms} */
  const forms = Reflect.get(self, 'roundForms');
  /** @type {import('./receipts.js').Receipts} */
  const receipts = Reflect.get(self, 'roundReceipts');
  /** @type {import('./entries.js').Entries} */
  const entries = Reflect.get(self, 'roundEntries');
  /** @type {import('./words.js').Words} */
  const { element, say, make, showProblem } = Reflect.get(self, 'roundWords');

  const typingPauseMs = 700; // 12 on the way to 120 is no danger
  const view = element('view');
  /** @type {Opened | null} */
  let round = null;
  /** @type {{resident: number, form: string} | null} the open page, to which unlocking returns */
  let place = null;
  /** @type {HTMLElement | null} the advice of the entry that was just saved */
  let lastAdvice = null;
  let listScroll = 0;
  let writes = Promise.resolve();

  /** @param {ParentNode} within @param {string} selector */
  const one = (within, selector) => /** @type {HTMLElement} */ (within.querySelector(selector));
  /** @param {string} selector */
  const templates = (selector) => /** @type {HTMLTemplateElement[]} */ ([...round?.pack.querySelectorAll(selector) ?? []]);
  /** @param {HTMLTemplateElement} template */
  const copy = (template) => document.importNode(template.content, true);
  /** @param {number} resident @param {string | undefined} form */
  const hasDraft = (resident, form) => Boolean(round?.drafts.has(store.draftName(resident, String(form))));

  /** Writes in turn, so that an older draft never replaces a newer one. @param {() => Promise<void>} write */
  function inTurn(write) {
    const done = writes.then(write);
    writes = done.catch(() => showProblem(say('notSaved')));
    return done.then(() => true, () => false);
  }

  /** @param {{sign: string, rule: string}[]} dangers */
  function advice(dangers) {
    const notice = one(copy(templates('[data-advice]')[0]), 'section');
    one(notice, '[data-signs]').textContent = [...new Set(dangers.map((danger) => danger.sign))].join(' · ');
    for (const lines of notice.querySelectorAll('[data-rule]')) {
      if (!dangers.some((danger) => danger.rule === lines.getAttribute('data-rule'))) lines.remove();
    }
    return notice;
  }

  function showList() {
    place = null;
    if (!round) return;
    const list = copy(templates('[data-list]')[0]), residents = templates('[data-resident]');
    for (const tile of list.querySelectorAll('[data-person]')) {
      const person = tile.getAttribute('data-person'), resident = residents.findIndex((r) => r.dataset.resident === person);
      const saved = receipts.savedFor(resident).map((label) => label.form);
      one(tile, '[data-marks]').append(...[...new Set(saved)].map((title) => make('span', 'mark good', `✓ ${title}`)));
      if (templates('[data-form]').some((form) => hasDraft(resident, form.dataset.form))) {
        one(tile, '[data-marks]').append(make('span', 'mark warn', say('unsaved')));
      }
      tile.addEventListener('click', () => {
        listScroll = scrollY;
        history.pushState('resident', '');
        showResident(resident);
      });
    }
    view.replaceChildren(...lastAdvice ? [lastAdvice] : [], list);
    scrollTo(0, lastAdvice ? 0 : listScroll);
    lastAdvice?.scrollIntoView({ block: 'nearest' });
  }

  const leaveResident = () => (history.state ? history.back() : showList());

  /** Adds what was saved on this round to the summary. @param {DocumentFragment} page @param {number} resident */
  function showSaved(page, resident) {
    for (const label of receipts.savedFor(resident)) {
      const facts = page.querySelector(`[data-shows="${label.contents.form}"]`);
      facts?.querySelector('[data-none]')?.remove();
      facts?.appendChild(make('dd', '', `${label.brief} `)).append(make('span', 'hint', say('justSaved')));
    }
  }

  /** @param {number} resident @param {string} [formName] the first that is offered, if none */
  function showResident(resident, formName) {
    const opened = /** @type {Opened} */ (round), template = templates('[data-resident]')[resident], page = copy(template);
    const fits = JSON.parse(String(template.dataset.forms)), slot = one(page, '[data-open-form]');
    const weights = JSON.parse(template.dataset.weights ?? '[]');
    const sheets = templates('[data-form]').filter((form) => fits[String(form.dataset.form)])
      .map((form) => makeSheet(opened, resident, form, fits[String(form.dataset.form)]));
    /** @param {Sheet} chosen */
    const open = (chosen) => {
      place = { resident, form: chosen.name };
      for (const sheet of sheets) sheet.tab.setAttribute('aria-pressed', String(sheet === chosen));
      slot.replaceChildren(chosen.form);
    };
    let saving = false;
    /**
     * Saves every sheet that has input, or none. "Not at home" has no controls. It counts when it is open, unless a sheet
     * shows that the resident was there.
     * @param {Sheet} shown
     */
    const submit = async (shown) => {
      if (saving) return;
      const filled = sheets.filter((sheet) => hasDraft(resident, sheet.name));
      const absent = !one(shown.form, '[data-control]'), met = filled.find((sheet) => 'inPerson' in sheet.template.dataset);
      if (absent && met && !confirm(say('wasAtHome', { form: met.template.dataset.title }))) {
        open(met);
        return;
      }
      const due = filled.length === 0 || (absent && !met) ? [...filled, shown] : filled;
      const invalid = due.find((sheet) => !forms.check(sheet.form, weights));
      if (invalid) {
        open(invalid);
        one(invalid.form, '[aria-invalid]').focus();
        return;
      }
      const emptied = due.filter((sheet, i) => {
        if (!forms.dropRepeatedReadings(sheet.form, due.slice(0, i).map((earlier) => earlier.form))) return false;
        sheet.form.dispatchEvent(new Event('input'));
        return !hasDraft(resident, sheet.name);
      });
      saving = true;
      saving = await inTurn(() => save(opened, resident, due.filter((sheet) => !emptied.includes(sheet)), slot));
    };
    for (const sheet of sheets) {
      sheet.tab.addEventListener('click', () => open(sheet));
      sheet.form.addEventListener('submit', (event) => {
        event.preventDefault();
        submit(sheet);
      });
    }
    one(page, '[data-tabs]').append(...sheets.map((sheet) => sheet.tab));
    one(page, '[data-back]').addEventListener('click', leaveResident);
    showSaved(page, resident);
    open(sheets.find((sheet) => sheet.name === formName) ?? sheets[0]);
    lastAdvice = null;
    view.replaceChildren(page);
    one(view, 'h2').focus();
    scrollTo(0, 0);
  }

  /** An emptied form has no draft. @param {Opened} opened @param {number} resident @param {Sheet} sheet */
  function keepDraft(opened, resident, sheet) {
    const name = store.draftName(resident, sheet.name), values = forms.read(sheet.form);
    const before = opened.drafts.get(name), draft = Object.keys(values).length > 0 ? { ...before, values } : null;
    if (draft) opened.drafts.set(name, draft);
    else opened.drafts.delete(name);
    inTurn(async () => {
      const note = draft && { ...await vault.encrypt(opened.key, draft), entry: entries.unsaved(opened, resident, sheet) };
      await store.putNotes(opened.id, { [name]: note });
      if (!before || !draft) await receipts.refresh();
    });
  }

  /**
   * @param {Opened} opened @param {number} resident @param {HTMLTemplateElement} template @param {import('./form.js').Fit} fit
   * @returns {Sheet}
   */
  function makeSheet(opened, resident, template, fit) {
    const name = String(template.dataset.form), draftName = store.draftName(resident, name);
    const form = /** @type {HTMLFormElement} */ (one(copy(template), 'form'));
    const tab = make('button', 'button', String(template.dataset.title));
    tab.dataset.tab = name;
    const sheet = { name, template, fit, form, tab };
    const drafted = () => opened.drafts.get(draftName)?.values ?? {};
    const markTab = () => tab.toggleAttribute('data-filled', opened.drafts.has(draftName));
    let pause = 0, shownSigns = '';
    const showDangers = () => {
      const dangers = forms.dangers(form, fit), signs = JSON.stringify(dangers);
      if (round && signs !== shownSigns) one(form, '[data-danger]').replaceChildren(...dangers.length ? [advice(dangers)] : []);
      shownSigns = signs;
      const field = form.querySelector('[type=text]:focus'), adviceTop = one(form, '.saving').getBoundingClientRect().top;
      if (dangers.length && field && field.getBoundingClientRect().bottom > adviceTop) field.scrollIntoView({ block: 'start' });
    };
    forms.adapt(form, fit);
    forms.fill(form, drafted());
    forms.syncNormal(form);
    markTab();
    showDangers();
    form.addEventListener('input', (event) => {
      forms.exclude(/** @type {HTMLInputElement} */ (event.target));
      forms.syncNormal(form, event.target);
      forms.showRows(form);
      keepDraft(opened, resident, sheet);
      markTab();
      clearTimeout(pause);
      pause = setTimeout(showDangers, typingPauseMs);
    });
    form.addEventListener('change', showDangers);
    form.addEventListener('click', (event) => {
      const target = /** @type {HTMLInputElement} */ (event.target);
      const tappedAgain = target.type === 'radio' && drafted()[target.name]?.[0] === target.value;
      if (tappedAgain) target.checked = false; // back to "not asked"
      const takesOver = target.hasAttribute('data-previous'), clears = target.hasAttribute('data-clear');
      const leftOut = takesOver ? forms.takeOver(form, fit.previous ?? {}) : [];
      if (leftOut.length > 0) showProblem(say('rowsFull', { names: leftOut.join('、') }));
      if (clears) form.reset();
      if (tappedAgain || takesOver || clears) form.dispatchEvent(new Event('input'));
    });
    return sheet;
  }

  /**
   * The page stays on the screen until the entries are on disk, and will be sent also if the doctor closes it.
   * @param {Opened} opened @param {number} resident @param {Sheet[]} sheets @param {HTMLElement} slot
   */
  async function save(opened, resident, sheets, slot) {
    const labels = await entries.save(opened, resident, sheets);
    showProblem('');
    if (round === opened) labels.forEach((label, id) => receipts.labels.set(id, label));
    await Promise.all([receipts.refresh(), receipts.sendInBackground()]);
    if (slot.isConnected) {
      const dangers = sheets.flatMap((sheet) => forms.dangers(sheet.form, sheet.fit));
      lastAdvice = dangers.length > 0 ? advice(dangers) : null;
      leaveResident();
    }
    receipts.send();
  }

  /** @param {Opened} opened @param {string} id @param {import('./receipts.js').Label} label */
  async function withdraw(opened, id, label) {
    await entries.withdraw(opened, id, label);
    await receipts.refresh();
    receipts.send();
    if (round !== opened) return;
    if (!history.state) history.pushState('resident', '');
    showResident(label.resident, hasDraft(label.resident, label.contents.form) ? label.contents.form : undefined);
  }

  element('receipts').addEventListener('click', (event) => {
    const id = /** @type {HTMLElement} */ (event.target).dataset.withdraw ?? '', label = receipts.labels.get(id), opened = round;
    if (!opened || !label) return;
    if (confirm(`${say('confirm')}\n${label.title} ${label.brief}`)) inTurn(() => withdraw(opened, id, label));
  });
  history.replaceState(null, '');
  history.scrollRestoration = 'manual'; // the browser would scroll the advice out of view
  addEventListener('popstate', showList);

  return {
    /** The ID of the unlocked round. */
    id: () => round?.id,

    /** Rejects under a wrong key. @param {import('./store.js').Round} stored @param {CryptoKey} key */
    async open(stored, key) {
      const { html, packed } = await vault.decrypt(key, stored.box);
      await writes;
      const notes = await Promise.all([...await store.notes()].map(async ([name, box]) => [name, await vault.decrypt(key, box)]));
      const parsed = Object.assign(document.createElement('template'), { innerHTML: html });
      round = { id: stored.id, key, packed, pack: one(parsed.content, '[data-key]'), drafts: new Map() };
      for (const [name, note] of notes) (name.startsWith('draft-') ? round.drafts : receipts.labels).set(name, note);
      receipts.draw();
      if (place) showResident(place.resident, place.form);
      else showList();
    },

    /** Forgets the key and all that it opened. @param {boolean} gone the round has expired or was replaced */
    close(gone) {
      round = lastAdvice = null;
      if (gone) place = null;
      listScroll = 0;
      view.replaceChildren();
      receipts.labels.clear();
      receipts.draw();
    },
  };
}

Reflect.set(self, 'roundVisit', makeVisit());
