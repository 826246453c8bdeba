// @ts-check
// Continues a payment that the resident began in this tab: it opens the remainder after insurance, and on a phone the
// provider's page. Neither moves money, since the payer confirms at the provider. Each happens once, so Back works.
(() => {
  'use strict';

  const live = /** @type {HTMLElement} */ (document.getElementById('live'));
  const steps = ['[data-remainder] button', 'a[data-provider]'];
  const order = live.dataset.order ?? '';

  live.addEventListener('submit', ({ target }) => {
    if (!(target instanceof HTMLFormElement) || !target.action.endsWith('/payment.start')) return;
    const insurance = new FormData(target).get('method') === 'insurance';
    for (const step of insurance ? steps : steps.slice(1)) sessionStorage.setItem(step, order);
  });

  function goOn() {
    for (const step of steps) {
      const control = live.querySelector(step);
      if (!(control instanceof HTMLElement) || sessionStorage.getItem(step) !== order) continue;
      sessionStorage.removeItem(step);
      control.click();
    }
  }

  // A navigation during loading would take this page out of the history.
  addEventListener('load', () => setTimeout(() => {
    new MutationObserver(goOn).observe(live, { childList: true, subtree: true });
    goOn();
  }));
})();
