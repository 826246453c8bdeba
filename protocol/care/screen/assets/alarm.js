// @ts-check
// Keeps the alarm banner and a resident's alarm status current, and rings the bell. It polls, because a live stream
// rests in a hidden tab, can be refused, and does not tell when it has silently dropped.
(() => {
  'use strict';

  const ringEvery = 5000; // milliseconds, as are the next two
  const timeout = 5000;
  const lostAfter = 10000;

  /** Refills its first child from the host, every data-every milliseconds. With data-bell it rings. */
  class AlarmFeed extends HTMLElement {
    constructor() {
      super();
      this.heard = 0; // when the host last answered
      this.rang = 0;
      this.evidence = '';
      this.pageTitle = document.title;
      /** @type {AudioContext | null} */
      this.speaker = null;
      /** @type {AudioBuffer | null} */
      this.bell = null;
    }

    connectedCallback() {
      if (this.heard) return;
      this.heard = Date.now();
      if (this.dataset.bell) {
        // Chromium does not freeze a background tab that holds a lock.
        navigator.locks?.request('alarms', {mode: 'shared'}, () => new Promise(() => {})).catch(() => {});
        for (const name of ['click', 'keydown']) document.addEventListener(name, () => this.speaker?.resume(), true);
      }
      this.run();
    }

    /** Follows the host while the element is on the page. A ringing alarm goes on ringing without the host. */
    async run() {
      while (this.isConnected) {
        if (this.dataset.bell) this.ring(this.dataset.bell).catch(() => { this.rang = 0; });
        await new Promise((wake) => { setTimeout(wake, Number(this.dataset.every)); });
        await this.refill().catch(() => {});
        this.note('lost', Date.now() - this.heard > lostAfter);
      }
    }

    /** Replaces the content only if it changed, so that a finger keeps the button that it is about to press. */
    async refill() {
      const request = new AbortController();
      setTimeout(() => request.abort(), timeout);
      const response = await fetch('/alarm-feed', {signal: request.signal});
      const html = await response.text();
      const version = response.headers.get('Alarm-Version');
      if (!response.ok || !version) return;
      this.heard = Date.now();
      if (version === this.dataset.version || !this.firstElementChild) return;
      this.dataset.version = version;
      this.firstElementChild.innerHTML = html;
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
      this.speaker = this.speaker || new AudioContext();
      this.bell = this.bell || await this.speaker.decodeAudioData(await (await fetch(sound)).arrayBuffer());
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
      const note = {className: `alarm-note alarm-${name}`, role: 'alert', textContent: this.dataset[name]};
      this.append(Object.assign(document.createElement('p'), note));
    }
  }
  customElements.define('alarm-feed', AlarmFeed);
})();
