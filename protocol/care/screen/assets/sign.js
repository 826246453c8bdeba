// A field on which somebody writes their name with a finger, below what they agree to. Without script there is none, and who
// cannot write presses the button a second time: nobody is turned away for that.
(() => {
  'use strict';

  const wide = 240, high = 80, most = 4000; // as the host has it

  class SignPad extends HTMLElement {
    connectedCallback() {
      this.field = this.querySelector('input');
      this.canvas = this.querySelector('canvas');
      this.says = this.querySelector('[role=status]');
      this.hidden = false;
      this.canvas.width = this.canvas.clientWidth * devicePixelRatio;
      this.canvas.height = this.canvas.clientHeight * devicePixelRatio;
      this.pen = this.canvas.getContext('2d');
      this.clear();
      this.canvas.addEventListener('pointerdown', (e) => this.down(e));
      this.canvas.addEventListener('pointermove', (e) => this.move(e));
      for (const n of ['pointerup', 'pointercancel']) this.canvas.addEventListener(n, () => { this.line = null; });
      this.querySelector('[data-clear]').addEventListener('click', () => this.clear());
      this.closest('form').addEventListener('submit', (e) => this.send(e));
    }

    clear() {
      this.lines = [];
      this.says.textContent = '';
      this.pen.clearRect(0, 0, this.canvas.width, this.canvas.height);
    }

    at(e) {
      const box = this.canvas.getBoundingClientRect(), on = (v, n) => Math.round(Math.min(1, Math.max(0, v)) * n);
      return [on((e.clientX - box.left) / box.width, wide), on((e.clientY - box.top) / box.height, high)];
    }

    down(e) {
      this.canvas.setPointerCapture(e.pointerId);
      this.says.textContent = '';
      this.line = [this.at(e)];
      this.lines.push(this.line);
    }

    // move keeps a point where the finger went on a little: more tells nobody anything.
    move(e) {
      if (!this.line) return;
      const [x, y] = this.at(e), [a, b] = this.line[this.line.length - 1];
      if (Math.hypot(x - a, y - b) < 3) return;
      this.line.push([x, y]);
      const sx = this.canvas.width / wide, sy = this.canvas.height / high;
      Object.assign(this.pen, { lineWidth: 2 * sx, lineCap: 'round', strokeStyle: getComputedStyle(this).color });
      this.pen.beginPath();
      this.pen.moveTo(a * sx, b * sy);
      this.pen.lineTo(x * sx, y * sy);
      this.pen.stroke();
    }

    send(e) {
      if (e.target.dataset.unchosen && !e.target.querySelector(':checked')) { // the host's refusal would cost the signature
        e.preventDefault();
        this.says.textContent = e.target.dataset.unchosen;
        return;
      }
      const required = [...e.target.querySelectorAll('[aria-required="true"]')];
      const { signer, proxy } = this.dataset; // the fields for who signs, and for the name of anybody but the patient
      if (signer && e.target.elements[signer].value !== 'self') required.push(e.target.elements[proxy]);
      const blank = this.dataset.unfilled && required.find((f) => !f.value.trim());
      if (blank) {
        e.preventDefault();
        this.says.textContent = this.dataset.unfilled;
        blank.focus();
        return;
      }
      const drawn = this.lines.filter((l) => l.length > 1).map((l) => l.map((p) => p.join(',')).join(' ')).join(';');
      if (!drawn && !this.asked) {
        e.preventDefault();
        this.asked = true;
        this.says.textContent = this.dataset.empty;
        return;
      }
      // Who scribbles all over it has signed, too: what is too much is left out.
      this.field.value = drawn.length > most ? drawn.slice(0, drawn.lastIndexOf(' ', most)) : drawn;
    }
  }
  customElements.define('sign-pad', SignPad);
})();
