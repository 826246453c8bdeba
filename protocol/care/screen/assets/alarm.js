// @ts-check
// Keeps the alarm banner and a resident's alarm status current, and rings the bell. It needs no timer, which a hidden
// tab would throttle: live.js reports the alarms twice a second, also while the host cannot be reached.
(() => {
  'use strict';

  const ringEvery = 5000; // milliseconds
  const retitleEvery = 10000; // milliseconds

  /** Refills its first child with what the host sent. With data-bell it rings. */
  class AlarmFeed extends HTMLElement {
    constructor() {
      super();
      this.rang = 0;
      this.evidence = '';
      this.pageTitle = document.title;
      /** @type {AudioContext | null} */
      this.speaker = null;
      /** @type {AudioBuffer | null} */
      this.bell = null;
      /** @type {Promise<AudioBuffer> | null} */
      this.loading = null;
      /** @type {IDBOpenDBRequest | null} the reference keeps its connection open */
      this.held = null;
    }

    connectedCallback() {
      if (!this.dataset.bell) return;
      // Chromium does not freeze a background tab that holds a lock. Plain HTTP has no locks.
      navigator.locks?.request('alarms', {mode: 'shared'}, () => new Promise(() => {})).catch(() => {});
      if (!navigator.locks) this.held = holdDatabase();
      for (const name of ['click', 'keydown']) document.addEventListener(name, () => this.speaker?.resume(), true);
      this.update({lost: false});
      if (!this.classList.contains('alarm-banner')) return;
      const measure = () => document.documentElement.style.setProperty('--alarms', `${this.offsetHeight}px`);
      new ResizeObserver(measure).observe(this);
    }

    /**
     * Replaces the content only if it changed, so that a finger keeps the button that it is about to press.
     * @param {{version?: string, html?: string, lost: boolean}} alarms
     */
    update({version, html = '', lost}) {
      if (version && version !== this.dataset.version && this.firstElementChild) {
        this.dataset.version = version;
        this.firstElementChild.innerHTML = this.dataset.part ? partOf(html, this.dataset.part) : html;
        // All tabs get the same forms, but each must lead back to its own page.
        const page = document.querySelector('[action="/leave"] [name=_from]')?.getAttribute('value') ?? '/';
        for (const from of this.querySelectorAll('[name=_from]')) from.setAttribute('value', page);
      }
      this.markOtherPatients();
      this.note('lost', lost);
      if (!this.dataset.bell) return;
      this.ring(this.dataset.bell).catch(() => { this.loading = null; });
      this.varyTitle();
    }

    /** A bar directly above a patient's name must not be read as theirs. */
    markOtherPatients() {
      const open = this.dataset.abovePatient;
      for (const mark of this.querySelectorAll('[data-patients]')) {
        mark.toggleAttribute('hidden', !open || String(mark.getAttribute('data-patients')).includes(open));
      }
    }

    /**
     * Adds and removes a zero-width space in a hidden tab's title. Chromium's Memory Saver does not discard a tab whose
     * title has changed in the background. One change is not enough: it does not count just after loading.
     */
    varyTitle() {
      const marked = document.hidden && Date.now() % (2 * retitleEvery) < retitleEvery;
      const title = marked ? `${this.pageTitle}\u200b` : this.pageTitle;
      if (!this.evidence && document.title !== title) document.title = title;
    }

    /**
     * Sounds the bell if it is due, at once for new evidence, and marks the tab's title.
     * @param {string} sound its address
     */
    async ring(sound) {
      const evidence = [...this.querySelectorAll('[data-rings]')].map((e) => e.getAttribute('data-rings')).join();
      if (evidence !== this.evidence) {
        document.title = evidence ? `🔔 ${this.getAttribute('aria-label')}` : this.pageTitle;
        this.evidence = evidence;
        this.rang = 0;
      }
      this.note('muted', Boolean(evidence && this.bell) && this.speaker?.state !== 'running');
      if (!evidence) return;
      // Not an <audio>: a browser loads none for a hidden page on which nothing was heard yet.
      this.speaker = this.speaker || new (window.AudioContext || /** @type {any} */ (window).webkitAudioContext)();
      this.loading = this.loading || load(this.speaker, sound);
      this.bell = await this.loading;
      await this.speaker.resume(); // waits for a touch where autoplay is blocked
      if (!this.evidence || Math.abs(Date.now() - this.rang) < ringEvery) return;
      this.rang = Date.now();
      const source = this.speaker.createBufferSource();
      source.buffer = this.bell;
      source.connect(this.speaker.destination);
      source.start();
      // The kiosk takes over when these reports stop: the page is closed or muted, or its computer is off.
      if (this.dataset.sounded) fetch(this.dataset.sounded).catch(() => {});
    }

    /**
     * Shows or removes a warning, if this feed has a text for it.
     * @param {string} name the data attribute that holds its text
     * @param {boolean} shown
     */
    note(name, shown) {
      const old = this.querySelector(`.alarm-${name}`);
      if (!shown) old?.remove();
      if (!shown || old || !this.dataset[name]) return;
      const note = Object.assign(document.createElement('p'), {className: `alarm-note alarm-${name}`});
      note.setAttribute('role', 'alert');
      note.textContent = this.dataset[name] ?? '';
      this.append(note);
    }
  }

  /** @type {(html: string, name: string) => string} */
  const partOf = (html, name) => {
    const parsed = Object.assign(document.createElement('template'), {innerHTML: html});
    return parsed.content.querySelector(`[data-part="${name}"]`)?.innerHTML ?? '';
  };

  /** @type {(speaker: AudioContext, sound: string) => Promise<AudioBuffer>} */
  const load = async (speaker, sound) => {
    const bytes = await (await fetch(sound)).arrayBuffer();
    return new Promise((resolve, reject) => { speaker.decodeAudioData(bytes, resolve, reject); }); // Safari 14.0's form
  };

  /**
   * Opens an empty database and asks to delete it. The connection blocks the deletion for as long as the page lives,
   * and Chromium does not freeze a page that blocks a database request.
   * @returns {IDBOpenDBRequest | null}
   */
  function holdDatabase() {
    try {
      const name = `awake-${Math.random()}`; // under a shared name, other tabs would queue behind the deletion
      const request = indexedDB.open(name);
      request.onsuccess = () => indexedDB.deleteDatabase(name);
      return request;
    } catch {
      return null; // storage is switched off
    }
  }

  customElements.define('alarm-feed', AlarmFeed);
  document.addEventListener('live:alarms', (event) => {
    for (const feed of document.querySelectorAll('alarm-feed')) {
      if (feed instanceof AlarmFeed) feed.update(/** @type {CustomEvent} */ (event).detail);
    }
  });
})();
