// @ts-check
// The expression behind Empty, which defines the measure.
(/** @param {number} spacing CSS pixels */ (spacing) => {
  const main = /** @type {HTMLElement} */ (document.querySelector('main'));
  const top = Math.max(main.getBoundingClientRect().top, 0);
  const bottom = Math.min(main.getBoundingClientRect().bottom, document.querySelector('.dock')?.getBoundingClientRect().top ?? innerHeight);

  const visible = (/** @type {Element} */ el) => el.checkVisibility() && !el.closest('.spoken, .stepped .question');

  /** @typedef {{top: number, bottom: number}} Span */
  /** @param {Element} root @returns {Span[]} the lines of text and the pictures in it */
  function ink(root) {
    const boxes = [...root.querySelectorAll('svg, img, canvas, video')].filter(visible).map((el) => el.getBoundingClientRect());
    for (const walk = document.createTreeWalker(root, NodeFilter.SHOW_TEXT); walk.nextNode();) {
      const text = walk.currentNode, range = new Range();
      if (!text.textContent?.trim() || !visible(/** @type {Element} */ (text.parentElement))) continue;
      range.selectNodeContents(text);
      boxes.push(...range.getClientRects());
    }
    return boxes;
  }

  /** @param {Element} control @returns {Span} as much of it as its content accounts for */
  function credited(control) {
    const box = control.getBoundingClientRect(), inside = ink(control);
    const content = control.matches('input, textarea, select') ? 2 * parseFloat(getComputedStyle(control).fontSize)
      : Math.max(...inside.map((s) => s.bottom)) - Math.min(...inside.map((s) => s.top));
    const padding = Math.max(box.height - 2 * Math.max(content, 0), 0) / 2;
    return { top: box.top + padding, bottom: box.bottom - padding };
  }

  const controls = [...main.querySelectorAll('a, button, label:has(input), input, textarea, select')].filter(visible);
  let empty = 0, reached = top;
  for (const span of [...ink(main), ...controls.map(credited), { top: bottom, bottom }].sort((a, b) => a.top - b.top)) {
    const gap = Math.min(span.top, bottom) - reached;
    if (gap > spacing) empty += gap;
    reached = Math.max(reached, span.bottom);
  }
  return empty / (bottom - top);
})
