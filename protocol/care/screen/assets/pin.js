// The PIN of this computer (本机口令): six digits that, with what this browser keeps, make a key. A form that asks who
// is there is signed with it; the PIN itself is never sent. Without script, or on another computer, the same field
// takes the code that the telephone shows.
(() => {
  'use strict';

  const read = () => { try { return JSON.parse(localStorage.getItem('xiangyi-keys')) || {}; } catch { return {}; } };
  const write = (all) => { try { localStorage.setItem('xiangyi-keys', JSON.stringify(all)); return true; } catch { return false; } };

  // A key that was just made counts from when the host knows it, and one that the host has ended is forgotten.
  const settle = (holder, known) => {
    const all = read(), mine = all[holder];
    if (!mine) return;
    if (mine.next && known.includes(mine.next.id)) { Object.assign(mine, mine.next); delete mine.next; }
    if (!known.includes(mine.id)) delete mine.half;
    write(all);
  };

  const carry = (form, name, value) => { form.querySelector(`input[name="${name}"]`).value = value; };

  // The host's clock counts, and the page says how late it was there.
  const loaded = Date.now();

  class PinKey extends HTMLElement {
    connectedCallback() {
      this.field = this.querySelector('input:not([type=hidden])');
      this.form = this.field.form;
      this.label = this.querySelector('label');
      this.hint = this.querySelector('.hint');
      this.was = { label: this.label.textContent, hint: this.hint.textContent, type: this.field.type };
      this.login = this.form.elements.login;
      if (this.login) this.login.addEventListener('input', () => this.look());
      this.swap = this.querySelector('[data-swap]');
      this.swap.addEventListener('click', () => { this.byCode = !this.byCode; this.look(); this.field.focus(); });
      this.form.addEventListener('submit', () => this.sign());
      this.look();
      if (this.pin) this.closest('details')?.setAttribute('open', ''); // the PIN was set after signing in
      if (this.pin && !document.querySelector('.errors')) this.field.focus(); // the next patient waits
    }

    // own is the key of who signs in, or is signed in.
    own() {
      const all = read();
      const login = this.login && this.login.value.trim().toLowerCase();
      const holder = this.dataset.holder || Object.keys(all).find((id) => login && all[id].login === login);
      return holder && all[holder] && all[holder].half ? { holder, ...all[holder] } : null;
    }

    look() {
      const own = this.own(), pin = !!own && !this.byCode;
      this.label.textContent = pin ? this.dataset.label : this.was.label;
      this.hint.textContent = pin ? this.dataset.hint : this.was.hint;
      this.field.type = pin ? 'password' : this.was.type;
      this.field.value = '';
      this.swap.hidden = !own;
      this.swap.textContent = pin ? this.dataset.code : this.dataset.pin;
      this.querySelectorAll('[data-without]').forEach((el) => { el.hidden = !!own; });
      this.pin = pin;
    }

    sign() {
      const own = this.own();
      if (!this.pin || !own || !this.field.value) return;
      const at = Number(this.dataset.now) + Date.now() - loaded;
      const text = ['xiangyi/here/1', own.holder, this.dataset.for, at].join('\n');
      carry(this.form, 'again.at', at);
      carry(this.form, 'again.sign', sm2.sign(own.half, this.field.value, text));
      this.field.value = '';
      this.field.disabled = true;
      setTimeout(() => { this.field.disabled = false; }, 8000); // a lost answer must not lock the page
    }
  }
  customElements.define('pin-key', PinKey);

  // Where a PIN is chosen: the form carries the public half of what comes of it.
  class PinNew extends HTMLElement {
    connectedCallback() {
      const form = this.closest('form'), [first, second] = this.querySelectorAll('input');
      settle(this.dataset.holder, this.dataset.known.split(' '));
      const all = read(), mine = all[this.dataset.holder];
      document.querySelectorAll('[data-pin-here]').forEach((el) => { el.hidden = !(mine && mine.half && el.dataset.pinHere.split(' ').includes(mine.id)); });
      form.addEventListener('submit', (e) => {
        const pin = first.value;
        const why = !/^\d{6}$/.test(pin) || /^(\d)\1+$/.test(pin) || '01234567890 09876543210'.includes(pin) ? 'weak' : pin !== second.value ? 'differs' : '';
        const half = sm2.half(), key = sm2.key(half, pin);
        all[this.dataset.holder] = { ...mine, login: this.dataset.login, next: { half, id: key.slice(2, 18) } };
        const error = this.querySelector('[role=alert]');
        error.textContent = why ? this.dataset[why] : write(all) ? '' : this.dataset.closed;
        error.hidden = !error.textContent;
        if (error.textContent) {
          e.preventDefault();
          e.stopImmediatePropagation();
          first.focus();
          return;
        }
        carry(form, 'public', key);
        first.value = second.value = '';
        first.disabled = second.disabled = true;
      });
    }
  }
  customElements.define('pin-new', PinNew);
})();
