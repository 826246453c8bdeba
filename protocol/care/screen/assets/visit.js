// @ts-check
// The visit page: note templates, search as you type, and prescription lines. The form also works without it.
(() => {
  'use strict';

  /** @typedef {{label: string, values: Record<string, string>}} Suggestion */

  const words = document.currentScript?.dataset ?? {};
  const blank = '【待填】';
  const pauseMs = 120;

  /** @param {string} name */
  const field = (name) => /** @type {HTMLInputElement} */ (document.getElementById(`f-${name}`));
  /** @param {string} selector @param {ParentNode} root */
  const all = (selector, root = document) => /** @type {HTMLInputElement[]} */ ([...root.querySelectorAll(selector)]);

  /** Tells the form, so that the draft is saved. @param {HTMLInputElement} input @param {string} value */
  function set(input, value) {
    input.value = value;
    input.form?.dispatchEvent(new Event('input'));
  }

  /** @param {HTMLInputElement} button @param {() => void} action */
  function enable(button, action) {
    button.hidden = false;
    button.addEventListener('click', action);
  }

  /** An ARIA combobox. Text is posted to /seek, which keeps it out of addresses. */
  class Combobox {
    /** @param {HTMLInputElement} input @param {string} source @param {(values: Suggestion['values']) => void} choose */
    constructor(input, source, choose) {
      this.input = input;
      this.source = source;
      this.choose = choose;
      this.timer = 0;
      this.active = 0;
      this.list = Object.assign(document.createElement('ul'), { id: `${input.id}-list`, role: 'listbox', tabIndex: -1 });
      this.list.ariaLabel = input.labels?.[0].textContent ?? '';
      this.status = Object.assign(document.createElement('p'), { className: 'hint', role: 'status' });
      Object.assign(input, { role: 'combobox', ariaAutoComplete: 'list' });
      input.setAttribute('aria-controls', this.list.id);
      input.after(this.list);
      input.parentElement?.after(this.status);
      this.show([]);
      input.addEventListener('input', () => {
        this.show([]);
        clearTimeout(this.timer);
        this.timer = window.setTimeout(() => this.search(), pauseMs);
      });
      input.addEventListener('blur', () => this.show([]));
      input.addEventListener('keydown', (event) => this.key(event));
      this.list.addEventListener('mousedown', (event) => event.preventDefault());
    }

    async search() {
      const typed = this.input.value;
      const q = typed.split(/[;；]/).at(-1)?.trim();
      if (!q) return;
      const body = new URLSearchParams({ q, _from: this.source });
      const found = await fetch('/seek', { method: 'POST', body }).then((answer) => answer.json()).catch(() => null);
      if (this.input.value !== typed || document.activeElement !== this.input) return;
      this.show(found ?? []);
      this.status.textContent = (found ? (found.length ? '' : words.none) : words.failed) ?? '';
    }

    /** @param {Suggestion[]} found */
    show(found) {
      this.list.replaceChildren(...found.map((s, i) => Object.assign(document.createElement('li'), {
        id: `${this.list.id}-${i}`,
        role: 'option',
        textContent: s.label,
        onclick: () => { this.show([]); this.choose(s.values); },
      })));
      this.list.hidden = !found.length;
      this.input.ariaExpanded = String(found.length > 0);
      this.input.removeAttribute('aria-activedescendant');
      this.highlight(0);
    }

    /** @param {number} index */
    highlight(index) {
      const options = all('li', this.list);
      if (!options[index]) return;
      this.active = index;
      options.forEach((option, i) => { option.ariaSelected = String(i === index); });
      this.input.setAttribute('aria-activedescendant', options[index].id);
      options[index].scrollIntoView({ block: 'nearest' });
    }

    /** @param {KeyboardEvent} event */
    key(event) {
      if (event.isComposing || this.list.hidden) return;
      if (event.key === 'ArrowDown') this.highlight(this.active + 1);
      else if (event.key === 'ArrowUp') this.highlight(this.active - 1);
      else if (event.key === 'Enter') all('li', this.list)[this.active].click();
      else if (event.key === 'Escape') this.show([]);
      else return;
      event.preventDefault();
      event.stopPropagation();
    }
  }

  /** A code goes when the name that it came with is deleted. Typed codes stay. */
  function diagnosisSearch() {
    const [name, code] = [field('diagnosis'), field('code')];
    const names = () => name.value.split(/[;；]/).map((n) => n.trim());
    const codes = () => code.value.split(/[,，]/).map((c) => c.trim()).filter(Boolean);
    const paired = names().length === codes().length;
    const owners = new Map(codes().map((c, i) => [c, paired ? names()[i] : name.value]));
    /** @param {string} text */
    const codesFor = (text) => codes().filter((c) => text.includes(owners.get(c) ?? ''));
    name.addEventListener('change', () => set(code, codesFor(name.value).join(',')));
    return new Combobox(name, '/visit/diagnoses', (values) => {
      const before = names().slice(0, -1);
      set(code, [...new Set([...codesFor(before.join('；')), values.code])].join(','));
      set(name, [...before, values.diagnosis].join('；'));
      owners.set(values.code, values.diagnosis);
    });
  }

  /** Selects the next blank of a template. @param {HTMLInputElement} input @param {number} from */
  function selectBlank(input, from) {
    const at = input.value.indexOf(blank, from);
    if (at >= 0) input.setSelectionRange(at, at + blank.length);
    return at >= 0;
  }

  /** A template replaces the previous one's unedited text, and never the doctor's own. @param {HTMLElement} form */
  function noteTemplates(form) {
    let applied = new URLSearchParams(form.dataset.preset);
    for (const button of all('[data-template]')) {
      enable(button, () => {
        applied.forEach((text, name) => set(field(name), field(name).value.replace(text, '').trim()));
        applied = new URLSearchParams(button.dataset.template);
        applied.forEach((text, name) => set(field(name), `${field(name).value} ${text}`.trim()));
        [...applied.keys()].sort((a, b) => field(a).offsetTop - field(b).offsetTop)
          .map(field).find((input) => input.value.includes(blank))?.focus();
      });
    }
    for (const input of all('.visit-note :is(textarea, [type=text])')) {
      input.addEventListener('focus', () => selectBlank(input, 0));
      input.addEventListener('keydown', (event) => {
        if (event.key === 'Tab' && !event.shiftKey && selectBlank(input, input.selectionEnd ?? 0)) event.preventDefault();
      });
    }
  }

  /** @param {HTMLElement} line @param {string} prefix of its fields' names @param {HTMLElement} add */
  function prescriptionLine(line, prefix, add) {
    const [medicine, dose] = [field(`${prefix}medicine`), field(`${prefix}dose`)];
    const unit = Object.assign(document.createElement('span'), { className: 'unit' });
    const showUnit = () => { unit.textContent = /\[([^[]+)\] #/.exec(medicine.value)?.[1] ?? ''; };
    const clear = () => all('input, select', line).forEach((input) => set(input, ''));
    dose.after(unit);
    showUnit();
    medicine.form?.addEventListener('input', showUnit);
    line.hidden = !medicine.value && !dose.value;
    enable(all('[data-remove]', line)[0], () => {
      clear();
      [line.hidden, add.hidden] = [true, false];
      add.focus();
    });
    return new Combobox(medicine, '/prescription/options', (values) => {
      clear(); // another medicine's dose or skin test must not stay
      for (const [name, value] of Object.entries(values)) set(field(prefix + name), value);
      dose.focus();
    });
  }

  /**
   * Answers both questions that the button's label states, and saves. Medicines are still ticked one by one.
   * @param {HTMLInputElement} button
   */
  function attestAndSave(button) {
    const [online] = all('[name="rx.where"][value=online]');
    enable(button, () => {
      for (const answer of all('[name="rx.asked"][type=checkbox], [name="rx.where"][value=here]')) answer.checked = true;
      button.form?.requestSubmit();
    });
    button.hidden = online.checked;
    button.form?.addEventListener('input', () => { button.hidden = online.checked; });
  }

  all('[data-attest]').forEach(attestAndSave);
  const lines = all('.visit-line');
  const [add] = all('[data-add]');
  lines.forEach((line, i) => prescriptionLine(line, `rx.${i + 1}.`, add));
  enable(add, () => {
    const [next, another] = lines.filter((line) => line.hidden);
    next.hidden = false;
    add.hidden = !another;
    all('input', next)[0].focus();
  });
  add.hidden = !lines.some((line) => line.hidden);

  // Enter must not save half a visit, and an unsaved change must not look as if it were signed.
  add.form?.addEventListener('keypress', (event) => {
    if (event.key === 'Enter' && event.target instanceof HTMLInputElement) event.preventDefault();
  });
  add.form?.addEventListener('input', () => {
    for (const warning of all('[data-unsaved]')) warning.hidden = false;
    for (const button of all('[action="/do/signature.sign"] button')) button.disabled = true;
  });

  for (const form of all('[data-preset]')) {
    noteTemplates(form);
    diagnosisSearch();
  }
  const firstEmpty = all('.visit-note [aria-required], .visit [type=password]').find((input) => !input.value);
  if (!document.querySelector('.errors')) firstEmpty?.focus({ preventScroll: true });
})();
