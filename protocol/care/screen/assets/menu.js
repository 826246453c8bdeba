// @ts-check
// The staff menu: its keys, and its search box, in which Enter opens the first match or else asks the server.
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

  const menu = document.querySelector('.side .menu');
  const box = /** @type {HTMLInputElement | null} */ (document.querySelector('.menu-find [name=entry]'));
  const none = /** @type {HTMLElement | null} */ (document.querySelector('.menu-none'));
  if (!menu || !box || !none) return;

  const groups = [...menu.querySelectorAll('details')];
  /** @type {boolean[] | null} Which groups were open before the search. */
  let wasOpen = null;

  /** @param {Element | null | undefined} entry a link or a summary */
  const nameOf = (entry) => entry?.querySelector('span')?.textContent?.toLowerCase() ?? '';
  const matches = () => [.../** @type {NodeListOf<HTMLElement>} */ (menu.querySelectorAll('li:not([hidden]) a'))];

  const filter = () => {
    const typed = box.value.trim().toLowerCase();
    if (typed) wasOpen ??= groups.map((group) => group.open);
    for (const item of menu.querySelectorAll('li')) {
      const heading = item.closest('details')?.querySelector('summary');
      const detail = item.querySelector('.hint')?.textContent?.toLowerCase() ?? '';
      item.hidden = ![nameOf(item), nameOf(heading), detail].some((text) => text.includes(typed));
    }
    groups.forEach((group, i) => { group.open = !!typed || (wasOpen?.[i] ?? group.open); });
    if (!typed) wasOpen = null;
    menu.classList.toggle('finding', !!typed);
    none.textContent = matches().length ? '' : none.dataset.text ?? '';
  };

  // An input method's unfinished pinyin would match nothing.
  box.addEventListener('input', (e) => { if (!(/** @type {InputEvent} */ (e).isComposing)) filter(); });
  box.addEventListener('compositionend', filter);

  box.form?.addEventListener('submit', (e) => {
    const [first] = matches();
    if (!first || !box.value.trim()) return;
    e.preventDefault();
    e.stopPropagation(); // the page's own listeners would lock a form that is not sent
    first.click();
  });

  menu.addEventListener('keydown', (event) => {
    const e = /** @type {KeyboardEvent} */ (event);
    if (e.isComposing || !box.value.trim()) return;
    const stops = [box, ...matches()];
    if (e.key === 'ArrowDown' || e.key === 'ArrowUp') {
      stops[stops.indexOf(/** @type {HTMLElement} */ (e.target)) + (e.key === 'ArrowDown' ? 1 : -1)]?.focus();
    } else if (e.key === 'Escape') {
      box.value = '';
      filter();
      box.focus();
    } else {
      return;
    }
    e.preventDefault();
  });
})();
