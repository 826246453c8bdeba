// @ts-check
// Records a voice message into a form.
(() => {
  'use strict';

  const maxVoiceMs = 60000;
  const voiceBitsPerSecond = 32000;
  const waveRate = 8000; // telephone quality; a minute is 480 kB
  const awakeMs = 5000;

  /** @param {ParentNode} root @param {string} selector */
  const find = (root, selector) => /** @type {HTMLElement} */ (root.querySelector(selector));

  /** Encodes a sample between -1 and 1 as G.711 mu-law. @param {number} sample */
  function muLaw(sample) {
    const level = Math.min(Math.round(Math.abs(sample) * 32768), 32635) + 132;
    const exponent = 24 - Math.clz32(level);
    return ~((sample < 0 ? 0x80 : 0) | (exponent << 4) | ((level >> (exponent + 3)) & 15)) & 255;
  }

  /**
   * Returns a recording that every supported browser plays. Safari records AAC, which all do. The others record Opus,
   * which an iPhone before iOS 18.4 may not, so that becomes a WAV file.
   * @param {Blob} recording
   */
  async function playable(recording) {
    if (/mp4/.test(recording.type) && !/opus/.test(recording.type)) return recording;
    const sound = await new OfflineAudioContext(1, 1, waveRate).decodeAudioData(await recording.arrayBuffer());
    const samples = Uint8Array.from(sound.getChannelData(0).subarray(0, sound.length & ~1), muLaw);
    const text = (/** @type {string} */ s) => [...s].map((c) => c.charCodeAt(0));
    const u16 = (/** @type {number} */ n) => [n & 255, (n >> 8) & 255];
    const u32 = (/** @type {number} */ n) => [...u16(n), ...u16(n >> 16)];
    const format = [u16(7), u16(1), u32(waveRate), u32(waveRate), u16(1), u16(8), u16(0)].flat();
    const head = [text('RIFF'), u32(50 + samples.length), text('WAVEfmt '), u32(format.length), format,
      text('fact'), u32(4), u32(samples.length), text('data'), u32(samples.length)].flat();
    return new Blob([Uint8Array.from(head), samples], { type: 'audio/wav' });
  }

  /** Records into the file input inside it. @param {HTMLElement} field */
  function voiceField(field) {
    const input = /** @type {HTMLInputElement} */ (find(field, 'input'));
    const [button, discard, status] = ['[data-record]', '[data-discard]', '[role=status]'].map((s) => find(field, s));
    const label = find(button, 'span');
    const initial = label.textContent ?? '';
    /** @type {MediaRecorder | null} */
    let recorder = null;
    let starting = false;
    let sending = false;
    /** @type {HTMLElement | null} */
    let submitter = null;
    const changed = () => input.dispatchEvent(new Event('change', { bubbles: true }));
    const stop = () => { if (recorder?.state === 'recording') recorder.stop(); };

    const show = (text = initial, hint = '') => {
      label.textContent = text;
      status.textContent = hint;
      discard.hidden = !!recorder || !input.files?.length;
    };

    async function start() {
      const stream = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1 } });
      recorder = new MediaRecorder(stream, { audioBitsPerSecond: voiceBitsPerSecond });
      const limit = setTimeout(stop, maxVoiceMs);
      // Speaking is activity for the idle timer.
      const awake = setInterval(() => field.dispatchEvent(new Event('pointerdown')), awakeMs);
      let recording = new Blob();
      recorder.addEventListener('dataavailable', ({ data }) => { recording = data; });
      recorder.addEventListener('stop', async () => {
        clearTimeout(limit);
        clearInterval(awake);
        stream.getTracks().forEach((track) => track.stop());
        const sound = await playable(recording).catch(() => recording); // what was said is sent in any case
        const files = new DataTransfer();
        if (sound.size) files.items.add(new File([sound], 'voice', { type: sound.type }));
        input.files = files.files;
        recorder = null;
        changed();
        if (sending) input.form?.requestSubmit(submitter);
        sending = false;
      });
      recorder.start();
      show(field.dataset.stop, field.dataset.recording);
    }

    button.addEventListener('click', async () => {
      if (recorder || starting) { stop(); return; }
      starting = true;
      await start().catch(() => show(initial, field.dataset.failed));
      starting = false;
    });
    input.addEventListener('change', () => (input.files?.length ? show(field.dataset.again, field.dataset.done) : show()));
    discard.addEventListener('click', () => { input.value = ''; changed(); button.focus(); });
    // Sending while still speaking sends what was said.
    input.form?.addEventListener('submit', (event) => {
      if (!recorder) return;
      event.preventDefault();
      sending = true;
      submitter = event.submitter;
      stop();
    });
    find(field, 'label').hidden = true;
    button.hidden = false;
  }

  const voice = find(document, 'voice-field');
  if (voice && 'mediaDevices' in navigator && 'MediaRecorder' in window) voiceField(voice);
})();
