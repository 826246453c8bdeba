// @ts-check
// Enlarges a kiosk page's pictures, targets and spacing to fill the panel. It sets --fill on <main>, from 0 to 1, to the
// largest value at which nothing scrolls or overflows; steps.css derives the sizes. Without script --fill stays 0.
// A page that is still too large gets the class cramped, for layouts that give up pictures and margins.
(() => {
  'use strict';

  const levels = 8;
  const root = document.documentElement;
  const main = /** @type {HTMLElement} */ (document.querySelector('main'));
  const dock = /** @type {HTMLElement} */ (document.querySelector('.dock'));
  let level = levels;

  function fits() {
    const tooWide = (/** @type {Element} */ el) => el.scrollWidth > el.clientWidth + 1;
    const tooTall = (/** @type {Element} */ el) => el.scrollHeight > el.clientHeight + 1;
    const boxes = [root, main, ...main.querySelectorAll('li, dt, dd, .tile-label, .first .tile-note, .button, .prompt button')];
    return !tooTall(root) && !tooTall(main) && !boxes.some(tooWide);
  }

  // A page that changes while it is read only ever shrinks, so that its targets move as seldom as possible.
  function shrink() {
    root.style.setProperty('--dock', `${dock.offsetHeight}px`);
    if (root.classList.contains('typing')) return; // the keyboard has its own layout
    main.classList.add('fitting'); // a word that would be broken overflows instead
    for (; ; level--) {
      main.style.setProperty('--fill', String(level / levels));
      if (level === 0 || fits()) break;
    }
    if (level === 0 && !fits()) main.classList.add('cramped');
    main.classList.remove('fitting');
  }

  function refit() {
    level = levels;
    main.classList.remove('cramped');
    shrink();
  }

  refit();
  addEventListener('resize', refit);
  document.addEventListener('step-shown', refit);
  const sizes = new ResizeObserver(() => requestAnimationFrame(shrink));
  for (const el of [main, dock]) sizes.observe(el);
})();
