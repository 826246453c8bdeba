// @ts-check
// Reads, fills and checks a form of the round. Ranges and limits are the server's data; no clinical figure is here.

/**
 * @typedef {Record<string, string[]>} Values
 * @typedef {{field: string, comparator?: string, value?: number, codes?: string[], rule: string}} Limit
 * @typedef {{omit?: string[], limits?: Limit[], previous?: Values}} Fit
 * @typedef {{low: number, high: number, last?: number, day?: string}} WeightRange as bodyweight.Range
 * @typedef {ReturnType<typeof makeForms>} Forms
 */

function makeForms() {
  'use strict';

  /** @type {import('./words.js').Words} */
  const { say, make } = Reflect.get(self, 'roundWords');

  /** @param {ParentNode} within @param {string} selector */
  const all = (within, selector) => /** @type {HTMLInputElement[]} */ ([...within.querySelectorAll(selector)]);
  /** @param {HTMLInputElement} input */
  const isChoice = (input) => input.type === 'checkbox' || input.type === 'radio';
  /** @param {ParentNode} form @param {string} name */
  const control = (form, name) => all(form, `[data-control="${name}"]`)[0];
  /** Takes the digits and points that Chinese keyboards give. @param {string} text */
  const plain = (text) => text.normalize('NFKC').replace(/\s/g, '').replace('。', '.').replace(/,(?=\d\d?$)/, '.');
  /** @param {string | undefined} text */
  const number = (text) => (/^(\d+\.?\d*|\.\d+)$/.test(text ?? '') ? Number(text) : NaN);

  /** Names without any value are left out. Rows keep their blanks, since their lists run in parallel. @param {HTMLFormElement} form */
  function read(form) {
    /** @type {Values} */
    const values = {};
    for (const box of all(form, '[data-control]')) {
      const inputs = all(box, '[name]').filter((input) => !isChoice(input) || input.checked);
      const texts = inputs.map((input) => (box.dataset.high ? plain(input.value) : input.value.trim()));
      const row = box.closest('[data-row]') ?? box;
      if (all(row, '[name]').some((input) => (isChoice(input) ? input.checked : input.value.trim()))) {
        const name = String(box.dataset.control);
        values[name] = [...values[name] ?? [], ...texts];
      }
    }
    for (const box of all(form, '[data-above]')) { // 120/80 in one field
      const name = String(box.dataset.control), other = String(box.dataset.above);
      const pair = values[name]?.[0].split(/[/、]/);
      if (pair?.length === 2 && !values[other]) Object.assign(values, { [name]: [pair[0]], [other]: [pair[1]] });
    }
    for (const tick of all(form, '[data-confirms]:checked')) { // see care.NeedsConfirmation
      const name = String(tick.dataset.confirms);
      if (values[name]?.[0] === tick.value) values[`${name}Confirmed`] = [tick.value];
    }
    return values;
  }

  /** Shows the used rows, and one more. @param {HTMLFormElement} form */
  function showRows(form) {
    const rows = all(form, '[data-row]');
    const last = rows.map((row) => all(row, '[name]').some((input) => input.value)).lastIndexOf(true);
    rows.forEach((row, i) => { row.hidden = i > last + 1; });
  }

  /** @param {HTMLFormElement} form @param {Values} values */
  function fill(form, values) {
    for (const [name, texts] of Object.entries(values)) {
      all(form, `[name="${name}"]`).forEach((input, i) => {
        if (isChoice(input)) input.checked = texts.includes(input.value);
        else input.value = texts[i] ?? '';
        input.closest('details')?.setAttribute('open', '');
      });
    }
    showRows(form);
  }

  /** @param {Values} values @param {string[]} names the parallel lists */
  const rowsOf = (values, names) => (values[names[0]] ?? []).map((_, i) => names.map((name) => values[name]?.[i] ?? ''));

  /**
   * Fills the blanks with the previous values, and adds the previous rows to the typed ones. Rows are the same only if
   * their first texts are, since a similar name may be another medicine.
   * @param {HTMLFormElement} form @param {Values} previous @returns {string[]} the first texts of rows that did not fit
   */
  function takeOver(form, previous) {
    const typed = read(form), slots = all(form, '[data-row]');
    const names = all(slots[0], '[data-control]').map((box) => String(box.dataset.control));
    const rows = rowsOf(typed, names), added = [];
    const unmatched = [...rows];
    for (const old of rowsOf(previous, names)) {
      const at = unmatched.findIndex((row) => plain(row[0]).toLowerCase() === plain(old[0]).toLowerCase());
      if (at < 0) added.push(old);
      else unmatched.splice(at, 1)[0].forEach((text, i, row) => { row[i] = text || old[i]; });
    }
    rows.push(...added);
    const blanks = Object.fromEntries(Object.entries(previous).filter(([name]) => !typed[name]));
    fill(form, { ...blanks, ...Object.fromEntries(names.map((name, i) => [name, rows.map((row) => row[i])])) });
    return rows.slice(slots.length).map((row) => row[0]);
  }

  /** @param {HTMLFormElement} form @param {Fit} fit */
  function adapt(form, fit) {
    for (const omitted of fit.omit ?? []) {
      const [name, option] = omitted.split('=');
      (option ? form.querySelector(`[name="${name}"][value="${option}"]`)?.closest('li') : control(form, name))?.remove();
    }
    if (!fit.previous) form.querySelector('[data-previous]')?.remove();
    const normals = all(form, '[data-normal]').map((box) => describe(box, String(box.dataset.normal)));
    form.querySelector('[data-normals]')?.append(normals.join(' · '));
  }

  /**
   * Keeps "nothing is wrong" in step with its questions. Ticking it answers only the open ones, and unticking it makes the
   * normal answers unknown again.
   * @param {HTMLFormElement} form @param {EventTarget | null} [changed]
   */
  function syncNormal(form, changed) {
    const [tick] = all(form, '[data-all-normal]');
    if (!tick) return;
    const boxes = all(form, '[data-normal]'), normals = boxes.map((box) => all(box, `[value="${box.dataset.normal}"]`)[0]);
    if (changed === tick) {
      normals.forEach((normal, i) => { normal.checked = tick.checked && (normal.checked || !boxes[i].querySelector(':checked')); });
    }
    tick.checked = normals.every((normal) => normal.checked);
  }

  /** Unticks what an exclusive option rules out, and what rules it out. @param {HTMLInputElement} ticked */
  function exclude(ticked) {
    const box = /** @type {HTMLElement | null} */ (ticked.closest('[data-exclusive]'));
    if (!box || !ticked.checked) return;
    for (const other of all(box, '[name]')) {
      if (other !== ticked && [other.value, ticked.value].includes(String(box.dataset.exclusive))) other.checked = false;
    }
  }

  /** @param {HTMLElement} box @param {string | undefined} text */
  const plausible = (box, text) => number(text) >= Number(box.dataset.low) && number(text) <= Number(box.dataset.high);

  /** Mirrors offlineform.Condition. @param {HTMLElement} box @param {Values} values */
  function contradicts({ dataset: { anyOf = '', not = '' } }, values) {
    const given = Object.entries(values).flatMap(([name, texts]) => texts.map((text) => `${name}=${text}`));
    return given.includes(not) || (anyOf !== '' && !anyOf.split(' ').some((answer) => given.includes(answer)));
  }

  /** @param {HTMLElement} box @param {Values} values */
  function problemOf(box, values) {
    const { control: name, low, high, above, required } = box.dataset;
    const text = values[String(name)]?.[0], lower = above && values[above]?.[0];
    if (text && high && !plausible(box, text)) return say('range', { low, high: Number(high) });
    const needed = all(box.closest('form') ?? box, `[data-needs~="${name}"]`).some((other) => values[String(other.dataset.control)]);
    if (!text && (needed || required !== undefined)) return say('required');
    if (text && contradicts(box, values)) return String(box.dataset.contradiction);
    if (above && !text !== !lower) return say('pair');
    if (above && number(lower) >= number(text)) return say('order');
    return '';
  }

  /**
   * Asks about a weight that the county would hold, and adds the tick that confirms this very value.
   * @param {HTMLElement} box @param {Values} values @param {WeightRange[]} ranges
   */
  function doubtOf(box, values, ranges) {
    const name = String(box.dataset.control), text = values[name]?.[0];
    if (box.dataset.reading !== 'weight' || values[`${name}Confirmed`]) return '';
    box.querySelector('.choice')?.remove();
    const range = text && ranges.find(({ low, high }) => number(text) < low || number(text) > high);
    if (!range) return '';
    const tick = Object.assign(document.createElement('input'), { type: 'checkbox', value: text });
    tick.dataset.confirms = name;
    box.appendChild(make('label', 'choice', '')).append(tick, make('span', '', say('checked')));
    return say(range.last ? 'weightChanged' : 'weightUnusual', range);
  }

  /**
   * Marks what is wrong, and reports whether the form can be saved.
   * @param {HTMLFormElement} form @param {WeightRange[]} weights
   */
  function check(form, weights) {
    const values = read(form), boxes = all(form, '[data-control]');
    for (const old of all(form, '.error')) old.remove();
    for (const input of all(form, '[aria-invalid]')) input.removeAttribute('aria-invalid');
    const problems = boxes.map((box) => problemOf(box, values) || doubtOf(box, values, weights));
    if (boxes.length > 0 && Object.keys(values).length === 0) problems[0] = problems[0] || say('empty');
    problems.forEach((problem, i) => {
      if (!problem) return;
      const tick = boxes[i].querySelector('[data-confirms]')?.parentElement ?? null;
      boxes[i].insertBefore(make('p', 'error', problem), tick).setAttribute('role', 'alert');
      boxes[i].closest('details')?.setAttribute('open', '');
      all(boxes[i], '[name]')[0].setAttribute('aria-invalid', 'true');
    });
    all(form, '[aria-invalid]')[0]?.focus();
    return !problems.some(Boolean);
  }

  /** Mirrors offlineform.Limit.MetBy. @param {Limit} limit @param {string} text */
  function meets({ comparator, value = 0, codes }, text) {
    const n = number(text);
    /** @type {Record<string, boolean>} */
    const verdicts = { '<': n < value, '<=': n <= value, '>=': n >= value, '>': n > value };
    return comparator ? verdicts[comparator] : Boolean(codes?.includes(text));
  }

  /** A value as the form labels it. @param {HTMLElement} box @param {string} text */
  function describe(box, text) {
    const option = all(box, 'option, [type=checkbox], [type=radio]').find((input) => input.value === text);
    if (option?.type === 'checkbox') return option.closest('label')?.textContent ?? text;
    const label = box.querySelector('legend, label')?.firstChild?.textContent?.trim();
    const shown = option ? (option.closest('label') ?? option).textContent : text;
    return `${label} ${shown} ${box.querySelector('.unit')?.textContent ?? ''}`.trim();
  }

  /** An implausible number is a slip to correct, and no danger. @param {HTMLFormElement} form @param {Fit} fit */
  function dangers(form, fit) {
    const values = read(form);
    return (fit.limits ?? []).flatMap((limit) => {
      const box = control(form, limit.field);
      const met = (values[limit.field] ?? []).filter((text) => meets(limit, text) && (!box.dataset.high || plausible(box, text)));
      return met.map((text) => ({ sign: describe(box, text), rule: limit.rule }));
    });
  }

  /** The typed values of one kind of reading, with 6.0 as 6. @param {HTMLFormElement} form @param {string} reading */
  function readingOf(form, reading) {
    const values = read(form);
    return all(form, `[data-reading="${reading}"]`).flatMap((box) => values[String(box.dataset.control)] ?? [])
      .filter(Boolean).map((text) => String(number(text) || text));
  }

  /**
   * Blanks the readings that an earlier form has too, and reports whether it did. One measurement must not be filed,
   * or ring, twice.
   * @param {HTMLFormElement} form @param {HTMLFormElement[]} earlier
   */
  function dropRepeatedReadings(form, earlier) {
    const boxes = all(form, '[data-reading]');
    const repeated = boxes.filter(({ dataset: { reading = '' } }) => {
      const texts = readingOf(form, reading);
      return texts.length > 0 && earlier.some((other) => texts.every((text) => readingOf(other, reading).includes(text)));
    });
    if (repeated.length === 0) return false;
    for (const input of repeated.flatMap((box) => all(box, '[name]'))) {
      if (isChoice(input)) input.checked = false;
      else input.value = '';
    }
    const onlyQualifiersLeft = boxes.every((box) => !read(form)[String(box.dataset.control)]); // such as "fasting"
    if (onlyQualifiersLeft) form.reset();
    return true;
  }

  /** The numbers and texts of the form's first part, for an entry's label. @param {HTMLFormElement} form */
  function brief(form) {
    const values = read(form), first = form.querySelector('.controls');
    return (first ? all(first, '[data-control]') : [])
      .flatMap((box) => (values[String(box.dataset.control)] ?? []).map((text) => describe(box, text))).join(' · ');
  }

  return { read, fill, takeOver, showRows, adapt, syncNormal, exclude, check, dangers, dropRepeatedReadings, brief };
}

Reflect.set(self, 'roundForms', makeForms());
