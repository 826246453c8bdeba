// @ts-check
// The diagnosis search of a note's correction. A result adds its code, and leaves the doctor's wording alone.
(() => {
  'use strict';

  const search = /** @type {HTMLInputElement} */ (document.getElementById('f-code-search'));
  const code = /** @type {HTMLInputElement} */ (document.getElementById('f-code'));
  search.closest('[hidden]')?.removeAttribute('hidden');

  new (/** @type {any} */ (window).Combobox)(search, '/visit/diagnoses', (/** @type {Record<string, string>} */ values) => {
    code.value = [...new Set([...code.value.split(/[,，\s]/), values.code])].filter(Boolean).join(',');
    search.value = '';
    code.form?.dispatchEvent(new Event('input'));
  });
  // Enter must not save the form while no result is chosen.
  search.addEventListener('keypress', (event) => event.key === 'Enter' && event.preventDefault());
  if ('focus' in search.dataset) search.focus();
})();
