// @ts-check
// The lecture player: large controls and viewing reports. ES5, for set-top boxes.
(function () {
  'use strict';

  /** @param {string} selector */
  function find(selector) { return /** @type {HTMLElement} */ (document.querySelector(selector)); }

  // Watching or uploading counts as activity for the idle timer.
  function stayActive() {
    var timer = /** @type {HTMLElement & {start?: () => void}} */ (find('idle-timer'));
    if (timer && timer.start) timer.start();
  }

  var upload = find('#lecture-upload');
  if (upload) {
    upload.addEventListener('submit', function () {
      find('#lecture-upload [role=status]').hidden = false;
      var beat = setInterval(stayActive, 10000);
      setTimeout(function () { clearInterval(beat); }, 8 * 3600000);
    });
  }

  var video = /** @type {HTMLVideoElement} */ (find('#player video'));
  if (!video) return;
  var toggle = find('[data-play]');
  var television = document.documentElement.className === 'tv';
  var started = false, finished = false;

  // A kiosk is shared, and a video plays on after its viewer has left. There it counts only shortly after a touch.
  var kiosk = /\bkiosk\b/.test(document.documentElement.className) && !/\bphone\b/.test(document.documentElement.className);
  var kioskWatchMs = 2 * 60000, touched = Date.now();
  ['pointerdown', 'keydown', 'click'].forEach(function (name) {
    document.addEventListener(name, function () { touched = Date.now(); }, true);
  });

  function report() {
    var form = /** @type {HTMLFormElement} */ (find('#viewing'));
    if (!form) return;
    var body = 'finished=' + finished, inputs = form.querySelectorAll('input');
    for (var i = 0; i < inputs.length; i++) body += '&' + inputs[i].name + '=' + encodeURIComponent(inputs[i].value);
    var request = new XMLHttpRequest();
    request.open('POST', form.action);
    request.setRequestHeader('Content-Type', 'application/x-www-form-urlencoded');
    request.send(body);
  }

  function playedSeconds() {
    var sum = 0;
    for (var i = 0; i < video.played.length; i++) sum += video.played.end(i) - video.played.start(i);
    return sum;
  }

  function render() {
    var seconds = Math.floor(video.currentTime), playing = !video.paused && !video.ended && !video.error;
    var label = toggle.getAttribute(playing ? 'data-pause' : 'data-play');
    if (toggle.textContent !== label) toggle.textContent = label;
    find('[data-time]').textContent = Math.floor(seconds / 60) + ':' + ('0' + seconds % 60).slice(-2);
    find('[data-unavailable]').hidden = !video.error;
    video.hidden = !!video.error;
    var next = find('#next-lectures'); // an editor's preview has none
    if (next) next.hidden = !video.ended;
    find('#player').className = playing ? 'player playing' : 'player';
  }

  function play() {
    var voices = document.querySelectorAll('audio');
    for (var i = 0; i < voices.length; i++) voices[i].pause();
    if (video.error) video.load();
    var promise = video.play();
    if (promise) promise.then(render, render);
  }

  ['play', 'pause', 'ended', 'error', 'timeupdate'].forEach(function (name) { video.addEventListener(name, render); });
  video.addEventListener('playing', function () {
    if (!started) report();
    started = true;
  });
  video.addEventListener('timeupdate', function () {
    if (!kiosk || Date.now() - touched < kioskWatchMs) stayActive();
    if (finished || !(playedSeconds() >= 0.8 * video.duration)) return;
    finished = true;
    report();
  });
  video.addEventListener('ended', function () { if (television) find('#after-video a').focus(); });
  toggle.addEventListener('click', function () { if (video.paused || video.ended || video.error) play(); else video.pause(); });
  [-10, 10].forEach(function (step) {
    find('[data-seek="' + step + '"]').addEventListener('click', function () {
      if (video.duration) video.currentTime = Math.max(0, Math.min(video.duration, video.currentTime + step));
    });
  });

  // The browser's own controls are too small for a kiosk and out of a remote control's reach.
  video.controls = /\b(phone|portal)\b/.test(document.documentElement.className);
  if (!video.controls) video.addEventListener('click', function () { toggle.click(); });
  find('[data-controls]').hidden = false;
  render();
})();
