// @ts-check
// Rewrites the page's style sheets for a browser without :has(): Chromium 86 to 104, and iOS 14.5 to 15.3. Each :is(),
// :where(), :has() and :not() becomes a test for an attribute, which this script keeps on the elements that match.
(() => {
  'use strict';

  // Specificity as one number. An attribute counts as a class, even if it replaces less. Every selector is therefore
  // padded to its own specificity plus the headroom, which keeps the order of the cascade.
  const idWeight = 10000, classWeight = 100, headroom = 6 * classWeight;
  const innermost = /:(is|where|has|not)\(((?:[^()]|:(?:lang|nth-[a-z-]+)\([^()]*\))*)\)/;
  const placeholder = /%(\d+)%/g;
  const simpleSelector = /^([.#:]?[\w-]+|\[[^\]]*\])$/; // all that Chromium 86 takes in :not()

  /** @type {{source: string, selector: string, weight: number}[]} the pseudo-classes, by their placeholder's number */
  const pseudos = [];
  /** @type {{attribute: string, find: () => Element[]}[]} inner ones come before outer ones */
  const marks = [];

  /** @type {(selector: string) => Element[]} */
  const all = (selector) => [...document.querySelectorAll(selector)];
  /** @type {(selector: string) => string} */
  const expand = (selector) => selector.replace(placeholder, (_, n) => pseudos[n].selector);

  /** @param {string} selector without lists, but possibly with placeholders */
  function specificity(selector) {
    let sum = 0;
    for (const [part] of selector.replaceAll(':not(', ' ').matchAll(/%\d+%|\[[^\]]*\]|(::|[#.:])?[\w-]+(\([^()]*\))?/g)) {
      if (part[0] === '%') sum += pseudos[parseInt(part.slice(1))].weight;
      else if (part[0] === '#') sum += idWeight;
      else sum += /^([.[]|:[^:])/.test(part) ? classWeight : 1;
    }
    return sum;
  }

  /** @type {(element: Element, combinator: string) => Element[]} the elements from which a combinator leads to it */
  function origins(element, combinator) {
    const origin = '+~'.includes(combinator) ? element.previousElementSibling : element.parentElement;
    if (!origin) return [];
    return '>+'.includes(combinator) ? [origin] : [origin, ...origins(origin, combinator)];
  }

  /** Finds the elements that :has(relative) matches, from right to left. @param {string} relative */
  function anchors(relative) {
    /** @type {Element[] | undefined} */
    let found;
    const steps = [...relative.matchAll(/([>+~]?)\s*((?:\[[^\]]*\]|\([^()]*\)|[^\s>+~])+)/g)];
    for (const [, combinator, compound] of steps.reverse()) {
      const matching = found?.filter((element) => element.matches(expand(compound))) ?? all(expand(compound));
      found = [...new Set(matching.flatMap((element) => origins(element, combinator || ' ')))];
    }
    return found ?? [];
  }

  /** @type {(source: string, name: string, list: string) => string} a pseudo-class's placeholder */
  function register(source, name, list) {
    const known = pseudos.findIndex((pseudo) => pseudo.source === source);
    if (known >= 0) return `%${known}%`;
    const attribute = `data-css-${marks.length}`, choices = list.split(',');
    let selector = source;
    if (name !== 'not' || !simpleSelector.test(list)) {
      selector = name === 'not' ? `:not([${attribute}])` : `[${attribute}]`;
      const find = name === 'has' ? () => choices.flatMap(anchors) : () => all(expand(list));
      marks.push({ attribute, find });
    }
    pseudos.push({ source, selector, weight: name === 'where' ? 0 : Math.max(...choices.map(specificity)) });
    return `%${pseudos.length - 1}%`;
  }

  /** @param {string} list */
  function lowerSelectors(list) {
    if (/^\s*(@|from\b|to\b|\d)/.test(list)) return list; // @page and keyframes
    while (innermost.test(list)) list = list.replace(innermost, register);
    return list.split(',').map((selector) => {
      const lowered = expand(selector.trim()), lacking = specificity(selector) + headroom - specificity(lowered);
      const padding = ':not(#_)'.repeat(lacking / idWeight) + ':not(._)'.repeat(lacking % idWeight / classWeight) +
        ':not(_)'.repeat(lacking % classWeight);
      return lowered.replace(/(?=::)|$/, padding);
    }).join();
  }

  /** Spells out the shorthands of Chromium 87, for left-to-right text.
   * @type {(declaration: string, property: string, axis: string | undefined, value: string) => string} */
  function lowerShorthand(declaration, property, axis, value) {
    if (!axis && property !== 'inset') return declaration;
    const sides = !axis ? ['top', 'right', 'bottom', 'left'] : axis === 'block' ? ['top', 'bottom'] : ['left', 'right'];
    const [lengths, important = ''] = value.trim().split(/(?=!)/);
    const values = property === 'border' ? [lengths] : lengths.match(/(\(([^()]|\(([^()]|\([^()]*\))*\))*\)|\S)+/g) ?? [];
    const prefix = property === 'inset' ? '' : `${property}-`;
    return sides.map((side, i) => `${prefix}${side}:${values[i] ?? values[i - 2] ?? values[0]}${important}`).join(';');
  }

  /** @param {string} css */
  function lower(css) {
    if (!CSS.supports('selector(:focus-visible)')) css = css.replaceAll(':focus-visible', ':focus');
    return css.replace(/\/\*.*?\*\//gs, '')
      .replace(/@container (?=\(max-width)/g, '@media screen and ') // no container is wider than the window
      .replace(/(\d)dvh/g, '$1vh')
      .replace(/(justify-content|align-self): ?(start|end)/g, '$1:flex-$2')
      .replace(/([{;\s])(appearance|user-select):/g, '$1-webkit-$2:')
      .replace(/overflow-wrap: ?anywhere/g, 'word-break:break-word')
      .replace(/([\w-]+?)(?:-(block|inline))?:([^;{}]+)(?=[;}])/g, lowerShorthand)
      .replace(/([^{}]+)(\{[^{}]*\})/g, (_, selectors, block) => lowerSelectors(selectors) + block);
  }

  const seen = new WeakSet();
  let restyled = false;

  /** The rules are replaced through the CSSOM, because the content security policy forbids inline styles.
   * @param {CSSStyleSheet} sheet */
  async function rewrite(sheet) {
    if (!sheet.href || seen.has(sheet)) return;
    seen.add(sheet);
    const answer = await fetch(sheet.href, { cache: 'force-cache' });
    if (!answer.ok) return;
    sheet.insertRule(`@media all{${lower(await answer.text())}}`, sheet.cssRules.length);
    while (sheet.cssRules.length > 1) sheet.deleteRule(0);
    restyled = true;
    schedule();
  }

  let frame = 0;
  const observer = new MutationObserver(schedule);
  function schedule() { frame ||= requestAnimationFrame(update); }

  function update() {
    frame = 0;
    for (const sheet of document.styleSheets) rewrite(sheet);
    for (const { attribute, find } of marks) {
      const matching = new Set(find());
      for (const element of all(`[${attribute}]`)) {
        if (!matching.delete(element)) element.removeAttribute(attribute);
      }
      for (const element of matching) element.setAttribute(attribute, '');
    }
    observer.takeRecords(); // the marks themselves
    if (restyled) dispatchEvent(new Event('resize')); // scripts that measured the page do so again
    restyled = false;
  }

  observer.observe(document, { subtree: true, childList: true, attributes: true });
  for (const type of ['load', 'input', 'change', 'reset', 'focusin', 'focusout', 'mouseover']) {
    document.addEventListener(type, schedule, true);
  }
  update();
})();
