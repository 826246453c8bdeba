// @ts-check
// One participant's side of a call. The messages are defined in protocol/host/call, the texts in consult/room.
(() => {
  'use strict';

  /** @typedef {{slot: number, name?: string, video?: boolean}} Peer */
  /** @typedef {{problem?: string, party?: string, answer?: string, turn?: RTCIceServer, peers?: Peer[], slow?: boolean}} Reply */

  const SLOTS = 5; // MaxParties - 1
  const HEARTBEAT_MS = 2000, CONNECT_MS = 15000, GIVE_UP_MS = 30000, ALONE_MS = 300000;
  const VIDEO_BPS = 250000, MIN_UPLINK_BPS = 150000, VIDEO_LOSS = 0.08, CHOPPY_LOSS = 0.2;
  const CAMERA = { width: { ideal: 640 }, height: { ideal: 480 }, frameRate: { ideal: 12 }, facingMode: 'user' };

  const room = /** @type {HTMLElement} */ (document.getElementById('call-room'));
  const preview = /** @type {HTMLVideoElement} */ (document.getElementById('call-self'));
  if (!window.RTCPeerConnection || !navigator.mediaDevices) return;

  /** @type {RTCPeerConnection | undefined} */ let connection;
  /** @type {RTCRtpSender | undefined} */ let videoSender;
  /** @type {MediaStreamTrack} */ let microphone;
  /** @type {MediaStreamTrack | null} */ let camera = null;
  let state = 'connecting', party = '', over = false, met = false, resume = false, switching = false;
  let slowUp = false, slowDown = false, choppy = false, silenced = false, noCamera = false;
  let poorSamples = 0, lost = 0, received = 0, offeredAt = 0, healthyAt = 0, accompaniedAt = 0;

  // Sound has its own element: a video element stays silent until its first picture.
  const tiles = Array.from({ length: SLOTS }, () => {
    const figure = document.createElement('figure'), caption = document.createElement('figcaption');
    const audio = document.createElement('audio'), video = document.createElement('video');
    figure.hidden = video.muted = video.autoplay = video.playsInline = true;
    video.setAttribute('aria-hidden', 'true');
    figure.append(video, audio, caption);
    room.querySelector('.call-tiles')?.append(figure);
    return { figure, caption, audio, video };
  });

  function render() {
    const muted = microphone?.enabled === false, videoOn = camera && !slowDown;
    /** @type {Record<string, unknown>} */
    const shown = over ? { over } : {
      live: true, camera, choppy, silenced, muted, unmuted: !muted, slow: slowUp || slowDown,
      interrupted: microphone?.muted, 'no-camera': noCamera, 'video-on': videoOn, 'video-off': !videoOn,
    };
    shown[state] = true;
    room.dataset.state = state;
    room.querySelectorAll('[data-when]').forEach((el) => {
      el.toggleAttribute('hidden', !el.getAttribute('data-when')?.split(' ').some((name) => shown[name]));
    });
  }

  /** @param {object} message @returns {Promise<Reply>} */
  async function signal(message) {
    const abort = new AbortController(), timer = setTimeout(() => abort.abort(), 12000);
    const body = JSON.stringify({ consent: room.dataset.consent, party, ...message });
    try {
      return await (await fetch('/rtc/signal', { method: 'POST', body, signal: abort.signal, keepalive: over })).json();
    } catch {
      return { problem: 'unreachable' };
    } finally {
      clearTimeout(timer);
    }
  }

  /** @param {string} reason */
  function end(reason) {
    microphone?.stop();
    camera?.stop();
    connection?.close();
    if (over) return;
    over = true;
    state = reason;
    if (party) signal({ leave: true });
    render();
  }

  /** @param {boolean} on */
  async function setCamera(on) {
    if (switching || on === !!camera) return;
    switching = true;
    camera?.stop();
    const stream = on ? await navigator.mediaDevices.getUserMedia({ video: CAMERA }).catch(() => null) : null;
    switching = false;
    camera = stream && stream.getVideoTracks()[0];
    noCamera = on && !camera;
    preview.srcObject = stream;
    if (over) camera?.stop();
    else await videoSender?.replaceTrack(camera).catch(() => {}); // closed: the next connection takes the track
  }

  function playSound() {
    silenced = false;
    for (const { audio } of tiles) audio.play().catch((e) => { if (e.name === 'NotAllowedError') silenced = true; });
  }

  /** The first slot also sends. @param {RTCPeerConnection} pc @param {'audio' | 'video'} kind @param {number} slot */
  function addSlot(pc, kind, slot) {
    /** @type {RTCRtpEncodingParameters} */
    const encoding = kind === 'audio' ? { priority: 'high' } : { priority: 'very-low', maxBitrate: VIDEO_BPS };
    const transceiver = slot > 0 ? pc.addTransceiver(kind, { direction: 'recvonly' }) :
      pc.addTransceiver((kind === 'audio' ? microphone : camera) || kind, { sendEncodings: [encoding] });
    // Listing every codec ten times would take seconds on a slow uplink.
    const codecs = RTCRtpReceiver.getCapabilities?.(kind)?.codecs.filter((c) => /\/(opus|vp8)$/i.test(c.mimeType));
    transceiver.setCodecPreferences?.(codecs || []);
    tiles[slot][kind].srcObject = new MediaStream([transceiver.receiver.track]);
    if (kind === 'video' && slot === 0) videoSender = transceiver.sender;
  }

  async function connect() {
    connection?.close();
    party = '';
    lost = received = poorSamples = 0;
    const pc = connection = new RTCPeerConnection({ iceTransportPolicy: 'relay', bundlePolicy: 'max-bundle' });
    pc.oniceconnectionstatechange = () => { // on a dead line the heartbeat takes much longer to fail
      if (over || pc.iceConnectionState !== 'disconnected') return;
      state = 'reconnecting';
      render();
    };
    for (let slot = 0; slot < SLOTS; slot++) {
      addSlot(pc, 'audio', slot);
      if (room.dataset.video === 'true') addSlot(pc, 'video', slot);
    }
    const offer = await pc.createOffer(), reply = await signal({ offer: offer.sdp });
    if (over || !reply.party || !reply.turn) return reply;
    party = reply.party;
    offeredAt = performance.now();
    pc.setConfiguration({ ...pc.getConfiguration(), iceServers: [reply.turn] });
    await pc.setLocalDescription(offer);
    await pc.setRemoteDescription({ type: 'answer', sdp: reply.answer });
    playSound();
    return reply;
  }

  /** Stops the camera when the uplink cannot carry it. The relay watches the downlink. @param {RTCPeerConnection} pc */
  async function protectAudio(pc) {
    let bitrate = Infinity, lossUp = 0, newlyLost = -lost, newlyReceived = -received;
    (await pc.getStats()).forEach((s) => {
      if (s.type === 'candidate-pair' && s.availableOutgoingBitrate) bitrate = s.availableOutgoingBitrate;
      if (s.type === 'remote-inbound-rtp' && s.kind === 'audio') lossUp = s.fractionLost || 0;
      if (s.type === 'inbound-rtp' && s.kind === 'audio') {
        newlyLost += s.packetsLost;
        newlyReceived += s.packetsReceived;
      }
    });
    lost += newlyLost;
    received += newlyReceived;
    choppy = !camera && Math.max(lossUp, newlyLost / Math.max(10, newlyLost + newlyReceived)) > CHOPPY_LOSS;
    poorSamples = camera && (bitrate < MIN_UPLINK_BPS || lossUp > VIDEO_LOSS) ? poorSamples + 1 : 0;
    if (poorSamples < 2) return;
    slowUp = true;
    await setCamera(false);
  }

  /** @param {Peer[]} peers */
  function showPeers(peers) {
    tiles.forEach((tile, slot) => {
      const peer = peers.find((p) => p.slot === slot);
      tile.figure.hidden = !peer;
      tile.video.hidden = !peer?.video;
      tile.caption.textContent = peer?.name || room.dataset.patient || '';
    });
    if (peers.length > 0) {
      met = true;
      accompaniedAt = performance.now();
    }
    state = peers.length > 0 ? 'talking' : met ? 'left' : 'waiting';
    // Talking is activity, and so is waiting for a first answer. A kiosk abandoned after a call signs out as usual.
    if (state !== 'left') room.dispatchEvent(new Event('input'));
  }

  async function heartbeat() {
    const connected = () => /^(connected|completed)$/.test(connection?.iceConnectionState || '');
    const stalled = !connected() && performance.now() - offeredAt > CONNECT_MS, message = { resume };
    resume = false;
    const reply = !party || stalled ? await connect() : await signal(message);
    if (over) return;
    if (reply.problem === 'disconnected') party = '';
    else if (reply.problem && reply.problem !== 'unreachable') return end(reply.problem);
    if (connection && connected() && !reply.problem) {
      healthyAt = performance.now();
      slowDown = !!reply.slow && !resume;
      showPeers(reply.peers || []);
      await protectAudio(connection);
    } else if (state !== 'connecting' || reply.problem && performance.now() - healthyAt > 3 * HEARTBEAT_MS) {
      state = 'reconnecting';
    }
    if (performance.now() - healthyAt > GIVE_UP_MS) end('failed');
    if (performance.now() - accompaniedAt > ALONE_MS) end(met ? 'ended' : 'unanswered');
    render();
  }

  async function run() {
    render();
    try {
      [microphone] = (await navigator.mediaDevices.getUserMedia({ audio: true })).getAudioTracks();
    } catch {
      return end('no-microphone');
    }
    microphone.onended = () => end('no-microphone');
    microphone.onmute = microphone.onunmute = render; // an iPhone mutes it during a telephone call
    await setCamera(room.dataset.video === 'true');
    healthyAt = accompaniedAt = performance.now();
    while (!over) {
      await heartbeat();
      await new Promise((wake) => setTimeout(wake, state === 'connecting' && party ? 500 : HEARTBEAT_MS));
    }
    microphone.stop();
  }

  /** @param {string} id @param {() => unknown} act */
  const onClick = (id, act) => document.getElementById(id)?.addEventListener('click', async () => {
    await act();
    render();
  });
  onClick('call-sound', playSound);
  onClick('call-mute', () => { if (microphone) microphone.enabled = !microphone.enabled; });
  onClick('call-video', () => {
    resume = !camera || slowDown;
    slowUp = slowDown = false;
    poorSamples = -5; // the bandwidth estimate needs time to rise
    return setCamera(resume);
  });
  // The page leaves the history, so that going back cannot switch the microphone on again.
  room.querySelectorAll('[data-leave]').forEach((link) => link.addEventListener('click', (e) => {
    e.preventDefault();
    end('ended');
    location.replace(link.getAttribute('href') || '/');
  }));
  window.addEventListener('pagehide', () => end('ended'));
  run().catch(() => end('unsupported'));
})();
