// @ts-check
// The visit page's note: templates, the diagnosis search, quoting an earlier visit, and the form's keys. It also has
// the helpers of visit-lines.js, visit-herbs.js and visit-orders.js. The form works without any of them.
(() => {
  'use strict';

  const { Combobox } = /** @type {any} */ (window);
  const words = document.currentScript?.dataset ?? {};
  const blank = '【待填】';
  const [form] = /** @type {HTMLFormElement[]} */ ([...document.querySelectorAll('.visit-form')]);
  const child = 'child' in form.dataset;

  /** @param {string} name */
  const field = (name) => /** @type {HTMLInputElement} */ (document.getElementById(`f-${name}`));
  /** @param {string} selector @param {ParentNode} root */
  const all = (selector, root = document) => /** @type {HTMLInputElement[]} */ ([...root.querySelectorAll(selector)]);

  /** A default that arrives after the focus is selected too. @param {HTMLInputElement} input @param {string} value */
  function put(input, value) {
    const untouched = input.matches('[type=text]:focus') && !input.selectionStart && input.selectionEnd === input.value.length;
    if (input.type === 'checkbox') input.checked = value === 'true';
    else input.value = value;
    if (untouched) input.select();
  }

  /** Selects a one-line field's text, as Tab does, so that typing replaces it. @param {HTMLInputElement} [input] */
  function moveTo(input) {
    input?.focus();
    if (input?.type === 'text' && !selectBlank(input, 0)) input.select();
    if (input?.type === 'textarea' && !input.selectionEnd) input.selectionStart = input.value.length;
  }

  /** Tells the form, so that the draft is saved. @param {HTMLInputElement} input @param {string} value */
  function set(input, value) {
    put(input, value);
    input.form?.dispatchEvent(new Event('input'));
  }

  /** @param {HTMLInputElement} button @param {() => void} action */
  function enable(button, action) {
    button.hidden = false;
    button.addEventListener('click', action);
  }

  /** @param {string} className @param {string} textContent */
  const span = (className, textContent) => Object.assign(document.createElement('span'), { className, textContent });
  /** @param {number} fen */
  const yuan = (fen) => (fen / 100).toFixed(2);
  const packUnits = new URLSearchParams(words.units);
  /** @param {string} word */
  const unitName = (word) => packUnits.get(word) ?? word;
  /** The quote of a herb names no unit. @param {string} packs */
  const stockText = (packs, unit = 'g') => (packs ? `${words.stock} ${packs} ${unitName(unit)}` : words.untracked ?? '');

  /** A code that the doctor did not type stays only while the statements that it came with are unchanged. Saving codes
   * the others. Returns what takes a search result. */
  function followDiagnosis() {
    const [name, code] = [field('diagnosis'), field('code')];
    const names = () => name.value.split(/[;；]/).map((n) => n.trim()).filter(Boolean);
    // A heading such as 待查： covers the later statements, so typing one changes them too.
    const statements = () => names().map((n, i, all) => `${all.slice(0, i).some((h) => /[:：]/.test(h))} ${n}`);
    const codes = () => code.value.split(/[,，\s]/).filter(Boolean);
    const typed = new Set();
    /** @type {Map<string, string[]>} each code's statements */
    let owners = new Map();
    const adopt = () => {
      const paired = names().length === codes().length;
      owners = new Map(codes().map((c, i) => [c, typed.has(c) ? [] : statements().filter((_, j) => !paired || i === j)]));
    };
    const follow = () => {
      const kept = [...owners].filter(([, own]) => own.every((s) => statements().includes(s)));
      set(code, kept.map(([c]) => c).join(','));
    };
    adopt();
    for (const input of [name, code]) input.addEventListener('focus', adopt); // a draft, quote or renewal may have filled them
    code.addEventListener('change', () => codes().filter((c) => !owners.has(c)).forEach((c) => typed.add(c)));
    name.addEventListener('input', (event) => event.isTrusted && follow()); // F2 saves without a change event
    return (/** @type {Record<string, string>} */ values) => {
      put(name, [...names().slice(0, -1), values.diagnosis].join('；'));
      owners.set(values.code, statements().slice(-1));
      follow();
    };
  }

  /** Selects the next blank of a template. @param {HTMLInputElement} input @param {number} from */
  function selectBlank(input, from) {
    const at = input.value.indexOf(blank, from);
    if (at >= 0) input.setSelectionRange(at, at + blank.length);
    return at >= 0;
  }

  /** A template replaces the previous one's unedited text, and never the doctor's own. */
  function noteTemplates() {
    let applied = new URLSearchParams(form.dataset.preset);
    /** @param {HTMLElement} button */
    const apply = (button) => {
      applied.forEach((text, name) => set(field(name), field(name).value.replace(text, '').trim()));
      applied = new URLSearchParams(button.dataset.template);
      if (field('collector').value.trim()) applied.delete('findings');
      applied.forEach((text, name) => set(field(name), `${field(name).value} ${text}`.trim()));
    };
    const [buttons, inputs] = [all('[data-template]'), all('.visit-note textarea, .visit-note [type=text]')];
    for (const button of buttons) {
      enable(button, () => {
        apply(button);
        inputs.find((input) => input.value.includes(blank))?.focus();
      });
    }
    for (const input of inputs) {
      input.addEventListener('focus', () => selectBlank(input, 0));
      input.addEventListener('keydown', (event) => {
        if (event.key === 'Tab' && !event.shiftKey && selectBlank(input, input.selectionEnd ?? 0)) event.preventDefault();
      });
    }
    // An absent patient is not examined, so the prefilled readings and a template's outline go.
    const readings = document.querySelector('.errors') ? '' : field('findings').defaultValue;
    field('collector').addEventListener('input', () => {
      const absent = field('collector').value.trim() !== '';
      field('findings').ariaRequired = String(!absent);
      const own = field('findings').value.replace(applied.get('findings') ?? '', '').replace(readings, '');
      if (absent) set(field('findings'), own.trim());
    });
    renewalNote(() => apply(buttons[0]));
  }

  /** The first tick takes an infusion's whole bag, except what is being stopped. @param {HTMLInputElement[]} lines */
  function renewBag(lines) {
    if (lines.filter((line) => line.checked).length > 1) return;
    for (const line of lines) {
      const stopped = line.closest('.visit-use')?.querySelector('[name="rx.stop"]:checked');
      if (!line.checked && !stopped) line.click();
    }
  }

  /** Ticking an earlier medicine fills in what the doctor has not written. @param {() => void} applyTemplate */
  function renewalNote(applyTemplate) {
    const boxes = all('[name="rx.renew"]');
    const ranked = [...boxes].sort((a, b) => Number(a.dataset.rank) - Number(b.dataset.rank));
    let filled = form.dataset.preset ? field('diagnosis').value : '';
    /** @param {string} name @param {RegExp} between */
    const ticked = (name, between) => [...new Set(ranked.filter((b) => b.checked).flatMap((b) => b.dataset[name]?.split(between) ?? []))];
    for (const box of boxes) {
      box.addEventListener('change', () => {
        if (box.checked && box.dataset.renewsBag) renewBag(boxes.filter((b) => b.dataset.renewsBag === box.dataset.renewsBag));
        if (!field('complaint').value) applyTemplate();
        if (field('diagnosis').value !== filled && field('diagnosis').value) return;
        set(field('diagnosis'), filled = ticked('diagnosis', /[;；]/).filter(Boolean).join('；'));
        set(field('code'), ticked('code', /,/).filter(Boolean).join(','));
      });
    }
  }

  /** 引用 fills the fields that the doctor has not written, and replaces an earlier quote. */
  function earlierVisits() {
    let quoted = new URLSearchParams();
    /** @param {string} name */
    const free = (name) => ['', quoted.get(name)].includes(field(name).value);
    for (const button of all('[data-earlier]')) {
      enable(button, () => {
        const values = new URLSearchParams(button.dataset.earlier);
        const names = [...values.keys()].filter((name) => free(name) && (name !== 'code' || free('diagnosis')));
        names.forEach((name) => set(field(name), values.get(name) ?? ''));
        quoted = new URLSearchParams(names.map((name) => [name, field(name).value]));
        field('complaint').focus();
      });
    }
  }

  /** A line's stock and amount. @param {{stock: string, short: boolean, packUnit?: string}} quote @param {string} amount */
  const priceCell = (quote, amount) => [
    span(quote.short ? 'short' : 'hint', `${stockText(quote.stock, quote.packUnit)}${quote.short ? ` ${words.short}` : ''}`),
    span('', amount),
  ];
  /** @param {{label: string, values: Record<string, string>}} found */
  const medicineOption = ({ label, values }) => [
    span('', label), span('hint', stockText(values.stock, values.packUnit)), span('', `¥${values.price}`),
  ];

  Object.assign(window, {
    Visit: { form, words, child, field, all, put, set, moveTo, enable, span, yuan, unitName, priceCell, medicineOption },
  });

  /** Says that the patient is present, as the button's label states, and saves. @param {HTMLInputElement} button */
  function attestAndSave(button) {
    const [online] = all('[name="rx.where"][value=online]');
    enable(button, () => {
      all('[name="rx.where"][value=here]')[0].checked = true;
      all('[name="rx.asked"]')[0].click();
    });
    button.hidden = online.checked;
    form.addEventListener('input', () => { button.hidden = online.checked; });
  }

  all('[data-attest]').forEach(attestAndSave);

  /** Skips the day of onset, the recheck, a code that is filled in, and the rest of a medicine row after its days.
   * @param {HTMLInputElement} input */
  function nextField(input) {
    const visible = all('[type=text], textarea, select', form).filter((other) => other.offsetParent && other.tabIndex >= 0
      && getComputedStyle(other).visibility !== 'hidden');
    const endsRow = /\.days$|\.bag\d\.\d\.dose$/.test(input.name); // a bag states the days for all its rows
    const row = endsRow ? input.closest('.visit-line') : null;
    const skipped = (/** @type {HTMLInputElement} */ other) => (
      other.name === 'onset' || other.name === 'recheck.after' || (other.name === 'code' && other.value)
      || (row?.contains(other) && (other.value || /\.(quantity|heed)$/.test(other.name)))
    );
    return visible.slice(visible.indexOf(input) + 1).find((other) => !skipped(other));
  }

  // Enter goes to the next blank or field, as in hospital software, and Shift+Enter breaks a line. It must not save half a
  // visit, nor leave a search whose result has not been chosen.
  /** @type {EventTarget | null} */
  let typedIn = null;
  form.addEventListener('input', (event) => { typedIn = event.target; }); // a chosen result comes from the form itself
  /** @type {EventTarget | null} */
  let entered = null; // where the key went down, unless a search result took it
  form.addEventListener('keydown', (event) => { entered = event.target; });
  form.addEventListener('keypress', (event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    const breaksLine = input.type === 'textarea' && (event.shiftKey || !input.closest('.visit-note'));
    if (event.key !== 'Enter' || !input.matches('input, textarea, select') || breaksLine) return;
    event.preventDefault();
    const searching = input.role === 'combobox' && input === typedIn;
    if (input !== entered || searching || input.matches('[type=checkbox], [type=radio]')) return;
    if (!selectBlank(input, input.selectionEnd ?? 0)) moveTo(nextField(input));
  });
  // An unsaved change must not look as if it were signed.
  form.addEventListener('input', () => {
    for (const warning of all('[data-unsaved]')) warning.hidden = false;
    for (const button of all('[action="/do/signature.sign"] button, [data-completion] button')) button.disabled = true;
  });

  const takeDiagnosis = field('diagnosis') && field('code') && followDiagnosis(); // also in a consultation
  if ('preset' in form.dataset || 'amends' in form.dataset) new Combobox(field('diagnosis'), '/visit/diagnoses', takeDiagnosis);
  if ('preset' in form.dataset) {
    noteTemplates();
    earlierVisits();
  }
  // A refill starts without the fields that it seldom needs: see visit.css.
  for (const button of all('[data-unfold]')) {
    enable(button, () => {
      button.hidden = true;
      all('.visit-vitals input')[0].focus();
    });
  }
  const first = all('[data-result]~form [name="rx.1.medicine"], .visit-vitals input, .visit [type=password], [data-completion] [type=text]')
    .find((e) => e.offsetParent);
  if (!document.querySelector('.errors')) first?.focus({ preventScroll: true });
})();
