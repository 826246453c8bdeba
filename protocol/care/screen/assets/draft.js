// @ts-check
// Keeps half-written text on a resident's own phone: through a reload, another page, a lost signal, a closed WeChat
// or the session's end. It stays in this browser, belongs to one person, and goes when it was sent, at sign-out, when
// somebody else signs in, or after a day.
(() => {
  'use strict';

  const { owner, restored } = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;
  const [account, person] = (owner ?? '').split('.');
  const storageKey = 'xiangyi-drafts';
  const sentCookiePrefix = 'xiangyi-sent-'; // followed by an action that the host has accepted
  const lifetimeMs = 24 * 3600 * 1000;

  /** @typedef {{account: string, action: string, text: string, at: number, sending?: boolean}} Draft */

  /** Changes the stored drafts. Without storage, as in some private windows, nothing is kept.
   * @param {(drafts: Record<string, Draft>) => void} change */
  function update(change) {
    try {
      const drafts = JSON.parse(localStorage.getItem(storageKey) ?? '{}');
      change(drafts);
      localStorage.setItem(storageKey, JSON.stringify(drafts));
    } catch { /* the form works without it */ }
  }

  const sent = document.cookie.split('; ').map((c) => c.split('=')[0]).filter((c) => c.startsWith(sentCookiePrefix));
  for (const name of sent) document.cookie = `${name}=; path=/; max-age=0`;
  update((drafts) => {
    for (const [key, d] of Object.entries(drafts)) {
      const accepted = d.sending && sent.includes(d.action.replace('/do/', sentCookiePrefix));
      if (accepted || d.account !== account || Date.now() - d.at > lifetimeMs) delete drafts[key];
    }
  });

  for (const form of document.querySelectorAll('form')) {
    const action = form.getAttribute('action') ?? '';
    if (action === '/leave') form.addEventListener('submit', () => localStorage.removeItem(storageKey));
    if (!action.startsWith('/do/') || !form.querySelector('textarea')) continue;
    // The host names only the action, so a draft that was submitted earlier and refused must not go with this one.
    form.addEventListener('submit', () => update((drafts) => Object.values(drafts).forEach((d) => { d.sending = false; })));
    // A new question follows its writer from one doctor's form to another's.
    const page = action.startsWith('/do/consult.') && !form.querySelector('[name=case]') ? '' : location.pathname;
    const fields = /** @type {NodeListOf<HTMLTextAreaElement>} */ (form.querySelectorAll('textarea, input[type=text]'));
    for (const field of fields) {
      const key = [person, action, page, field.name].join(' ');
      const save = (sending = false) => update((drafts) => {
        if (field.value === field.defaultValue && !drafts[key]) return;
        if (field.value) drafts[key] = { account, action, text: field.value, at: Date.now(), sending };
        else delete drafts[key];
      });
      update((drafts) => {
        if (!drafts[key] || field.value) return;
        field.value = drafts[key].text;
        if (field.type !== 'textarea') return;
        const note = Object.assign(document.createElement('p'), { className: 'hint', textContent: restored });
        note.setAttribute('role', 'status');
        (field.closest('.field') ?? field.parentElement)?.append(note);
      });
      field.addEventListener('input', () => save());
      form.addEventListener('submit', () => save(true));
    }
  }
})();
