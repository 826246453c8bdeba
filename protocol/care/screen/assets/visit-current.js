// @ts-check
// The order form's medicines in use: choices that exclude each other, a stop from an alert, and the marks on the rows that
// the note points at. The server checks the choices again.
(() => {
  'use strict';

  const { form, field, all, set, moveTo } = /** @type {any} */ (window).Visit;
  const switchReason = '换药'; // it goes into the note, so it is not translated
  /** @type {HTMLElement[]} */
  const rows = all('[data-use]');

  /** A stop excludes everything else, and only one order can be kept. @param {HTMLInputElement} box @param {HTMLElement} row */
  function choose(box, row) {
    for (const other of all('[type=checkbox]:checked', row)) {
      const names = [box.name, other.name];
      const excluded = names.includes('rx.stop') || names.every((name) => name === 'rx.keep');
      if (other !== box && excluded) other.click();
    }
    // A browser without :has() shows the field a moment later.
    if (box.name === 'rx.adjust') setTimeout(() => moveTo(field(`rx.use.${box.value}.dose`)));
  }

  for (const row of rows) {
    row.addEventListener('change', ({ target }) => {
      if (target instanceof HTMLInputElement && target.checked) choose(target, row);
    });
  }

  /** A dose that names its unit, such as 半片, is not followed by another. */
  function arrangeUnits() {
    for (const unit of all('.visit-use-dose [data-unit]')) {
      unit.hidden = /\p{L}/u.test(unit.previousElementSibling.querySelector('input').value);
    }
  }
  form.addEventListener('input', arrangeUnits);
  arrangeUnits();

  form.addEventListener('click', (/** @type {Event} */ event) => {
    const button = /** @type {Element} */ (event.target).closest('[name="rx.instead"]');
    if (!(button instanceof HTMLButtonElement)) return;
    event.preventDefault();
    const [box] = all(`[name="rx.stop"][value="${button.value}"]`, form);
    if (!box) { // the medicine has changed since the page was loaded; the draft brings back what was typed
      location.reload();
      return;
    }
    const why = field(`rx.use.${box.value}.why`);
    box.dispatchEvent(new Event('reveal', { bubbles: true }));
    if (!box.checked) box.click();
    set(why, why.value || switchReason);
    setTimeout(() => moveTo(why));
  });

  form.addEventListener('checked', (/** @type {CustomEvent} */ { detail }) => {
    if (!detail) return; // the check failed, and says so
    for (const row of rows) {
      for (const flag of all('[data-flag]', row)) flag.hidden = !detail[flag.dataset.flag]?.split(' ').includes(row.dataset.use);
    }
  });
})();
