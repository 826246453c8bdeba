// @ts-check
// The delivery form's medicine search. It takes the place of the drop-down list, which still holds the choice.
(() => {
  'use strict';

  const medicine = /** @type {any} */ (document.getElementById('f-medicine'));
  const { form } = medicine, field = medicine.closest('.field');
  const { placeholder } = document.currentScript?.dataset ?? {};
  const search = Object.assign(document.createElement('input'), {
    id: 'f-find', type: 'text', autocomplete: 'off', ariaRequired: 'true', placeholder,
  });
  if (medicine.hasAttribute('aria-invalid')) search.setAttribute('aria-invalid', 'true');
  field.classList.add('visit');
  field.querySelector('label').htmlFor = search.id;
  medicine.before(search);
  medicine.hidden = true;

  const showChoice = () => {
    if (medicine.value) search.value = medicine.selectedOptions[0].text;
  };
  const choose = (/** @type {Record<string, string>} */ values) => {
    medicine.value = values.id;
    showChoice();
    form.elements.batch.focus();
  };
  new (/** @type {any} */ (window).Combobox)(search, '/prescription/options', choose).filter = { stock: 'true' };
  search.addEventListener('keydown', (event) => {
    if (event.key === 'Enter') event.preventDefault(); // it would book the delivery
  });
  search.addEventListener('input', () => (medicine.value = '')); // never book a medicine that the box does not show
  form.addEventListener('input', showChoice); // a scan chooses too
  showChoice();

  // After a receipt, go on with the delivery note's next line.
  if (field.matches('.wrong') || document.getElementById('booked') && !document.querySelector('.wrong')) search.focus();
})();
