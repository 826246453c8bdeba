// @ts-check
// The queue layout. app.js presses the button that has a key; this keeps a press that was meant for one item from
// reaching the next. The server makes the checks that matter: signature, serious alerts and alarms.
(() => {
  'use strict';

  const actingKeys = ['F2', 'F4', 'Enter'];
  // The second half of a double press comes within the usual double-click time, even if the next page loads at once.
  const quietMs = 700;

  // An acting key counts after a pause, or once the user has typed or clicked on this page.
  let quietSince = performance.now();
  let deliberate = false;
  window.addEventListener('pageshow', () => {
    if (!deliberate) quietSince = performance.now();
  });
  window.addEventListener('pointerdown', () => { deliberate = true; }, true);

  window.addEventListener('keydown', (event) => {
    if (!actingKeys.includes(event.key)) {
      deliberate = deliberate || !event.repeat;
      return;
    }
    if (event.key === 'Enter' && event.target instanceof HTMLTextAreaElement) return;
    const early = !deliberate && performance.now() - quietSince < quietMs;
    if (!event.repeat && !early) return;
    event.preventDefault();
    quietSince = performance.now();
  }, true);

  // The second click of a double click would land on the next item's button, which stands in the same place.
  window.addEventListener('click', (event) => {
    const onButton = event.target instanceof Element && event.target.closest('.queue-item .button');
    if (onButton && event.detail > 1) event.preventDefault();
  }, true);

  /** @param {ParentNode | null} within */
  const focusField = (within) => {
    const field = within?.querySelector('input:not([type=hidden]), textarea');
    if (field instanceof HTMLElement) field.focus({ preventScroll: true });
  };

  document.addEventListener('toggle', (event) => {
    const fold = event.target;
    if (!(fold instanceof HTMLDetailsElement) || !fold.matches('.queue-fold')) return;
    focusField(fold.open ? fold : document.querySelector('.queue-finish'));
  }, true);

  // What the user reads is never replaced. A newer revision is announced, and hides the finishing button.
  const changeNotice = () => /** @type {HTMLElement | null} */ (document.querySelector('#live [data-revision]'));
  /** @type {string | undefined} */
  let shownRevision;
  document.addEventListener('DOMContentLoaded', () => { shownRevision = changeNotice()?.dataset.revision; });
  document.addEventListener('live:after-swap', () => {
    const notice = changeNotice();
    if (!notice) return;
    notice.hidden = notice.dataset.revision === shownRevision;
    notice.classList.toggle('queue-finished', !notice.hidden);
  });

  // The browser moves the focus to a fragment's target until the page has loaded.
  window.addEventListener('pageshow', () => {
    const list = document.getElementById('queue-list');
    const current = list?.querySelector('[aria-current]');
    if (list && current instanceof HTMLElement) list.scrollTop = current.offsetTop - list.clientHeight / 2;
    const busy = document.activeElement?.matches('input, textarea, select');
    if (!busy && !document.querySelector('.errors, .queue-fold[open]')) focusField(document.querySelector('.queue-finish'));
  });
})();
