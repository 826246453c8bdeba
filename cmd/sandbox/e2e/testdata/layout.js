// @ts-check
// An expression that lists short fields whose text is clipped, and controls that overlap.
(() => {
  const slackPx = 2; // rounding, and borders that neighbours share
  const arrowPx = 16; // of a select
  const maxShortOption = 8; // characters; a long name may be cut, since the open list shows it

  /** @type {(selector: string) => any[]} */
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((/** @type {any} */ e) =>
    e.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !e.closest('.spoken, .skip') &&
    e.offsetWidth > slackPx && e.offsetHeight > slackPx);
  /** @type {(e: any) => string} */
  const name = (e) => `${e.localName} ${e.name || e.textContent.trim().replace(/\s+/g, ' ').slice(0, 20)}`;

  /** What a field must show whole: its value or, while it is empty, a usual one. @type {(field: any) => string} */
  function textOf(field) {
    if (field.localName === 'select') {
      const text = field.selectedOptions[0]?.text ?? '';
      const isArrowOnly = parseFloat(getComputedStyle(field).textIndent) > 0; // beside a box that shows the choice
      return isArrowOnly || text.length > maxShortOption ? '' : text;
    }
    if (field.value) return field.value;
    if (field.dataset.format === 'date') return '2030-12-28';
    return field.inputMode === 'decimal' ? '888'.slice(0, field.size) : '';
  }

  const pen = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));
  const faults = [];
  for (const field of shown('input:is([inputmode=decimal], [inputmode=numeric], [data-format]), select:not([size], [multiple])')) {
    const style = getComputedStyle(field), text = textOf(field);
    pen.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
    const arrow = field.localName === 'select' && style.appearance !== 'none' ? arrowPx : 0;
    const room = field.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight) - arrow;
    const needed = pen.measureText(text).width;
    if (text && needed > room + slackPx) {
      faults.push(`clipped: ${name(field)} has ${Math.round(room)} px for "${text}", which takes ${Math.round(needed)}`);
    }
  }

  /** Bars, pop-ups and scrolling boxes lie over other things by design. @type {(e: Element | null) => Element | null} */
  function layerOf(e) {
    if (!e) return null;
    const style = getComputedStyle(e);
    const scrolls = e.localName !== 'textarea' && /auto|scroll|hidden/.test(style.overflowY) && e.childElementCount > 0;
    return /sticky|fixed|absolute/.test(style.position) || scrolls ? e : layerOf(e.parentElement);
  }

  /** @type {(a: DOMRect, b: DOMRect) => boolean} */
  const intersect = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > slackPx &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > slackPx;
  const controls = shown('a[href], button, input, select, textarea, summary')
    .map((e) => ({ e, layer: layerOf(e), boxes: [...e.getClientRects()] }));
  controls.forEach((a, i) => {
    for (const b of controls.slice(i + 1)) {
      if (a.layer !== b.layer || a.e.contains(b.e)) continue;
      if (a.boxes.some((p) => b.boxes.some((q) => intersect(p, q)))) faults.push(`overlap: ${name(a.e)} and ${name(b.e)}`);
    }
  });
  return faults;
})()
