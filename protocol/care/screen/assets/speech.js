// What script adds to a speaking page: hearing it again without loading it
// again, a spoken warning before a session ends, and speaking to it.
(() => {
  'use strict';

  const longest = 6000, quiet = 900; // ms: of a command, and of the silence that ends it
  const closeSettings = () => document.querySelector('.settings')?.removeAttribute('open'); // it covers the page

  class PageSpeech extends HTMLElement {
    connectedCallback() {
      document.querySelector('.dock [data-again]')?.addEventListener('click', (e) => {
        const sound = this.sound();
        if (!sound) return; // then the link loads the page, and it speaks
        e.preventDefault();
        sound.currentTime = 0;
        sound.play();
        closeSettings();
      });
      document.addEventListener('idle-warning', () => {
        if (this.sound()) this.sound().src = this.dataset.warning;
      });
      const talk = document.querySelector('[data-talk]');
      if (!talk) return;
      talk.hidden = false;
      this.label = talk.querySelector('span');
      this.usual = this.label.textContent;
      talk.addEventListener('click', () => (this.recording ? this.recording.stop() : this.listen(talk)));
    }

    sound() { return this.querySelector('audio'); }

    async listen(talk) {
      document.querySelectorAll('audio').forEach((a) => a.pause()); // or it hears itself
      const heard = document.getElementById('heard');
      heard.replaceChildren();
      this.recording = new Recording();
      talk.setAttribute('aria-pressed', 'true');
      this.label.textContent = talk.dataset.wait;
      try {
        await this.recording.start(talk.dataset.worklet);
        this.label.textContent = talk.dataset.listen;
        const wav = await this.recording.whole();
        this.label.textContent = talk.dataset.think;
        heard.innerHTML = await this.ask(talk, wav);
        this.follow(heard);
      } catch {
        heard.textContent = talk.dataset.deaf;
      }
      closeSettings();
      this.recording.close();
      this.recording = null;
      talk.removeAttribute('aria-pressed');
      this.label.textContent = this.usual;
    }

    async ask(talk, wav) {
      const back = document.querySelector('.dock a[data-key=Escape]');
      const query = new URLSearchParams(talk.form ? new FormData(talk.form) : undefined);
      query.set('at', location.pathname + location.search);
      query.set('back', back ? back.getAttribute('href') : '/');
      const answer = await fetch(talk.dataset.talk + '?' + query, { method: 'POST', body: wav, headers: { 'Content-Type': 'audio/wav' } });
      if (!answer.ok) throw new Error(answer.status);
      return answer.text();
    }

    // follow does what was understood, once it was said and could be read. A
    // touch before that keeps the page as it is.
    follow(heard) {
      const go = heard.querySelector('[data-open] a, [data-open] button');
      if (!go) return;
      const wait = new AbortController();
      const act = () => { if (!wait.signal.aborted && go.isConnected) { wait.abort(); go.click(); } };
      for (const touch of ['pointerdown', 'keydown']) document.addEventListener(touch, () => wait.abort(), { capture: true, once: true });
      const sound = heard.querySelector('audio');
      sound?.addEventListener('ended', act);
      setTimeout(act, sound ? 6000 : 1800); // a loudspeaker that fails holds up nobody
    }
  }

  // Recording gathers what is said until silence, a second press, or too long.
  class Recording {
    constructor(maxMs = longest, pauseMs = quiet) {
      this.maxMs = maxMs;
      this.pauseMs = pauseMs;
      this.blocks = [];
      this.ended = new Promise((done) => { this.stop = done; });
    }

    async start(worklet) {
      this.stream = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1, echoCancellation: true, noiseSuppression: false } });
      this.audio = new AudioContext({ sampleRate: 16000 });
      await this.audio.audioWorklet.addModule(worklet);
      const node = new AudioWorkletNode(this.audio, 'microphone');
      node.port.onmessage = (e) => this.hear(e.data, this.audio.sampleRate);
      this.audio.createMediaStreamSource(this.stream).connect(node);
      setTimeout(() => this.stop(), this.maxMs);
    }

    async whole() {
      await this.ended;
      this.close();
      return wav(this.blocks, this.audio.sampleRate);
    }

    close() {
      this.stream?.getTracks().forEach((t) => t.stop());
      if (this.audio && this.audio.state !== 'closed') this.audio.close();
    }

    // hear stops after speech and then silence; the room's own noise is learned
    // from the quietest moment so far.
    hear(block, rate) {
      if (1000 * this.blocks.length * block.length >= this.maxMs * rate) return; // the timer may be late
      this.blocks.push(block);
      const power = block.reduce((sum, x) => sum + x * x, 0) / block.length;
      this.level = this.level === undefined ? power : 0.8 * this.level + 0.2 * power;
      this.floor = Math.min((this.floor ?? 1) * 1.005, Math.max(this.level, 1e-7)); // it may rise
      const ms = (1000 * block.length) / rate;
      if (this.level > 12 * this.floor && this.level > 4e-6) { this.spoke = (this.spoke || 0) + ms; this.silence = 0; } else this.silence = (this.silence || 0) + ms;
      if (this.spoke > 250 && this.silence > this.pauseMs) this.stop();
    }
  }

  const wav = (blocks, rate) => {
    const n = blocks.reduce((sum, b) => sum + b.length, 0);
    const view = new DataView(new ArrayBuffer(44 + 2 * n));
    const text = (at, s) => [...s].forEach((c, i) => view.setUint8(at + i, c.charCodeAt(0)));
    text(0, 'RIFF'); view.setUint32(4, 36 + 2 * n, true); text(8, 'WAVEfmt ');
    view.setUint32(16, 16, true); view.setUint16(20, 1, true); view.setUint16(22, 1, true);
    view.setUint32(24, rate, true); view.setUint32(28, 2 * rate, true); view.setUint16(32, 2, true); view.setUint16(34, 16, true);
    text(36, 'data'); view.setUint32(40, 2 * n, true);
    let at = 44;
    for (const b of blocks) for (const x of b) { view.setInt16(at, 32767 * Math.max(-1, Math.min(1, x)), true); at += 2; }
    return new Blob([view], { type: 'audio/wav' });
  };

  // The avatar's mouth moves while its read-back plays. Media events do not bubble.
  for (const type of ['playing', 'pause', 'error']) {
    document.addEventListener(type, ({ target }) => {
      if (target instanceof HTMLAudioElement) target.closest('.heard, .readback')?.classList.toggle('speaking', type === 'playing');
    }, true);
  }

  Object.assign(PageSpeech, { Recording }); // for dictation.js
  customElements.define('page-speech', PageSpeech);
})();
