// @ts-check
// Staff forms: autosaved drafts, entries kept through a repaint, and a calendar beside date fields. Nothing is stored in
// the browser.
(() => {
  'use strict';

  const pauseMs = 400; // save after this long without typing
  const maxDelayMs = 3000; // and at least this often while typing or after a failure
  const timeoutMs = 5000;
  const maxKeepaliveBytes = 32000; // browsers allow 64 KiB for all requests that outlive a page

  class Autosave {
    /** @param {HTMLFormElement} form @param {HTMLElement} status */
    constructor(form, status) {
      /** @type {HTMLFormElement | undefined} none while a live region does not have it */
      this.form = undefined;
      this.status = status;
      this.ticket = /** @type {HTMLElement} */ (form.elements.namedItem('_draft'));
      this.formKey = ''; // set if the form is in a live region
      /** @type {URLSearchParams | null} the values that the server has not acknowledged */
      this.unsaved = null;
      this.queue = Promise.resolve();
      this.timer = 0;
      this.deadline = 0;
      status.hidden = false;
      this.follow(form);
    }

    /** @param {HTMLFormElement | undefined} form */
    follow(form) {
      if (form === this.form) return;
      this.form = form;
      form?.addEventListener('input', () => { if (form === this.form) this.changed(form); });
      form?.addEventListener('focusout', () => this.flush());
    }

    /** @param {HTMLFormElement} form */
    changed(form) {
      const secrets = [...form.querySelectorAll('[type=password], [autocomplete=one-time-code]')]
        .map((field) => field.getAttribute('name'));
      this.unsaved = new URLSearchParams();
      for (const [name, value] of new FormData(form)) {
        if (typeof value === 'string' && !secrets.includes(name)) this.unsaved.append(name, value);
      }
      this.deadline = this.deadline || Date.now() + maxDelayMs;
      this.schedule(Math.min(pauseMs, this.deadline - Date.now()));
    }

    /** @param {number} ms */
    schedule(ms) {
      clearTimeout(this.timer);
      this.timer = window.setTimeout(() => this.flush(), ms);
    }

    /** Saves one request at a time, so that an older one cannot overtake. */
    flush() {
      this.deadline = 0;
      this.queue = this.queue.then(() => this.send());
      return this.queue;
    }

    async send() {
      const body = this.unsaved;
      if (!body) return;
      const keepalive = body.toString().length < maxKeepaliveBytes;
      const post = async () => fetch('/drafts', { method: 'POST', body, keepalive, signal: AbortSignal.timeout(timeoutMs) });
      const code = await post().then((answer) => answer.status, () => 0); // whatever fails is shown, and ends the wait
      const ok = code === 204;
      if (ok && this.unsaved === body) this.unsaved = null;
      if (!ok) this.schedule(maxDelayMs);
      const { saved, failed, signedOut } = this.status.dataset;
      const text = (ok ? saved : code === 403 ? signedOut : failed) ?? '';
      if (this.status.textContent !== text) this.status.textContent = text;
      this.status.className = ok ? 'hint' : 'notice bad';
      // A failure stays in view while the user types further up.
      Object.assign(this.status.style, { position: ok ? '' : 'sticky', bottom: '4rem' });
    }
  }

  /** @type {Autosave[]} */
  const drafts = [];
  for (const status of document.querySelectorAll('[data-draft-status]')) {
    const form = status.closest('form');
    if (form && status instanceof HTMLElement) drafts.push(new Autosave(form, status));
  }
  window.addEventListener('beforeunload', () => drafts.forEach((draft) => draft.send()));

  // An expired session must not take text that the host does not have. The page stays until its idle timer ends, and
  // the status line says how to sign in again. A sign-out or another user still clears it.
  window.addEventListener('live:session', (event) => {
    const expired = /** @type {CustomEvent} */ (event).detail.viewer === 'visitor';
    if (expired && drafts.some((draft) => draft.unsaved)) event.stopPropagation();
  }, true);

  // Signing out, switching language or discarding waits for the last save, but not longer than one request may take.
  let flushed = false;
  document.addEventListener('submit', (event) => {
    const form = event.target;
    if (flushed || !(form instanceof HTMLFormElement) || form.matches('[action^="/do/"]')) return;
    if (!drafts.some((draft) => draft.unsaved)) return;
    event.preventDefault();
    const saved = Promise.all(drafts.map((draft) => draft.flush()));
    Promise.race([saved, new Promise((resolve) => setTimeout(resolve, timeoutMs))]).then(() => {
      flushed = true;
      // A save that fails at once ends within this event, where the browser ignores another submission.
      setTimeout(() => form.requestSubmit(event.submitter));
    });
  }, true);

  // A live region is painted without drafts, and without what was typed or put back after a refusal. A form keeps them
  // for as long as it is about the same thing.
  /** @type {(root: ParentNode, selector: string) => any[]} */
  const all = (root, selector) => [...root.querySelectorAll(selector)];
  /** @type {(form: any) => boolean} */
  const takesMoney = (form) => Boolean(form.elements.shown);
  const billFields = /^(person|order|note|prescription|code|refund|shown)$/;
  const hostFields = /^(key|next)$|^_|^again\.|Confirmed$/;
  /** What a form is about: its hidden inputs, as for the host, or the bill and amount of one that takes money.
   * @type {(form: HTMLFormElement) => string} */
  const keyOf = (form) => JSON.stringify([form.getAttribute('action'), all(form, '[type=hidden]')
    .filter(({ name }) => (takesMoney(form) ? billFields.test(name) : !hostFields.test(name)))
    .map(({ name, value }) => [name, value])]);
  /** Keys a form's fields and folds by their name and their place among those of that name.
   * @type {(form: HTMLFormElement) => Map<string, any>} */
  const controlsOf = (form) => {
    const controls = new Map();
    for (const control of all(form, 'input:not([type=hidden]), select, textarea, details')) {
      let key = (control.name || control.className) + (control.type === 'radio' ? `=${control.value}` : '');
      while (controls.has(key)) key += '+';
      controls.set(key, control);
    }
    return controls;
  };
  /** @type {(control: any) => string} */
  const stateOf = (control) => (control.matches('details') ? 'open' : /checkbox|radio/.test(control.type) ? 'checked' : 'value');

  /** @type {Map<string, {states: Map<string, any>, focus?: string}>} */
  const kept = new Map();
  document.addEventListener('live:before-swap', () => {
    kept.clear();
    for (const form of all(document, '#live form')) {
      const draft = drafts.find((d) => d.form === form);
      if (!draft && !takesMoney(form)) continue;
      const controls = [...controlsOf(form)];
      kept.set(keyOf(form), {
        states: new Map(controls.map(([key, control]) => [key, control[stateOf(control)]])),
        focus: controls.find(([, control]) => control === document.activeElement)?.[0],
      });
      if (!draft) continue;
      draft.formKey = keyOf(form);
      draft.ticket.remove();
      draft.status.remove(); // the repaint would reuse it for another paragraph
    }
  });
  /** Gives a form that a repaint has brought the offer of its saved draft, and a ticket if it has none.
   * @param {any} form */
  function adopt(form) {
    const notices = form.querySelector('[data-draft-notices]'), ticket = form.querySelector('[data-draft-ticket]');
    if (!ticket) return;
    if (!kept.has(keyOf(form))) form.parentNode.insertBefore(notices.content, form);
    if (form.elements._draft) return;
    form.append(ticket.content);
    drafts.push(new Autosave(form, form.querySelector('[data-draft-status]')));
  }
  document.addEventListener('live:after-swap', () => {
    const forms = all(document, '#live form');
    for (const draft of drafts.filter((d) => d.formKey)) {
      // The repaint may have reused the element for another patient's form.
      if (draft.form && !takesMoney(draft.form) && keyOf(draft.form) !== draft.formKey) draft.form.reset();
      draft.follow(forms.find((form) => keyOf(form) === draft.formKey && !form.elements._draft));
      draft.form?.append(draft.ticket, draft.status);
    }
    forms.forEach(adopt);
    for (const part of all(document, '[data-draft-notices], [data-draft-ticket]')) part.remove();
    for (const form of forms) {
      const before = kept.get(keyOf(form));
      if (!before) continue;
      const controls = controlsOf(form);
      for (const [key, control] of controls) {
        // The host's new values count, but a form that takes money must not go back to booking its defaults.
        const state = stateOf(control), was = before.states.get(key);
        if (was !== undefined && was !== control[state] && (takesMoney(form) || !control[state])) control[state] = was;
      }
      controls.get(before.focus ?? '#')?.focus({ preventScroll: true });
    }
  });

  // Date fields are text inputs, because a native one blocks 1958年3月2日. The button borrows the native calendar.
  for (const button of document.querySelectorAll('button[data-calendar]')) {
    const field = button.previousElementSibling;
    if (!(field instanceof HTMLInputElement) || !field.showPicker) continue;
    const picker = Object.assign(document.createElement('input'), { type: 'date', className: 'spoken', tabIndex: -1 });
    picker.style.width = '1px';
    picker.setAttribute('aria-hidden', 'true');
    picker.addEventListener('change', () => {
      field.value = picker.value;
      field.dispatchEvent(new Event('input', { bubbles: true }));
      field.focus();
    });
    button.removeAttribute('hidden');
    button.addEventListener('click', () => {
      button.after(picker);
      picker.value = field.value;
      picker.getBoundingClientRect(); // the calendar is anchored to the laid-out input
      picker.showPicker();
    });
  }

  window.addEventListener('load', () => {
    if (document.querySelector('[data-printing]')) window.print();
  });
})();
