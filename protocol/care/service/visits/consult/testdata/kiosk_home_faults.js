// Lists what is wrong with the layout of the kiosk's home page.
(() => {
  const faults = [];
  const box = (el) => el.getBoundingClientRect();
  const mm = parseFloat(getComputedStyle(document.documentElement).getPropertyValue('--mm'));
  const tiles = [...document.querySelectorAll('.first .tile')];
  if (tiles.length !== 9) faults.push(`${tiles.length} tiles`);

  const width = Math.max(...tiles.map((e) => box(e).right)) - Math.min(...tiles.map((e) => box(e).left));
  const besideToDos = [...document.querySelectorAll('.waiting')].some((e) => box(e).right < box(tiles[0]).left);
  if (width < (besideToDos ? 0.5 : 0.85) * innerWidth) faults.push(`the tiles use ${Math.round(width)} of ${innerWidth} px`);

  /** The boxes of a text's words, one for each line that a word is on. */
  function* words(el) {
    const segmenter = new Intl.Segmenter(document.documentElement.lang, { granularity: 'word' });
    const texts = document.createTreeWalker(el, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const text = texts.currentNode;
      if (!text.parentElement.checkVisibility() || text.parentElement.closest('.spoken')) continue;
      for (const { segment, index, isWordLike } of segmenter.segment(text.data)) {
        const range = document.createRange();
        range.setStart(text, index);
        range.setEnd(text, index + segment.length);
        if (isWordLike) yield { word: segment, lines: [...range.getClientRects()] };
      }
    }
  }

  for (const card of document.querySelectorAll('.home :is(.tile, .todo, .button)')) {
    const name = card.innerText.split('\n')[0], outer = box(card);
    const icon = card.querySelector('.tile-icon');
    const parts = icon?.checkVisibility() ? [box(icon)] : [];
    for (const { word, lines } of words(card)) {
      if (lines.length > 1 && card.matches('.tile')) faults.push(`${name}: ${word} is broken`);
      parts.push(...lines);
    }
    const left = Math.min(...parts.map((r) => r.left)) - outer.left;
    const right = outer.right - Math.max(...parts.map((r) => r.right));
    const top = Math.min(...parts.map((r) => r.top)) - outer.top;
    const bottom = outer.bottom - Math.max(...parts.map((r) => r.bottom));
    if (Math.min(left, right) < 2 * mm) faults.push(`${name} touches its side`);
    if (Math.min(top, bottom) < -2) faults.push(`${name} overflows`); // a line's box is a little taller than its letters
    if (!card.matches('.tile')) continue;
    if (right > 0.3 * outer.width && left < 0.05 * outer.width) faults.push(`${name} is at the edge of an empty box`);
    if (top + bottom > 0.6 * outer.height) faults.push(`${name} fills too little of its height`);
  }
  return faults;
})()
