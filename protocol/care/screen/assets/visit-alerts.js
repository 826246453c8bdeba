// @ts-check
// The order form's alerts, which the server works out while the order is typed, and the reason that some of them need.
(() => {
  'use strict';

  const { form, field, all, set, span } = /** @type {any} */ (window).Visit;
  /** @type {HTMLElement[]} */
  const [region] = all('[data-alerts]');
  if (!region) return;

  const pauseMs = 300;
  /** What can point at a medicine in use. These are sent even while nothing is ordered. */
  const pointers = all('[data-use]').length ? ['note', 'plan', 'allergies', 'allergens'] : [];
  const noteFields = [
    'note', 'prescription', 'diagnosis', 'code', 'complaint', 'illness', 'past', 'allergies', 'allergens', 'findings', 'results',
    'vitals.systolic', 'vitals.diastolic', 'vitals.pulse', 'vitals.breath', 'vitals.oxygen', 'vitals.sugar',
    ...pointers,
  ];
  const unchecked = /\.(why|heed|advice|pattern|principle|guardian)$|^rx\.treatment\./; // each request is an audit entry
  /** @type {HTMLInputElement} */
  const reason = field('rx.why');
  const reasonRow = /** @type {HTMLElement} */ (reason.closest('.field'));
  let [asked, timer, needed, picked] = ['', 0, false, region.dataset.advisedReason];

  /** The medicines of the order, as their fields name them. @returns {string[]} */
  const medicines = () => all('[name$=".medicine"], [name="rx.renew"]:checked', form)
    .map((/** @type {HTMLInputElement} */ input) => input.value).filter(Boolean);
  /** What was ordered when the reason was last written. */
  let explained = medicines();

  /** A reason goes with its medicine, unless another of those that it was written for may still need it.
   * @param {boolean} required */
  function dropStaleReason(required) {
    const left = explained.filter((name) => medicines().includes(name));
    const stale = left.length < explained.length && (!required || !left.length);
    if (!stale || reason.value === region.dataset.stockReason) return;
    explained = [];
    set(reason, '');
  }

  /** What the checks read; empty while there is nothing to check. */
  function query() {
    const values = new URLSearchParams({ _from: '/prescription/preview', person: region.dataset.person ?? '' });
    const brief = new URLSearchParams(values);
    let [ordered, points] = [false, false];
    for (const [name, value] of new FormData(form)) {
      if (typeof value !== 'string' || !value || unchecked.test(name)) continue;
      if (name === 'vitals.weight') values.append('weight', value);
      if (name.startsWith('rx.') || noteFields.includes(name)) values.append(name, value);
      if (pointers.includes(name)) brief.append(name, value);
      points ||= pointers.includes(name) && value !== '无';
      ordered ||= /^rx\.(?!use\.).*(dose|renew|herbs|adjust)$/.test(name);
      ordered ||= name.endsWith('.medicine') && field(name) !== document.activeElement; // chosen, and still without a dose
    }
    if (ordered) return values.toString();
    return points ? brief.toString() : '';
  }

  const [banner] = all('.person-facts');
  /** The patient banner as it was when the checks last ran. */
  let checkedFacts = banner?.innerHTML;

  /** Takes the banner of the page that the checks came in, unless a live update was faster.
   * @param {Document} page @param {string | undefined} before */
  function followBanner(page, before) {
    const fresh = page.getElementById(banner?.id ?? '');
    if (!fresh || banner.innerHTML !== before || fresh.innerHTML === before) return;
    banner.replaceChildren(...fresh.childNodes);
    checkedFacts = banner.innerHTML;
  }

  /** Gives null on any failure. @param {string} body */
  async function fetchPreview(body) {
    try {
      const before = banner?.innerHTML;
      const answer = await fetch('/seek', { method: 'POST', body: new URLSearchParams(body) });
      const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
      followBanner(page, before);
      return page.getElementById('preview');
    } catch {
      return null;
    }
  }

  function arrangeReason() {
    reasonRow.hidden = !needed && !reason.value && !reasonRow.matches('.wrong, :focus-within');
  }

  /** The bar grows with its alerts, and must not hide the field that is being typed in. */
  function uncoverFocus() {
    const [typed] = all('.visit-order [type=text]:focus');
    const covered = typed ? typed.getBoundingClientRect().bottom - all('.visit-bar')[0].getBoundingClientRect().top : 0;
    if (covered > 0) scrollBy(0, covered + typed.offsetHeight / 2);
  }

  /** @param {HTMLElement | null} preview */
  function show(preview) {
    const required = !!preview?.hasAttribute('data-needs-reason');
    region.replaceChildren(...(preview ? preview.childNodes : [span('hint', region.dataset.failed)]));
    region.tabIndex = region.scrollHeight > region.clientHeight ? 0 : -1; // so that the keyboard can scroll it
    needed = required || !preview;
    reason.ariaRequired = String(required);
    if (required && reason.value === region.dataset.stockReason) reason.value = '';
    if (preview) dropStaleReason(required);
    // A picked reason explains a length, and no serious alert that appears later.
    if (preview && picked && reason.value === picked && !region.querySelector('[data-reason]')) set(reason, '');
    arrangeReason();
    form.dataset.allergic = preview?.dataset.allergic ?? '';
    form.dispatchEvent(new CustomEvent('checked', { detail: preview?.dataset }));
    if (region.childElementCount) uncoverFocus();
  }

  async function refresh() {
    const body = asked;
    const preview = body ? await fetchPreview(body) : document.createElement('div');
    if (body !== asked) return;
    show(preview);
    region.ariaBusy = 'false';
  }

  function changed() {
    const body = query();
    if (body === asked) return;
    asked = body;
    region.ariaBusy = 'true';
    clearTimeout(timer);
    timer = window.setTimeout(refresh, pauseMs);
  }

  /** A folded form is not checked until it is opened. @type {HTMLDetailsElement | null} */
  const fold = form.closest('details');
  fold?.addEventListener('toggle', changed);
  for (const event of ['input', 'focusin']) form.addEventListener(event, changed);
  document.addEventListener('live:after-swap', () => { // a new allergy or result can concern what is typed already
    if (banner?.innerHTML === checkedFacts) return;
    checkedFacts = banner.innerHTML;
    if (!asked) return;
    asked = '';
    changed();
  });
  reason.addEventListener('input', () => { explained = medicines(); });
  region.addEventListener('click', (event) => {
    const choice = /** @type {Element} */ (event.target).closest('[data-reason]')?.getAttribute('data-reason');
    if (!choice) return;
    [picked, explained] = [choice, medicines()];
    set(reason, choice);
  });
  arrangeReason();
  if (!fold || fold.open) changed();
})();
