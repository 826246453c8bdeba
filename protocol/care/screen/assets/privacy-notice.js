// @ts-check
// Shows the privacy notice about health data once a sitting. It counts as shown only when it was on the screen, so one
// in a skipped step does not. Without script or storage, every form keeps its notice.
(() => {
  'use strict';

  const key = 'xiangyi-privacy-notice';
  const sitting = document.currentScript?.dataset.sitting;
  if (!sitting) return;

  function hideIfShown() {
    document.documentElement.classList.toggle('notice-shown', sessionStorage.getItem(key) === sitting);
  }

  hideIfShown();
  document.addEventListener('step-shown', hideIfShown);
  const observer = new IntersectionObserver((entries) => {
    if (entries.some((entry) => entry.intersectionRatio >= 0.9)) sessionStorage.setItem(key, sitting);
  }, { threshold: 0.9, rootMargin: '0px 0px -10% 0px' }); // the dock or tab bar covers the bottom
  for (const notice of document.querySelectorAll('[data-notice=health]')) observer.observe(notice);
})();
