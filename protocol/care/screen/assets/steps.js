// @ts-check
// Shows a form one <form-step> at a time. Without script all steps stand on one page. The answers stay in the form, so
// none reaches a URL, and Back returns to the step before.
//
//   data-step="NAME"   on a button or radio button: go to that step. "back" returns from a side step
//   data-ticked="NAME" shows how many boxes of that name are ticked, in place of {n} in its data-text
//   data-chosen="NAME" shows the labels, or data-brief, of the checked inputs, one a line; if there are none, its data-text
//   data-by="NAME"     beside data-chosen: while that radio button has the value V, data-brief-V replaces data-brief
//   data-typed="NAMES" shows the texts in the fields of those names; if all are empty, its data-text
//   data-attached="NAME" is hidden unless the file field of that name holds a file
//   data-proposed      on a radio button: checked here, because only with script does a summary show it for confirmation
//   data-first="NAME"  on the form: the step to begin with
//   data-progress      on a step: the percentage that the progress mark shows
//   data-screens="NAME" has the server read that field at each change of step. If the page then comes back with
//                      data-emergency, the form is submitted at once
(() => {
  'use strict';

  const steps = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('form-step')]);
  const form = /** @type {HTMLFormElement} */ (steps[0]?.closest('form'));
  if (!form) return;
  const named = (/** @type {string | undefined} */ name) => steps.find((s) => s.dataset.name === name);
  const title = /** @type {HTMLElement} */ (document.querySelector('h1'));
  const mark = /** @type {HTMLProgressElement | null} */ (form.querySelector('.step-mark'));
  const opening = named(form.dataset.first) ?? steps[0];
  let current = opening;

  /** @param {string | undefined} name */
  const checked = (name) => /** @type {HTMLElement[]} */ ([...form.querySelectorAll(`[name="${name}"]:checked`)]);
  for (const radio of /** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll('[data-proposed]'))) {
    if (!checked(radio.name).length) radio.checked = true;
  }

  function summarise() {
    for (const el of /** @type {NodeListOf<HTMLElement>} */ (form.querySelectorAll('[data-ticked], [data-chosen]'))) {
      const on = checked(el.dataset.ticked ?? el.dataset.chosen);
      const variant = `data-brief-${checked(el.dataset.by)[0]?.getAttribute('value')}`;
      const brief = (/** @type {HTMLElement} */ input) => input.getAttribute(variant) ?? input.dataset.brief ??
        [...input.closest('label')?.querySelectorAll('.tile-label, .tile-note') ?? []].map((part) => part.textContent).join(' ');
      const labels = el.dataset.chosen ? on.map(brief) : [];
      el.textContent = labels.join('\n') || (el.dataset.text ?? '').replace('{n}', String(on.length));
    }
    for (const el of /** @type {NodeListOf<HTMLElement>} */ (form.querySelectorAll('[data-typed]'))) {
      const fields = (el.dataset.typed ?? '').split(' ').map((name) => form.elements.namedItem(name));
      const texts = fields.map((field) => /** @type {HTMLInputElement} */ (field).value.trim()).filter(Boolean);
      el.textContent = texts.join(' · ') || (el.dataset.text ?? '');
    }
    for (const el of /** @type {NodeListOf<HTMLElement>} */ (form.querySelectorAll('[data-attached]'))) {
      const field = /** @type {HTMLInputElement} */ (form.elements.namedItem(el.dataset.attached ?? ''));
      el.hidden = !field.files?.length;
    }
  }

  const screened = /** @type {HTMLTextAreaElement | null} */ (
    form.elements.namedItem(form.querySelector('[data-screens]')?.getAttribute('data-screens') ?? ''));
  let lastScreened = '';
  form.addEventListener('submit', () => { lastScreened = ''; }); // a late answer must not send the form twice
  async function submitIfEmergency() {
    const text = screened?.value.trim();
    if (!text || text === lastScreened) return;
    lastScreened = text;
    const longest = 2000; // characters that /seek takes
    const body = new URLSearchParams({ q: [...text].slice(0, longest).join(''), _from: location.pathname });
    // If this fails, the text is still read when the form is submitted.
    const html = await fetch('/seek', { method: 'POST', body }).then((r) => r.text()).catch(() => '');
    const emergency = new DOMParser().parseFromString(html, 'text/html').querySelector('[data-emergency]');
    if (!emergency || text !== lastScreened) return;
    form.noValidate = true;
    form.requestSubmit();
  }

  /** @param {HTMLElement} step */
  function show(step) {
    const voice = /** @type {HTMLElement | null} */ (current.querySelector('voice-field'));
    const record = /** @type {HTMLElement | null} */ (current.querySelector('[data-record]'));
    if (record && record.textContent.trim() === voice?.dataset.stop) record.click(); // keeps what was said
    const changed = step !== current;
    current = step;
    for (const s of steps) s.hidden = s !== step;
    title.textContent = step.querySelector('.question')?.textContent ?? '';
    if (mark && step.dataset.progress) mark.value = Number(step.dataset.progress);
    summarise();
    if (!changed) return;
    submitIfEmergency();
    document.dispatchEvent(new Event('step-shown'));
    title.focus();
    scrollTo(0, 0);
    const sound = /** @type {HTMLAudioElement | null} */ (document.querySelector('#voice audio'));
    if (sound) sound.src = `${sound.src.split('?')[0]}?step=${step.dataset.name}`;
  }

  /** @param {string} name */
  function go(name) {
    if (name === 'back' && history.state?.depth) { history.back(); return; }
    const step = named(name) ?? steps[steps.length - 1];
    history.pushState({ step: step.dataset.name, depth: (history.state?.depth ?? 0) + 1 }, '');
    show(step);
  }

  form.addEventListener('click', (event) => {
    const el = /** @type {HTMLElement} */ (event.target).closest('[data-step]');
    // Arrow keys also click radio buttons, and only move between them.
    if (el instanceof HTMLElement && !(el instanceof HTMLInputElement && arrows)) go(el.dataset.step ?? '');
  });
  let arrows = false;
  form.addEventListener('keydown', (event) => {
    arrows = event.key.startsWith('Arrow');
    const el = event.target;
    if (event.key !== 'Enter' || event.isComposing || !(el instanceof HTMLInputElement) || el.type === 'file') return;
    event.preventDefault(); // it would press the last step's button, and agree to terms that were not shown
    /** @type {HTMLElement | null} */ (el.dataset.step ? el : current.querySelector('.primary[data-step]'))?.click();
  });
  for (const type of ['keyup', 'pointerdown']) form.addEventListener(type, () => { arrows = false; });
  addEventListener('popstate', () => show(named(history.state?.step) ?? current));
  document.querySelector('.dock [data-key=Escape]')?.addEventListener('click', (event) => {
    if (history.state?.depth) { event.preventDefault(); history.back(); }
  });

  // A refused form opens at the field that is wrong, or else at its last step.
  function startingStep() {
    const errors = document.querySelector('.errors');
    const wrong = document.getElementById(errors?.querySelector('a')?.hash.slice(1) ?? '')?.closest('form-step');
    return /** @type {HTMLElement} */ (wrong ?? (errors ? steps[steps.length - 1] : current));
  }
  form.addEventListener('refused', () => go(startingStep().dataset.name ?? '')); // by upload.js, without a new page
  // A draft or the browser can restore answers while the summary is on show.
  for (const type of ['input', 'change', 'pageshow']) addEventListener(type, summarise);
  const first = startingStep();
  if (first !== opening) {
    history.replaceState({ step: opening.dataset.name }, '');
    history.pushState({ step: first.dataset.name, depth: 1 }, '');
  } else history.replaceState({ step: first.dataset.name }, '');
  form.classList.add('stepped');
  title.tabIndex = -1;
  current = first;
  show(first);
})();
