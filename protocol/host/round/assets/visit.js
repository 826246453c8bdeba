// @ts-check
// An unlocked round: its list, a resident's page, half-typed forms, and saving an entry. Addresses, titles and history
// entries say nothing of whom the page shows.

/**
 * @typedef {import('./form.js').Values} Values
 * @typedef {{id: string, key: CryptoKey, packed: number, pack: HTMLElement, drafts: Map<string, Record<string, Values>>}} Opened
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
  /** @type {import('./words.js').Words} */
  const { element, say, make, showProblem } = Reflect.get(self, 'roundWords');

  const typingPauseMs = 700; // 12 on the way to 120 is no danger
  const view = element('view');
  /** @type {Opened | null} */
  let round = null;
  /** @type {{resident: number, form: string} | null} the open page, to which unlocking returns */
  let place = null;
  /** @type {Node | null} the advice of the entry that was just saved */
  let lastAdvice = null;
  let writes = Promise.resolve();

  /** @param {ParentNode} within @param {string} selector */
  const one = (within, selector) => /** @type {HTMLElement} */ (within.querySelector(selector));
  /** @param {string} selector */
  const templates = (selector) => /** @type {HTMLTemplateElement[]} */ ([...round?.pack.querySelectorAll(selector) ?? []]);
  /** @param {HTMLTemplateElement} template */
  const copy = (template) => document.importNode(template.content, true);
  /** @param {number} resident */
  const draftName = (resident) => `draft-${resident}`;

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
      const saved = [...receipts.labels.values()].filter((label) => label.person === person).map((label) => label.form);
      one(tile, '[data-marks]').append(...[...new Set(saved)].map((title) => make('span', 'mark good', `✓ ${title}`)));
      if (Object.keys(round.drafts.get(draftName(resident)) ?? {}).length > 0) {
        one(tile, '[data-marks]').append(make('span', 'mark warn', say('unsaved')));
      }
      tile.addEventListener('click', () => {
        history.pushState('resident', '');
        showResident(resident);
      });
    }
    view.replaceChildren(...lastAdvice ? [lastAdvice] : [], list);
    scrollTo(0, 0);
  }

  const leaveResident = () => (history.state ? history.back() : showList());

  /** @param {number} resident @param {string} [formName] the first that is offered, if none */
  function showResident(resident, formName) {
    const template = templates('[data-resident]')[resident], page = copy(template);
    const fits = JSON.parse(String(template.dataset.forms));
    const offered = templates('[data-form]').filter((form) => fits[String(form.dataset.form)]);
    const slot = one(page, '[data-open-form]');
    const tabs = offered.map((form) => make('button', 'button', String(form.dataset.title)));
    /** @param {number} chosen */
    const open = (chosen) => {
      place = { resident, form: String(offered[chosen].dataset.form) };
      tabs.forEach((tab, i) => tab.setAttribute('aria-pressed', String(i === chosen)));
      slot.replaceChildren(openForm(resident, offered[chosen], fits[place.form]));
    };
    tabs.forEach((tab, i) => {
      tab.dataset.tab = offered[i].dataset.form;
      tab.addEventListener('click', () => open(i));
    });
    one(page, '[data-tabs]').append(...tabs);
    one(page, '[data-back]').addEventListener('click', leaveResident);
    open(Math.max(0, offered.findIndex((form) => form.dataset.form === formName)));
    lastAdvice = null;
    view.replaceChildren(page);
    one(view, 'h2').focus();
    scrollTo(0, 0);
  }

  /** @param {number} resident @param {HTMLTemplateElement} template @param {import('./form.js').Fit} fit */
  function openForm(resident, template, fit) {
    const opened = /** @type {Opened} */ (round), name = String(template.dataset.form);
    const form = /** @type {HTMLFormElement} */ (one(copy(template), 'form'));
    const drafts = opened.drafts.get(draftName(resident)) ?? {};
    opened.drafts.set(draftName(resident), drafts);
    let pause = 0, shownSigns = '';
    const showDangers = () => {
      const dangers = forms.dangers(form, fit), signs = JSON.stringify(dangers);
      if (round && signs !== shownSigns) one(form, '[data-danger]').replaceChildren(...dangers.length ? [advice(dangers)] : []);
      shownSigns = signs;
      const field = form.querySelector('[type=text]:focus'), adviceTop = one(form, '.saving').getBoundingClientRect().top;
      if (dangers.length && field && field.getBoundingClientRect().bottom > adviceTop) field.scrollIntoView({ block: 'start' });
    };
    const keepDraft = () => {
      drafts[name] = forms.read(form);
      if (Object.keys(drafts[name]).length === 0) delete drafts[name];
      inTurn(async () => store.putNotes(opened.id, { [draftName(resident)]: await vault.encrypt(opened.key, drafts) }));
    };
    forms.adapt(form, fit);
    forms.fill(form, drafts[name] ?? {});
    showDangers();
    form.addEventListener('input', (event) => {
      forms.exclude(/** @type {HTMLInputElement} */ (event.target));
      forms.showRows(form);
      keepDraft();
      clearTimeout(pause);
      pause = setTimeout(showDangers, typingPauseMs);
    });
    form.addEventListener('change', showDangers);
    form.addEventListener('click', (event) => {
      const target = /** @type {HTMLInputElement} */ (event.target);
      const tappedAgain = target.type === 'radio' && drafts[name]?.[target.name]?.[0] === target.value;
      if (tappedAgain) target.checked = false; // back to "not asked"
      const takesOver = target.hasAttribute('data-previous');
      if (takesOver) forms.fill(form, { ...fit.previous, ...forms.read(form) });
      if (tappedAgain || takesOver) form.dispatchEvent(new Event('input'));
    });
    form.addEventListener('submit', async (event) => {
      event.preventDefault();
      const button = /** @type {HTMLButtonElement} */ (one(form, '.saving > button'));
      if (button.disabled || !forms.check(form)) return;
      button.disabled = true;
      button.disabled = await inTurn(() => save(opened, resident, template, form, forms.dangers(form, fit)));
    });
    return form;
  }

  /**
   * Stores the entry and drops its draft in one transaction. The form stays on the screen until that is complete.
   * @param {Opened} opened @param {number} resident @param {HTMLTemplateElement} template @param {HTMLFormElement} form
   * @param {{sign: string, rule: string}[]} dangers
   */
  async function save(opened, resident, template, form, dangers) {
    const who = /** @type {HTMLElement} */ (opened.pack.querySelectorAll('[data-resident]')[resident]).dataset;
    const { form: name = '', version, title = '' } = template.dataset;
    const id = vault.randomID(), urgent = dangers.length > 0, visited = new Date(Date.now());
    const contents = {
      token: who.token,
      form: name,
      version,
      values: forms.read(form),
      urgent,
      packed: opened.packed,
      visited: visited.getTime(),
    };
    const time = visited.toLocaleString(document.documentElement.lang, { dateStyle: 'short', timeStyle: 'short' });
    const label = { person: String(who.resident), form: title, title: `${who.name} · ${title}`, detail: `${time} ${forms.brief(form)}` };
    const drafts = opened.drafts.get(draftName(resident)) ?? {}, left = { ...drafts };
    delete left[name];
    const notes = { [id]: await vault.encrypt(opened.key, label), [draftName(resident)]: await vault.encrypt(opened.key, left) };
    await store.addEntry({ id, urgent, receipt: 'phone', ...vault.seal(String(opened.pack.dataset.key), id, contents) }, opened.id, notes);
    delete drafts[name];
    showProblem('');
    if (round === opened) receipts.labels.set(id, label);
    if (form.isConnected) {
      lastAdvice = urgent ? advice(dangers) : null;
      leaveResident();
    }
    receipts.send();
  }

  history.replaceState(null, '');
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
      view.replaceChildren();
      receipts.labels.clear();
      receipts.draw();
    },
  };
}

Reflect.set(self, 'roundVisit', makeVisit());
