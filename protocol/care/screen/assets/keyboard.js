// @ts-check
// The kiosk's on-screen keyboard. It opens when a text field without a number pad is touched.
(() => {
  'use strict';

  /** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */
  /** @typedef {{text: string, used: number}} Candidate */
  const MAX_LETTERS = 30;
  const ROWS = {
    pinyin: ['qwertyuiop', 'asdfghjkl，。', 'zxcvbnm'],
    latin: ['qwertyuiop', '⇧asdfghjkl.', 'zxcvbnm'],
    upper: ['QWERTYUIOP', '⇧ASDFGHJKL.', 'ZXCVBNM'],
    digits: ['1234567890', '.-/:%+()@_#', ',?!、·℃\''],
  };
  const panel = /** @type {HTMLElement} */ (document.getElementById('keyboard')), labels = panel.dataset;
  const [spelling, choices, paging, keys] = panel.children;
  const root = document.documentElement;

  /** @type {Field} */
  let field;
  /** @type {keyof ROWS} */
  let alphabet = 'pinyin';
  let digits = false, letters = '', loading = false;
  /** @type {{candidates(input: string): Candidate[]} | undefined} */
  let dictionary;
  /** @type {Candidate[]} */
  let candidates = [];

  /** @param {EventTarget | null} el @returns {el is Field} */
  const isField = (el) => (el instanceof HTMLInputElement || el instanceof HTMLTextAreaElement) &&
    el.selectionStart !== null && !el.readOnly;

  async function load() {
    if (loading) return;
    loading = true;
    try {
      const [module, list] = await Promise.all([import(String(labels.engine)), fetch(String(labels.words))]);
      if (!list.ok) throw new Error(list.statusText);
      dictionary = new module.Dictionary(await list.text());
      compose(letters);
    } catch {
      loading = false; // the next letter tries again
      choices.textContent = String(labels.failed);
    }
  }

  /** @param {string | undefined} text @param {() => void} press @param {string} [name] @param {string} [spoken] */
  function button(text, press, name = text, spoken) {
    const b = Object.assign(document.createElement('button'), { type: 'button', textContent: text, value: name });
    if (spoken) b.setAttribute('aria-label', spoken);
    b.addEventListener('click', press);
    return b;
  }

  /** Replaces the selection; with no text and no selection, erases a character. @param {string} text */
  function edit(text) {
    const current = field.isConnected ? field : document.getElementById(field.id); // a live region may replace it
    if (!isField(current)) return;
    field = current;
    const end = field.selectionEnd ?? 0;
    let start = field.selectionStart ?? 0;
    if (!text && start === end) start -= [...field.value.slice(0, end)].pop()?.length ?? 0;
    if (text && field.maxLength >= 0 && field.value.length - (end - start) + text.length > field.maxLength) {
      choices.textContent = String(labels.full);
      return;
    }
    field.setRangeText(text, start, end, 'end');
    if (field.selectionEnd === field.value.length) field.scrollTo(field.scrollWidth, field.scrollHeight);
    field.dispatchEvent(new Event('input', { bubbles: true }));
  }

  /** @param {string} input */
  function compose(input) {
    spelling.textContent = letters = input;
    candidates = input ? [...dictionary?.candidates(input) ?? [], { text: input, used: input.length }] : [];
    showCandidates([0]);
    if (!input && alphabet === 'pinyin' && !digits) choices.textContent = String(labels.hint);
  }

  /** Shows as many as fit. @param {number[]} starts the first index of this page, then of those before it */
  function showCandidates(starts) {
    let next = starts[0];
    const back = button('‹', () => showCandidates(starts.slice(1)), 'previous', labels.previous);
    const more = button('›', () => showCandidates([next, ...starts]), 'next', labels.next);
    paging.replaceChildren(back, more);
    choices.replaceChildren();
    for (const candidate of candidates.slice(next)) {
      const b = choices.appendChild(button(candidate.text, () => choose(candidate)));
      if (next > starts[0] && choices.scrollWidth > choices.clientWidth) { b.remove(); break; }
      next++;
    }
    back.disabled = starts.length === 1;
    more.disabled = next === candidates.length;
  }

  /** @param {Candidate} candidate */
  function choose({ text, used }) {
    compose(letters.slice(used));
    edit(text);
  }

  // Unconverted letters are kept as they are: a guessed character could change what a symptom means.
  function flush() {
    if (letters) choose({ text: letters, used: letters.length });
  }

  /** @param {string} key */
  function type(key) {
    if (key === '⇧') {
      layOut(alphabet === 'upper' ? 'latin' : 'upper', false);
    } else if (alphabet === 'pinyin' && /[a-z]/.test(key)) {
      compose((letters + key).slice(0, MAX_LETTERS));
      load();
    } else if (key === ' ' && letters) {
      choose(candidates.find((c) => c.text === choices.firstChild?.textContent) ?? candidates[0]);
    } else {
      while (letters) type(' ');
      edit(key);
    }
  }

  /** @param {keyof ROWS} nextAlphabet @param {boolean} nextDigits */
  function layOut(nextAlphabet, nextDigits) {
    flush();
    [alphabet, digits] = [nextAlphabet, nextDigits];
    const chinese = alphabet === 'pinyin';
    const [top, middle, bottom] = ROWS[digits ? 'digits' : alphabet]
      .map((row) => [...row].map((key) => button(key, () => type(key), key, key === '⇧' ? labels.shift : '')));
    const language = button(chinese ? 'En' : '中', () => layOut(chinese ? 'latin' : 'pinyin', false), 'language');
    language.disabled = field.type === 'password'; // pinyin would show it
    keys.replaceChildren(
      ...top, button(labels.erase, () => (letters ? compose(letters.slice(0, -1)) : edit('')), 'erase'),
      ...middle, button(digits ? 'abc' : '123', () => layOut(alphabet, !digits), 'digits'),
      language, ...bottom, button(labels.space, () => type(' '), 'space'), button(labels.close, close, 'close'));
    compose('');
  }

  /** @param {Field} target */
  function open(target) {
    if (target === field && !panel.hidden) return;
    close();
    if (target.closest('.field')?.querySelector('number-pad')) return;
    field = target;
    panel.hidden = false;
    root.classList.add('typing');
    const latin = root.lang === 'en' || field.type === 'password' || /code|number/.test(field.name);
    layOut(latin ? 'latin' : 'pinyin', field.matches('[type=tel], [inputmode], [data-format], [data-digits]'));
    const submit = field.form?.querySelector('button.primary') ?? field.form?.querySelector('button:not([type=button])');
    (submit?.closest('form .buttons') ?? submit)?.classList.add('pinned');
    field.closest('.field')?.scrollIntoView({ block: 'nearest' });
    field.scrollIntoView({ block: 'nearest' });
    if (!latin) load();
  }

  function close() {
    if (panel.hidden) return;
    flush();
    panel.hidden = true;
    root.classList.remove('typing');
    document.querySelector('.pinned')?.classList.remove('pinned');
    field.scrollIntoView({ block: 'center' });
  }

  panel.addEventListener('mousedown', (e) => e.preventDefault()); // the field keeps its caret
  // Not on focus: the page would move between the finger's landing and lifting.
  document.addEventListener('click', (e) => { if (isField(e.target)) open(e.target); });
  document.addEventListener('keyup', (e) => { if (!panel.hidden && isField(e.target)) open(e.target); });
  document.addEventListener('submit', (e) => {
    flush();
    // A GET form would put the text into the address; the host seals it instead.
    const form = /** @type {HTMLFormElement} */ (e.target);
    if (form.method !== 'get' || ![...form.elements].some(isField)) return;
    const value = new URL(form.action).pathname;
    form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: '_from', value }));
    Object.assign(form, { method: 'post', action: '/seek' });
  }, true);
})();
