// @ts-check
// Search as you type, for the visit page and the station's home page.
(() => {
  'use strict';

  /** @typedef {{label: string, values: Record<string, string>}} Suggestion */

  const words = document.currentScript?.dataset ?? {};
  const pauseMs = 120;

  /** An ARIA combobox. Text is posted to /seek, which keeps it out of addresses. */
  class Combobox {
    /**
     * @param {HTMLInputElement} input @param {string} source @param {(values: Suggestion['values']) => void} choose
     * @param {(found: Suggestion) => (string | Node)[]} render
     */
    constructor(input, source, choose, render = (found) => [found.label]) {
      this.render = render;
      this.input = input;
      this.source = source;
      this.choose = choose;
      /** @type {Record<string, string>} sent with every search */
      this.filter = {};
      this.timer = 0;
      this.active = 0;
      this.list = Object.assign(document.createElement('ul'), { id: `${input.id}-list`, role: 'listbox', tabIndex: -1 });
      this.list.ariaLabel = input.labels?.[0].textContent ?? '';
      this.status = Object.assign(document.createElement('p'), { className: 'hint', role: 'status' });
      Object.assign(input, { role: 'combobox', ariaAutoComplete: 'list' });
      input.setAttribute('aria-controls', this.list.id);
      input.after(this.list);
      input.parentElement?.after(this.status);
      this.show([]);
      input.addEventListener('input', () => {
        this.show([]);
        this.status.textContent = '';
        clearTimeout(this.timer);
        this.timer = window.setTimeout(() => this.search(), pauseMs);
      });
      input.addEventListener('blur', () => this.show([]));
      input.addEventListener('keydown', (event) => this.key(event));
      this.list.addEventListener('mousedown', (event) => event.preventDefault());
    }

    /** Gives null on any failure. @param {string} source @param {Record<string, string>} values */
    static ask(source, values) {
      const body = new URLSearchParams({ ...values, _from: source });
      return fetch('/seek', { method: 'POST', body }).then((answer) => answer.json()).catch(() => null);
    }

    async search() {
      const typed = this.input.value;
      const q = typed.split(/[;；]/).pop()?.trim();
      if (!q) return;
      const found = await Combobox.ask(this.source, { ...this.filter, q });
      if (this.input.value !== typed || document.activeElement !== this.input) return;
      this.show(found ?? []);
      const remark = found?.length ? found[0].values.doubtful && words.doubtful : words.none;
      this.status.textContent = (found ? remark : words.failed) ?? '';
    }

    /** @param {Suggestion[]} found */
    show(found) {
      this.list.replaceChildren(...found.map((s, i) => Object.assign(document.createElement('li'), {
        id: `${this.list.id}-${i}`,
        role: 'option',
        onclick: () => { this.show([]); this.status.textContent = ''; this.choose(s.values); },
      })));
      found.forEach((s, i) => this.list.children[i].append(...this.render(s)));
      this.list.hidden = !found.length;
      this.input.ariaExpanded = String(found.length > 0);
      this.input.removeAttribute('aria-activedescendant');
      this.active = -1; // Enter takes a doubtful result only once an arrow key has gone to it
      if (!found[0]?.values.doubtful) this.highlight(0);
    }

    /** @param {number} index */
    highlight(index) {
      const options = /** @type {HTMLElement[]} */ ([...this.list.children]);
      if (!options[index]) return;
      this.active = index;
      options.forEach((option, i) => { option.ariaSelected = String(i === index); });
      this.input.setAttribute('aria-activedescendant', options[index].id);
      options[index].scrollIntoView({ block: 'nearest' });
    }

    /** @param {KeyboardEvent} event */
    key(event) {
      if (event.isComposing || this.list.hidden) return;
      if (event.key === 'ArrowDown') this.highlight(this.active + 1);
      else if (event.key === 'ArrowUp') this.highlight(this.active - 1);
      else if (event.key === 'Enter') /** @type {HTMLElement} */ (this.list.children[this.active])?.click();
      else if (event.key === 'Escape') this.show([]);
      else return;
      event.preventDefault();
      event.stopPropagation();
    }
  }

  Object.assign(window, { Combobox });
})();
