// @ts-check
// Online consultation: quick phrases, read receipts and following the conversation.
(() => {
  'use strict';

  const retryMs = 5000;
  const maxRetries = 24;

  /** @param {ParentNode} root @param {string} selector */
  const find = (root, selector) => /** @type {HTMLElement} */ (root.querySelector(selector));

  const text = /** @type {HTMLTextAreaElement | null} */ (document.querySelector('#compose textarea'));
  text?.addEventListener('keydown', (event) => {
    if (event.key === 'Enter' && event.ctrlKey && !event.isComposing) text.form?.requestSubmit();
  });
  for (const phrase of document.querySelectorAll('[data-phrase]')) {
    phrase.parentElement?.removeAttribute('hidden');
    phrase.addEventListener('click', () => {
      text?.setRangeText(phrase.textContent ?? '', text.selectionStart, text.selectionEnd, 'end');
      text?.dispatchEvent(new Event('input', { bubbles: true }));
      text?.focus();
    });
  }

  // Signing ends the case, after which a typed message can no longer be sent.
  document.getElementById('sign-off')?.addEventListener('submit', (event) => {
    if (!text?.value.trim()) return;
    event.preventDefault();
    find(document, '#unsent-message').hidden = false;
    text.focus();
  });

  // Ticking a medicine also answers the question about all of them. An emergency does not wait for that answer.
  for (const orders of document.querySelectorAll('.advice-orders')) {
    const inputs = [...orders.querySelectorAll('input')];
    const ticks = inputs.filter((input) => input.type === 'checkbox');
    const [keep, stop] = inputs.filter((input) => input.type === 'radio');
    keep.form?.addEventListener('change', ({ target }) => {
      if (target === keep) for (const tick of ticks) tick.checked = false;
      if (ticks.some((tick) => tick === target)) stop.checked = ticks.some((tick) => tick.checked);
      keep.required = !keep.form?.querySelector('[name=cause][value=emergency]:checked');
    });
  }

  // Words stop nothing, so a medicine that the advice names is marked beside its tick box.
  for (const mark of document.querySelectorAll('.advice-orders [data-named-by]')) {
    const names = mark.getAttribute('data-named-by')?.split('|') ?? [];
    const advice = /** @type {HTMLTextAreaElement | null} */ (mark.closest('form')?.querySelector('[name=plan], [name=text]'));
    const update = () => mark.toggleAttribute('hidden', !names.some((name) => advice?.value.includes(name)));
    advice?.form?.addEventListener('input', update);
    update();
  }

  // A request does not ask how long it has lasted if the complaint already says so.
  const saysHowLong = /[\d一二两三四五六七八九十半几][个来多]*(分钟|小时|钟头|天|周|星期|礼拜|月|年)(?![一两三\d][次回片])|[昨前今][天晚早]/;
  const count = '(\\d+|an?|one|two|three|four|five|six|seven|eight|nine|ten|few|several|couple of)';
  const period = `${count} (minute|hour|day|week|month|year)s?`;
  const saysHowLongInEnglish = new RegExp(
    `\\b(for (about |over |the past |the last )?(a )?${period}|${period} (ago|now)|since (last|\\w+day)|yesterday|last night|this morning)\\b`, 'i');
  const duration = /** @type {HTMLInputElement | null} */ (document.querySelector('form-step #f-duration'));
  document.addEventListener('step-shown', () => {
    const complaint = /** @type {HTMLTextAreaElement} */ (document.getElementById('f-text'));
    const said = saysHowLong.test(complaint.value) || saysHowLongInEnglish.test(complaint.value);
    duration?.closest('.field')?.toggleAttribute('hidden', !duration.value && said);
  });

  const camera = /** @type {HTMLInputElement | null} */ (document.querySelector('.shoot input'));
  camera?.addEventListener('change', () => {
    find(document, '.shoot span').textContent = camera.dataset[camera.files?.length ? 'taken' : 'none'] ?? '';
  });

  const live = document.getElementById('live');
  if (!live) return;
  const staff = !!live.closest('.office');
  live.classList.add('scripted');

  let reported = '';
  /** Reports the messages on the page as read while somebody can see them, and voice once it was played. */
  function reportRead() {
    const form = document.getElementById('read');
    if (!(form instanceof HTMLFormElement) || document.hidden || document.querySelector('.idle:not([hidden])')) return;
    const unheard = [...document.querySelectorAll('audio')].filter((a) => !a.played.length).map((a) => a.parentElement?.id);
    const body = new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)])
      .filter(([, value]) => !unheard.includes(`entry-${value}`)));
    const entries = body.getAll('entries').join();
    if (!entries || entries === reported) return;
    reported = entries;
    const retry = () => { reported = ''; };
    fetch(form.action, { method: 'POST', body, redirect: 'manual' }).then((r) => r.status >= 500 && retry(), retry);
  }

  const position = () => `${find(live, '#status').dataset.state} ${live.querySelector('#timeline .entry:last-child')?.id}`;
  let shown = location.search.includes('all=') || (!staff && document.querySelector('.errors')) ? position() : '';
  /** Brings the first unread message into view. After an event, residents see the status instead. */
  function follow() {
    if (shown === position()) return;
    shown = position();
    const timeline = find(document, '#timeline');
    const unread = /** @type {HTMLElement[]} */ ([...timeline.querySelectorAll('.unread')]);
    const next = unread.find((entry) => !entry.querySelector('audio')) ?? find(timeline, '.entry:last-child');
    const card = next?.matches(':last-child') ? document.getElementById('allergy-card') : null;
    if (staff) timeline.scrollTop = next?.offsetTop ?? 0;
    else if (!shown.startsWith('closed') && document.activeElement === text && text?.value) return;
    else if (shown.startsWith('closed') || next?.matches('.event')) window.scrollTo(0, 0);
    else if (shown.startsWith('active')) (card ?? next)?.scrollIntoView({ block: 'center' });
  }

  /** @type {Map<string, string>} */
  const proposed = new Map();
  /** Brings new messages into the sections of the note that the doctor has not edited. */
  function updateNote() {
    for (const proposal of document.querySelectorAll('[data-proposes]')) {
      const name = proposal.getAttribute('data-proposes') ?? '';
      const value = proposal.getAttribute('data-text') ?? '';
      const section = document.querySelector(`#sign-off [name="${name}"]`);
      if (section instanceof HTMLTextAreaElement && section.value === proposed.get(name)) section.value = value;
      proposed.set(name, value);
    }
  }
  updateNote();

  const update = () => { follow(); reportRead(); updateNote(); };
  new MutationObserver(update).observe(live, { childList: true, subtree: true, attributeFilter: ['value', 'data-state'] });
  document.addEventListener('visibilitychange', reportRead);
  live.addEventListener('ended', reportRead, true);
  window.addEventListener('load', () => {
    if (staff) shown = ''; // photos have their height only now
    update();
  });

  // A file can arrive after its message. Until then the host answers with a placeholder of 640 by 240.
  let retries = 0;
  setInterval(() => {
    reportRead();
    for (const audio of live.querySelectorAll('audio')) if (audio.error && retries++ < maxRetries) audio.load();
    for (const img of live.querySelectorAll('img')) {
      const missing = img.complete && (!img.naturalWidth || (img.naturalWidth === 640 && img.naturalHeight === 240));
      if (missing && retries++ < maxRetries) img.src = `${img.src.split('?')[0]}?try=${retries}`;
    }
  }, retryMs);

  for (const type of ['error', 'loadedmetadata']) {
    live.addEventListener(type, ({ target }) => {
      const entry = target instanceof HTMLAudioElement ? target.parentElement : null;
      entry?.querySelector('[data-unplayable]')?.toggleAttribute('hidden', type !== 'error');
    }, true);
  }

  // The enlarged photo is a copy outside the live region, so that a new message leaves it open.
  const viewer = Object.assign(document.createElement('dialog'), { className: 'enlarged', tabIndex: 0 });
  live.addEventListener('click', ({ target }) => {
    const photo = target instanceof Element && target.closest('.enlarge')?.querySelector('img');
    if (!photo) return;
    if (!viewer.showModal) return void window.open(photo.src); // Safari before 15.4
    document.body.append(viewer);
    viewer.replaceChildren(photo.cloneNode());
    viewer.ariaLabel = photo.alt;
    viewer.showModal();
  });
  viewer.addEventListener('click', () => viewer.close());
  viewer.addEventListener('keydown', (event) => event.stopPropagation()); // Escape closes the photo, not the case
  document.addEventListener('idle-warning', () => viewer.close?.());
})();
