// What pages do beyond links and forms. Everything here is an extra: without
// script each page works, and the host's own clock ends a session.
(() => {
  'use strict';

  // ---- a form is sent once ------------------------------------------------
  // The button stays in place and readable; a second press is swallowed. A page
  // that comes back from the browser's cache is fresh again.
  const sent = new WeakSet();
  document.addEventListener('submit', (e) => {
    const form = e.target;
    if (e.defaultPrevented || form.method === 'dialog') return;
    if (form.matches('.list-filters')) return; // it only reads, and the page stays after an export
    if (sent.has(form)) { e.preventDefault(); return; }
    sent.add(form);
    if (e.submitter) e.submitter.setAttribute('aria-disabled', 'true');
    setTimeout(() => release(form), 8000); // a lost answer must not lock the page
  });
  const release = (form) => {
    sent.delete(form);
    form.querySelectorAll('[aria-disabled=true]').forEach((b) => b.removeAttribute('aria-disabled'));
  };
  window.addEventListener('pageshow', (e) => {
    if (e.persisted) document.querySelectorAll('form').forEach(release);
  });

  // ---- a shared screen keeps nothing --------------------------------------
  // What nobody can copy or drag away is in no clipboard for the next person, and 后退 shows no page from memory.
  if (document.documentElement.matches('.kiosk:not(.phone)')) {
    for (const n of ['copy', 'cut', 'dragstart', 'contextmenu']) document.addEventListener(n, (e) => e.preventDefault(), true);
    window.addEventListener('pageshow', (e) => { if (e.persisted) location.reload(); });
  }

  // ---- keys ---------------------------------------------------------------
  // data-key="n" presses a link or button, focuses a field. Letters are left
  // alone while somebody writes; function keys work everywhere. Escape closes an input method's
  // candidate list, so it never leaves a field or a form that has been changed.
  let edited = false;
  document.addEventListener('input', (e) => { edited = edited || !!e.target.closest?.('form[action^="/do/"]'); });
  const writes = (el) => el && (el.isContentEditable || /^(TEXTAREA|SELECT)$/.test(el.tagName) ||
    (el.tagName === 'INPUT' && !/^(radio|checkbox|button|submit)$/.test(el.type)));
  document.addEventListener('keydown', (e) => {
    if (e.ctrlKey || e.altKey || e.metaKey || e.isComposing || e.repeat || e.defaultPrevented) return;
    if (e.key.length === 1 && writes(e.target)) return;
    if (e.key === 'Escape' && (edited || writes(e.target))) return;
    if (document.querySelector('.idle:not([hidden])')) return;
    for (const el of document.querySelectorAll('[data-key]')) {
      if (el.dataset.key.toLowerCase() !== e.key.toLowerCase() || !el.getClientRects().length) continue;
      e.preventDefault();
      if (writes(el)) { el.focus(); el.select?.(); } else el.click();
      return;
    }
  });

  // ---- number pad ---------------------------------------------------------
  class NumberPad extends HTMLElement {
    connectedCallback() {
      const field = document.getElementById(this.dataset.for);
      if (!field || this.firstChild) return;
      this.field = field;
      this.setAttribute('role', 'group');
      this.setAttribute('aria-label', this.dataset.label || '');
      for (const k of '123456789') this.add(k, () => this.type(k));
      if (this.hasAttribute('data-point')) this.add('.', () => this.point());
      else if (this.hasAttribute('data-x')) this.add('X', () => this.type('X'));
      else this.add(this.dataset.clear, () => this.put(''), 'wide');
      this.add('0', () => this.type('0'));
      this.add(this.dataset.erase, () => this.put([...this.field.value].slice(0, -1).join('')), 'wide');
    }

    add(text, press, look) {
      const b = document.createElement('button');
      b.type = 'button';
      b.textContent = text;
      if (look) b.className = look;
      b.addEventListener('click', press);
      this.append(b);
    }

    type(digit) {
      const max = Number(this.field.dataset.digits ?? this.field.maxLength);
      if (max >= 0 && this.field.value.length >= max) return;
      this.put(this.field.value + digit);
    }

    point() {
      if (!this.field.value.includes('.')) this.type(this.field.value ? '.' : '0.');
    }

    put(value) {
      this.field.value = value;
      this.field.dispatchEvent(new Event('input', { bubbles: true }));
    }
  }
  customElements.define('number-pad', NumberPad);

  // ---- other tabs ----------------------------------------------------------
  // Storage events reach every tab, also on iOS 14, which has no BroadcastChannel. Nothing stays stored.
  const tellTabs = (topic, text) => {
    try {
      localStorage.setItem(topic, text);
      localStorage.removeItem(topic);
    } catch { /* storage is switched off */ }
  };
  const onTabs = (topic, hear) => window.addEventListener('storage', (e) => {
    if (e.key === topic && e.newValue) hear(e.newValue);
  });

  // ---- the session ends ----------------------------------------------------
  // A page is cleared once the browser's session is not the one that it was rendered for. The host says so through
  // live.js, and other tabs do when they sign out or open somebody else's page.
  const visitor = 'visitor';
  const stream = document.getElementById('stream');
  let leavingUntil = 0; // a page that is being left, perhaps by signing out, must not abort its own navigation
  const leaving = () => { leavingUntil = Date.now() + 8000; };
  const signOut = () => { leaving(); tellTabs('viewer', visitor); };
  window.addEventListener('beforeunload', leaving);
  document.addEventListener('submit', (e) => (e.target.getAttribute('action') === '/leave' ? signOut() : leaving()));

  const clear = (exit) => {
    const phone = document.documentElement.matches('.phone');
    const firstAid = phone && document.querySelector('section.emergency');
    if (firstAid) { document.querySelector('main').replaceChildren(firstAid); return; }
    const back = phone && exit !== '/' && document.querySelector('[action="/leave"] [name=_from]')?.value;
    document.title = '';
    document.body.replaceChildren();
    // The pause lets the other tab's sign-out reach the host first.
    setTimeout(() => location.replace(back ? `${exit}?back=${encodeURIComponent(back)}` : exit), 1000);
  };
  const sessionIs = ({ viewer, exit }) => {
    if (!stream.isConnected || !stream.dataset.viewer || viewer === stream.dataset.viewer) return;
    if (stream.dataset.viewer === visitor) { stream.dataset.viewer = viewer; return; } // it now gets that user's updates
    stream.remove();
    if (leavingUntil > Date.now()) setTimeout(() => clear(exit), leavingUntil - Date.now());
    else clear(exit);
  };
  document.addEventListener('live:session', (e) => sessionIs(e.detail));
  onTabs('viewer', (viewer) => sessionIs({ viewer, exit: '/' }));
  if (stream.dataset.viewer !== visitor) tellTabs('viewer', stream.dataset.viewer);

  // ---- nobody there -------------------------------------------------------
  // After data-warn seconds without a touch the page covers itself and counts
  // data-grace seconds; 继续 starts over, as often as one likes. The end is a
  // deadline, not a count of ticks: a sleeping tab does not lengthen a session.
  class IdleTimer extends HTMLElement {
    connectedCallback() {
      this.warn = Number(this.dataset.warn) * 1000;
      this.grace = Number(this.dataset.grace) * 1000;
      this.panel = this.querySelector('.idle');
      this.count = this.querySelector('.idle-count');
      this.form = this.querySelector('form');
      this.touch = () => { if (this.panel.hidden) this.start(); };
      this.events = ['pointerdown', 'keydown', 'wheel', 'touchstart', 'input'];
      for (const n of this.events) document.addEventListener(n, this.touch, { passive: true, capture: true });
      this.querySelector('[data-stay]').addEventListener('click', () => this.stay());
      this.onkey = (e) => this.key(e);
      document.addEventListener('keydown', this.onkey, true);
      // Tabs share one session, so a forgotten tab must not sign out the one in use.
      onTabs('activity', () => {
        this.since = this.reported = Date.now();
        if (!this.panel.hidden) this.uncover();
      });
      // A late answer must not overwrite the cookie that a submitted form brings.
      document.addEventListener('submit', () => { this.request?.abort(); this.reported = Date.now(); });
      this.start();
      this.reported = this.since;
      this.timer = setInterval(() => this.tick(), 250);
    }

    disconnectedCallback() {
      clearInterval(this.timer);
      for (const n of this.events) document.removeEventListener(n, this.touch, { capture: true });
      document.removeEventListener('keydown', this.onkey, true);
    }

    start() {
      this.since = Date.now();
      if (Math.abs(this.since - this.told) < 1000) return; // writing to storage blocks the page
      this.told = this.since;
      tellTabs('activity', 'touched');
    }

    // The host counts too, and does not see typing.
    keepAlive() {
      this.reported = Date.now();
      this.request = new AbortController();
      fetch('/keep-alive', { method: 'HEAD', signal: this.request.signal }).catch(() => {});
    }

    tick() {
      // Whoever calls 120 or gives first aid reads the screen without touching it, for up to ten minutes.
      if (this.panel.hidden && document.querySelector('section.emergency')) {
        this.firstAidUntil = this.firstAidUntil || Date.now() + 10 * 60 * 1000;
        if (Date.now() < this.firstAidUntil) this.start();
      }
      const idle = Date.now() - this.since;
      if (this.since > this.reported && Date.now() - this.reported > this.grace / 2) this.keepAlive();
      if (idle < this.warn) return;
      const left = Math.ceil((this.warn + this.grace - idle) / 1000);
      if (this.panel.hidden) this.ask();
      if (left <= 0) { this.leave(); return; }
      // Said at the start, every ten seconds and for the last five; a voice that
      // counts each second can be neither followed nor interrupted.
      if (this.said !== left && (this.said === undefined || left % 10 === 0 || left <= 5)) {
        this.said = left;
        this.count.textContent = this.count.dataset.text.replace('{n}', left);
      }
    }

    ask() {
      this.before = document.activeElement;
      this.said = undefined;
      this.panel.hidden = false;
      for (const el of document.body.children) if (el !== this && !el.matches('.alarm-banner')) el.inert = true;
      this.querySelector('[data-stay]').focus();
      this.dispatchEvent(new CustomEvent('idle-warning', { bubbles: true }));
    }

    stay() {
      this.uncover();
      this.start();
      this.keepAlive();
    }

    uncover() {
      this.panel.hidden = true;
      for (const el of document.body.children) el.inert = false;
      if (this.before && this.before.isConnected) this.before.focus();
    }

    key(e) {
      if (this.panel.hidden || e.key !== 'Escape') return;
      e.preventDefault();
      e.stopPropagation();
      this.stay();
    }

    leave() {
      clearInterval(this.timer);
      document.querySelectorAll('main input, main textarea').forEach((f) => { f.value = ''; });
      signOut();
      this.form.submit();
    }
  }
  customElements.define('idle-timer', IdleTimer);

  // ---- the host leads on ---------------------------------------------------
  // A card was read or taken away: the host's stream puts a link into the page,
  // and without script it is pressed by hand. A request that is under way goes first: if it
  // has ended the session, its answer may be the first aid.
  const lead = () => {
    const a = document.querySelector('a[data-go]');
    if (!a) return;
    observer.disconnect();
    if (leavingUntil > Date.now()) setTimeout(lead, leavingUntil - Date.now());
    else location.assign(a.href);
  };
  const observer = new MutationObserver(lead);
  observer.observe(document.body, { childList: true, subtree: true });

  // ---- errors come into view ---------------------------------------------
  const errors = document.querySelector('.errors');
  if (errors) errors.focus();
})();
