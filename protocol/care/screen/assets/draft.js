// @ts-check
// Keeps half-written text, and unsent photos and recordings, on a resident's own phone: through a reload, another page,
// a lost signal, a closed WeChat or the session's end. A draft stays in this browser, belongs to one person, and goes
// when it was sent, at sign-out, when somebody else signs in, or after a day.
(() => {
  'use strict';

  const { owner, restored, restoredPhoto, discard } = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;
  const [account, person] = (owner ?? '').split('.');
  const storageKey = 'xiangyi-drafts';
  const filesDatabase = 'xiangyi-draft-files'; // has a file under the key of its draft, whose text is the file's ID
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

  /** @param {(files: IDBObjectStore) => void} use */
  function withFiles(use) {
    try {
      const request = indexedDB.open(filesDatabase);
      request.onupgradeneeded = () => request.result.createObjectStore('files');
      request.onsuccess = () => {
        use(request.result.transaction('files', 'readwrite').objectStore('files'));
        request.result.close(); // it waits for the transaction
      };
    } catch { /* the form works without it */ }
  }

  const dropFilesWithoutDraft = () => withFiles((files) => {
    const keys = files.getAllKeys();
    keys.onsuccess = () => update((drafts) => keys.result.forEach((key) => drafts[String(key)] || files.delete(key)));
  });

  /** @param {string} [text] */
  function note(text) {
    const element = Object.assign(document.createElement('p'), { className: 'hint', textContent: text });
    element.setAttribute('role', 'status');
    return element;
  }

  /** @param {HTMLTextAreaElement} field @param {string} key @param {string} action */
  function keepText(field, key, action) {
    const save = (sending = false) => update((drafts) => {
      if (field.value === field.defaultValue && !drafts[key]) return;
      if (field.value) drafts[key] = { account, action, text: field.value, at: Date.now(), sending };
      else delete drafts[key];
    });
    update((drafts) => {
      if (!drafts[key] || field.value) return;
      field.value = drafts[key].text;
      if (field.type === 'textarea') (field.closest('.field') ?? field.parentElement)?.append(note(restored));
    });
    field.addEventListener('input', () => save());
    field.form?.addEventListener('submit', () => save(true));
  }

  /** Puts a file back into its field. A recording has its own status and button.
   * @param {HTMLInputElement} field @param {File} file */
  function restoreFile(field, file) {
    const changed = () => field.dispatchEvent(new Event('change', { bubbles: true }));
    const transfer = new DataTransfer();
    transfer.items.add(file);
    field.files = transfer.files;
    changed();
    if (field.closest('voice-field')) return;
    const button = Object.assign(document.createElement('button'), { type: 'button', className: 'button quiet', textContent: discard });
    const added = [note(restoredPhoto), button];
    button.addEventListener('click', () => { field.value = ''; changed(); field.focus(); });
    field.addEventListener('change', () => added.forEach((element) => element.remove()));
    (field.closest('label, .box') ?? field).after(...added);
  }

  /** @param {HTMLInputElement} field @param {string} key @param {string} action */
  function keepFile(field, key, action) {
    const save = (sending = false) => update((drafts) => {
      const file = field.files?.[0];
      if (!file) {
        if (drafts[key]) dropFilesWithoutDraft();
        delete drafts[key];
        return;
      }
      const { name, type, lastModified } = file, id = `${file.size} ${lastModified}`;
      const stored = drafts[key]?.text === id;
      drafts[key] = { account, action, text: id, at: stored ? drafts[key].at : Date.now(), sending };
      if (stored) return;
      // As bytes, since Safari cannot store a File in every kind of window.
      file.arrayBuffer().then((bytes) => withFiles((files) => {
        update((latest) => latest[key]?.text === id && files.put({ id, bytes, name, type, lastModified }, key));
      }), () => {});
    });
    withFiles((files) => {
      const request = files.get(key);
      request.onsuccess = () => {
        const kept = request.result;
        let wanted = false;
        update((drafts) => { wanted = Boolean(kept) && drafts[key]?.text === kept.id; });
        if (wanted && !field.files?.length) restoreFile(field, new File([kept.bytes], kept.name, kept));
      };
    });
    field.addEventListener('change', () => save());
    field.form?.addEventListener('submit', () => save(true));
  }

  const sent = document.cookie.split('; ').map((c) => c.split('=')[0]).filter((c) => c.startsWith(sentCookiePrefix));
  for (const name of sent) document.cookie = `${name}=; path=/; max-age=0`;
  update((drafts) => {
    for (const [key, d] of Object.entries(drafts)) {
      const accepted = d.sending && sent.includes(d.action.replace('/do/', sentCookiePrefix));
      if (accepted || d.account !== account || Date.now() - d.at > lifetimeMs) delete drafts[key];
    }
  });
  dropFilesWithoutDraft();

  function dropAll() {
    localStorage.removeItem(storageKey);
    indexedDB.deleteDatabase(filesDatabase);
  }

  for (const form of document.querySelectorAll('form')) {
    const action = form.getAttribute('action') ?? '';
    if (action === '/leave') form.addEventListener('submit', dropAll);
    if (!action.startsWith('/do/') || !form.querySelector('textarea, input[type=file]')) continue;
    // The host names only the action, so a draft that was submitted earlier and refused must not go with this one.
    form.addEventListener('submit', () => update((drafts) => Object.values(drafts).forEach((d) => { d.sending = false; })));
    // A new question follows its writer from one doctor's form to another's.
    const page = action.startsWith('/do/consult.') && !form.querySelector('[name=case]') ? '' : location.pathname;
    const keyOf = (/** @type {{name: string}} */ field) => [person, action, page, field.name].join(' ');
    const texts = /** @type {NodeListOf<HTMLTextAreaElement>} */ (form.querySelectorAll('textarea, input[type=text]'));
    for (const field of texts) keepText(field, keyOf(field), action);
    for (const field of form.querySelectorAll('input')) if (field.type === 'file') keepFile(field, keyOf(field), action);
  }
})();
