// @ts-check
// The delivery form's medicine search. It sets the drop-down list, which scans also set and which works without it.
(() => {
  'use strict';

  const search = /** @type {any} */ (document.getElementById('f-find'));
  const { medicine, batch } = search.form.elements;
  const choose = (/** @type {Record<string, string>} */ values) => {
    [medicine.value, search.value] = [values.id, ''];
    batch.focus();
  };
  new (/** @type {any} */ (window).Combobox)(search, '/prescription/options', choose).filter = { stock: 'true' };
  search.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'Enter') event.preventDefault(); // it would book the delivery
  });
  search.closest('.field').hidden = false;

  // After a receipt, go on with the delivery note's next line.
  if (document.getElementById('booked') && !document.querySelector('.wrong')) {
    search.scrollIntoView({ block: 'end' });
    search.focus();
  }
})();
