// @ts-check
// Keeps the alarm banner and a resident's alarm status current, and rings the bell. It needs no timer, which a hidden
// tab would throttle: live.js reports the alarms twice a second, also while the host cannot be reached.
(() => {
  'use strict';

  const ringEvery = 5000; // milliseconds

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
    }

    connectedCallback() {
      if (!this.dataset.bell) return;
      // Chromium does not freeze a background tab that holds a lock.
      navigator.locks?.request('alarms', {mode: 'shared'}, () => new Promise(() => {})).catch(() => {});
      for (const name of ['click', 'keydown']) document.addEventListener(name, () => this.speaker?.resume(), true);
      this.update({lost: false});
    }

    /**
     * Replaces the content only if it changed, so that a finger keeps the button that it is about to press.
     * @param {{version?: string, html?: string, lost: boolean}} alarms
     */
    update({version, html = '', lost}) {
      if (version && version !== this.dataset.version && this.firstElementChild) {
        this.dataset.version = version;
        this.firstElementChild.innerHTML = html;
        // All tabs get the same forms, but each must lead back to its own page.
        const page = document.querySelector('[action="/leave"] [name=_from]')?.getAttribute('value') ?? '/';
        for (const from of this.querySelectorAll('[name=_from]')) from.setAttribute('value', page);
      }
      this.note('lost', lost);
      if (this.dataset.bell) this.ring(this.dataset.bell).catch(() => { this.loading = null; });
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
    }

    /**
     * Shows or removes a warning.
     * @param {string} name the data attribute that holds its text
     * @param {boolean} shown
     */
    note(name, shown) {
      const old = this.querySelector(`.alarm-${name}`);
      if (!shown) old?.remove();
      if (!shown || old) return;
      const note = Object.assign(document.createElement('p'), {className: `alarm-note alarm-${name}`});
      note.setAttribute('role', 'alert');
      note.textContent = this.dataset[name] ?? '';
      this.append(note);
    }
  }

  /** @type {(speaker: AudioContext, sound: string) => Promise<AudioBuffer>} */
  const load = async (speaker, sound) => {
    const bytes = await (await fetch(sound)).arrayBuffer();
    return new Promise((resolve, reject) => { speaker.decodeAudioData(bytes, resolve, reject); }); // Safari 14.0's form
  };

  customElements.define('alarm-feed', AlarmFeed);
  document.addEventListener('live:alarms', (event) => {
    for (const feed of document.querySelectorAll('alarm-feed')) {
      if (feed instanceof AlarmFeed) feed.update(/** @type {CustomEvent} */ (event).detail);
    }
  });
})();
