// @ts-check
// Lets the order form's frequency and route be typed: tid, 每日三次, ivgtt. The list stays for the mouse, and is what is sent.
(() => {
  'use strict';

  const { Combobox, Visit } = /** @type {any} */ (window);
  const { form, words, all, put, set } = Visit;
  const intravenous = '404';

  /** @param {HTMLSelectElement} select */
  function makeTypable(select) {
    const list = select.name.split('.').pop() ?? '';
    const input = Object.assign(document.createElement('input'), { type: 'text', size: 14, autocomplete: 'off' });
    const problem = Object.assign(document.createElement('p'), { className: 'error', role: 'alert', textContent: words[list] });
    input.ariaLabel = select.labels[0].textContent;
    select.before(input);
    select.tabIndex = -1;
    select.parentElement?.classList.add('typable');
    let [was, typing] = ['', false];
    let answer = Promise.resolve('');

    const show = () => {
      if (typing && !select.value) return; // the text has not been understood yet
      typing &&= document.activeElement === input;
      if (!typing) put(input, select.selectedOptions[0]?.text ?? '');
      problem.remove();
    };
    input.addEventListener('focus', () => {
      was = select.value || was;
      input.select();
    });
    input.addEventListener('input', () => {
      const q = input.value;
      [typing, select.value] = [true, '']; // saving must not send the value from before
      answer = Combobox.ask('/prescription/options', { list, q, was }).then((/** @type {any} */ found) => {
        const code = found?.[0].values[list] ?? '';
        const listed = [...select.options].some((option) => option.value === code);
        if (typing && input.value === q) set(select, listed ? code : ['drip', 'push'].includes(code) ? intravenous : '');
        return code;
      });
    });
    input.addEventListener('blur', async () => {
      if (!typing) return;
      const code = await answer;
      if (!select.value && input.value) select.parentElement?.after(problem);
      show();
      if (select.value) select.dispatchEvent(new CustomEvent('change', { bubbles: true, detail: code }));
    });
    input.addEventListener('keydown', (event) => {
      const step = ['ArrowUp', '', 'ArrowDown'].indexOf(event.key) - 1;
      const option = select.options[select.selectedIndex + step];
      if (Math.abs(step) !== 1 || event.isComposing || !option) return;
      typing = false;
      set(select, option.value);
      select.dispatchEvent(new Event('change', { bubbles: true }));
    });
    form.addEventListener('input', show);
    show();
  }

  all('.visit-order select[name$=".often"], .visit-order select[name$=".route"]').forEach(makeTypable);
})();
