// @ts-check
// The staff menu's keys.
(() => {
  'use strict';

  // Browsers differ in the modifier of an access key, and some switch tabs on Alt and a digit.
  document.addEventListener('keydown', (e) => {
    const digit = /^Digit(\d)$/.exec(e.code)?.[1];
    if (!digit || !e.altKey || e.ctrlKey || e.metaKey || e.shiftKey || e.repeat) return;
    const entry = /** @type {HTMLElement | null} */ (document.querySelector(`.side [accesskey="${digit}"]`));
    if (!entry || document.querySelector('.idle:not([hidden])')) return;
    e.preventDefault();
    entry.focus();
    entry.click();
  });

  // The current entry may lie far down under 更多.
  const side = document.querySelector('.side');
  const current = side?.querySelector('.menu-more [aria-current]');
  if (side && current) side.scrollTop = current.getBoundingClientRect().bottom - side.clientHeight * 0.8;
})();
