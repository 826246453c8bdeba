// @ts-check
// A station's queue: the room that this browser stands in, claiming and measuring without leaving the visit, and the
// waiting room's voice.
(() => {
  'use strict';

  /** @type {(selector: string) => any[]} */
  const all = (selector) => [...document.querySelectorAll(selector)];
  /** Runs now and after each repaint. @param {() => void} run */
  const onPaint = (run) => {
    run();
    document.addEventListener('live:after-swap', run);
  };

  const [choice] = all('#f-room');
  const room = () => choice?.value ?? '1';
  const showOwnRoom = () => all('[data-room]').forEach((part) => { part.hidden = part.dataset.room !== room(); });
  if (choice) {
    choice.value = localStorage.getItem('xiangyi-room') ?? '';
    choice.addEventListener('change', () => {
      localStorage.setItem('xiangyi-room', choice.value);
      showOwnRoom();
    });
  }
  onPaint(showOwnRoom);

  /** Posts a form and stays on the page, whose live region shows the result. @param {any} form */
  async function post(form) {
    const body = new URLSearchParams(/** @type {any} */ (new FormData(form)));
    const answer = await fetch(form.action, { method: 'POST', body, redirect: 'manual', keepalive: true }).catch(() => null);
    const page = new DOMParser().parseFromString(await answer?.text() ?? '', 'text/html');
    const [error] = all('#room-error');
    error.hidden = answer?.type === 'opaqueredirect';
    error.textContent = page.querySelector('.errors li')?.textContent ?? error.dataset.failed;
  }

  document.addEventListener('submit', (event) => {
    const form = /** @type {any} */ (event.target);
    const stays = form.closest('[data-in-place]');
    if (form.elements.room) form.elements.room.value = room();
    const needsRoom = form.elements.room && !stays && choice && !choice.reportValidity();
    if (!stays && !needsRoom) return;
    event.preventDefault();
    event.stopPropagation();
    if (stays) post(form);
  }, true);

  // The next patient's reading must not reach this one's turn.
  window.addEventListener('pagehide', () => all(`[data-room="${room()}"] [action="/do/exam.stop"]`).forEach(post));

  const [findings] = all('#f-findings');
  if (findings) {
    const claim = () => all('[data-claim] form')[0]?.requestSubmit();
    if (all('[data-claim=waiting]').length) claim();
    findings.form.addEventListener('input', claim, { once: true });

    const readings = () => all('[data-readings]')[0]?.dataset.readings ?? '';
    let quoted = readings();
    onPaint(() => {
      if (readings() === quoted) return;
      const at = findings.value.indexOf(quoted); // what the doctor has reworded stays
      findings.setRangeText(readings(), Math.max(at, 0), at < 0 ? 0 : at + quoted.length);
      findings.dispatchEvent(new Event('input', { bubbles: true }));
      quoted = readings();
    });
  }

  /** Takes the histories from a fresh copy of the form, where the doctor has written nothing. @param {Document} fresh */
  function prefillHistories(fresh) {
    for (const field of all('#f-allergies, #f-past')) {
      const text = /** @type {any} */ (fresh.getElementById(field.id))?.value;
      if (!text || field.value.trim()) continue;
      field.value = text;
      field.dispatchEvent(new Event('input', { bubbles: true }));
    }
  }

  // The note stands outside the live region, so it is fetched again when the county's record has arrived.
  const awaitsHistory = () => all('[data-awaits-history]').length > 0;
  let noteStale = awaitsHistory();
  onPaint(async () => {
    if (!noteStale || awaitsHistory()) return;
    const person = all('.visit-form [name=person]')[0]?.value; // after a refused save, the page's address is the action's
    const html = await fetch(`/visit/new/${person}`).then((answer) => answer.text()).catch(() => '');
    const fresh = new DOMParser().parseFromString(html, 'text/html');
    noteStale = !fresh.querySelector('.visit-form');
    prefillHistories(fresh);
  });

  const [unmute] = all('#board-sound');
  if (unmute) {
    const calls = () => all('[data-call]').map((call) => call.dataset.call).reverse();
    const spoken = new Set(calls());
    let speaking = Promise.resolve();
    /** @type {(address: string) => Promise<any>} */
    const say = (address) => new Promise((done) => {
      const sound = Object.assign(new Audio(address), { onended: done, onerror: done });
      sound.play().then(() => { unmute.hidden = true; }, () => done(unmute.hidden = false));
    });
    unmute.addEventListener('click', () => { unmute.hidden = true; }); // a browser plays only after a click
    onPaint(() => calls().filter((call) => !spoken.has(call)).forEach((call) => {
      spoken.add(call);
      speaking = speaking.then(() => say(call));
    }));
  }
})();
