// @ts-check
// Dictation into free-text fields: record, read the transcript back, and append it once the resident confirms.
(() => {
  'use strict';

  /** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */
  const MAX_MS = 29500, PAUSE_MS = 3000, TIMEOUT_MS = 60000;
  const FIELDS = 'main .box > textarea[id], main .box > [type=text][id], main .box > [type=search][id]';
  const NOT_PROSE = '[readonly], [disabled], [inputmode], [data-format], [data-digits]';
  const IDENTIFIERS = /number|code|secret|proof|phone/i; // not to be said or read aloud in a waiting room

  const { Recording } = /** @type {any} */ (customElements.get('page-speech'));
  const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('dictation'));
  if (!navigator.mediaDevices || !window.AudioWorkletNode || !dialog.showModal) return;
  const result = /** @type {HTMLElement} */ (dialog.querySelector('[data-result]'));
  const template = /** @type {HTMLTemplateElement} */ (dialog.querySelector('template'));
  let fieldID = ''; // not the element: a live region may replace it meanwhile
  let attempt = new AbortController();
  /** @type {{stop(): void} | undefined} */
  let current;

  function addButtons() {
    for (const field of /** @type {NodeListOf<Field>} */ (document.querySelectorAll(FIELDS))) {
      const box = /** @type {HTMLElement} */ (field.parentElement);
      if (field.matches(NOT_PROSE) || IDENTIFIERS.test(field.name) || box.querySelector('[data-dictate]')) continue;
      const button = /** @type {HTMLElement} */ (template.content.children[0].cloneNode(true));
      button.setAttribute('aria-label', `${button.textContent}: ${field.labels?.[0]?.textContent ?? ''}`);
      button.addEventListener('click', () => {
        fieldID = field.id;
        dialog.showModal();
        record();
      });
      box.classList.add('dictatable');
      box.append(button);
    }
  }

  // A remote voice would send the transcript to the browser's vendor.
  const localVoice = () => window.speechSynthesis?.getVoices()
    .find((v) => v.localService && v.lang.replace('_', '-').startsWith(document.documentElement.lang));

  /** @param {string} state */
  function show(state) {
    dialog.dataset.state = state;
    for (const el of /** @type {NodeListOf<HTMLElement>} */ (dialog.querySelectorAll('[data-in]'))) {
      el.hidden = !el.dataset.in?.split(' ').includes(state);
    }
    if (!localVoice() && !result.querySelector('audio')) dialog.querySelector('[value=replay]')?.setAttribute('hidden', '');
    /** @type {HTMLElement} */ (dialog.querySelector('button:not([hidden])')).focus();
    dialog.dispatchEvent(new Event('input', { bubbles: true })); // speaking is activity for the idle timer
  }

  function reset() {
    attempt.abort();
    current?.stop();
    document.querySelectorAll('audio').forEach((a) => a.pause());
    window.speechSynthesis?.cancel();
    result.replaceChildren();
  }

  async function record() {
    reset();
    const mine = attempt = new AbortController();
    const recording = current = new Recording(MAX_MS, PAUSE_MS);
    let failure = 'denied', timer = 0;
    show('opening');
    try {
      await recording.start(dialog.dataset.worklet);
      if (mine.signal.aborted) return;
      show('listening');
      const body = await recording.whole();
      if (mine.signal.aborted) return;
      show('waiting');
      failure = 'offline';
      timer = window.setTimeout(() => { mine.abort(); show('offline'); }, TIMEOUT_MS);
      const response = await fetch('/dictate', { method: 'POST', body, signal: mine.signal, redirect: 'error' });
      const readback = new DOMParser().parseFromString(await response.text(), 'text/html').querySelector('.readback');
      if (!readback) throw new Error(`status ${response.status}`);
      result.innerHTML = readback.outerHTML;
      show(response.ok ? 'confirm' : 'refused');
      if (!('muted' in dialog.dataset)) replay();
    } catch {
      if (!mine.signal.aborted) show(failure);
    } finally {
      clearTimeout(timer);
      recording.close();
    }
  }

  function replay() {
    const audio = result.querySelector('audio'), voice = localVoice(), readback = result.children[0];
    if (audio) {
      audio.currentTime = 0;
      audio.play().catch(() => {}); // the caption remains
    } else if (voice) {
      const utterance = new SpeechSynthesisUtterance(readback.textContent ?? '');
      utterance.voice = voice;
      utterance.onstart = () => readback.classList.add('speaking');
      utterance.onend = utterance.onerror = () => readback.classList.remove('speaking');
      speechSynthesis.cancel();
      speechSynthesis.speak(utterance);
    }
  }

  function accept() {
    const field = /** @type {Field | null} */ (document.getElementById(fieldID));
    if (!field) return show('offline');
    let text = result.querySelector('[data-transcript]')?.textContent ?? '';
    if (field instanceof HTMLInputElement) text = text.replace(/[。.!！?？]+$/, '');
    const before = field.type === 'search' ? '' : field.value.trimEnd();
    // A full stop keeps an earlier negation from reaching into the new sentence.
    const [stop, space] = document.documentElement.lang === 'en' ? ['.', ' '] : ['。', ''];
    if (before) text = before + (/[。.!！?？,，;；:：]$/.test(before) ? '' : stop) + space + text;
    if (field.maxLength >= 0 && text.length > field.maxLength) return show('overflow');
    field.value = text;
    field.dispatchEvent(new Event('input', { bubbles: true }));
    cancel();
  }

  function cancel() {
    reset();
    dialog.close();
  }

  /** @type {Record<string, () => unknown>} */
  const actions = { stop: () => current?.stop(), retry: record, accept, replay, cancel };
  dialog.querySelectorAll('button').forEach((b) => b.addEventListener('click', actions[b.value]));
  dialog.addEventListener('close', () => { if (!dialog.open) { attempt.abort(); current?.stop(); } });
  dialog.addEventListener('cancel', reset);
  dialog.addEventListener('keydown', (e) => e.stopPropagation()); // Escape closes the dialog, not the page
  document.addEventListener('idle-warning', () => { if (dialog.open) cancel(); }, true); // it would cover the warning
  new MutationObserver(addButtons).observe(document.body, { childList: true, subtree: true });
  addButtons();
})();
