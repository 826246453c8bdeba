// @ts-check
// Repaints live regions. Elements are reused and only what differs is touched, so that focus, scroll position, typed
// text and a playing recording stay. Other scripts can listen for live:before-swap and live:after-swap.
(() => {
  'use strict';

  const partial = /<hx-partial hx-target="#([^"]+)"[^>]*>([^]*?)<\/hx-partial>/g; // see Set.RenderLive

  /** Only an element of the same kind is reused. A form's id property can be one of its fields.
   * @type {(element: Element) => string} */
  const kindOf = (element) => [element.tagName, ...['id', 'name', 'src'].map((a) => element.getAttribute(a))].join();

  /** Tests for the old element that a new one stands for, the surest first. `previous` is the old element
   * that stays before it.
   * @type {((fresh: Element, previous?: Element) => (old: Element) => boolean)[]} */
  const likenesses = [
    (fresh) => (old) => old.isEqualNode(fresh),
    (fresh) => {
      const text = fresh.textContent; // forms differ in their keys at every repaint
      return (old) => old.textContent === text;
    },
    (fresh) => {
      const inner = [...fresh.querySelectorAll('[id]')].map((e) => document.getElementById(e.getAttribute('id') ?? ''));
      return (old) => inner.some((e) => old.contains(e));
    },
    // Only in order: what was typed into a row that left must not appear in a row that was appended.
    (_, previous) => (old) => !previous || Boolean(previous.compareDocumentPosition(old) & Node.DOCUMENT_POSITION_FOLLOWING),
  ];

  /** Maps new children to the old ones that stay, and removes the other old ones.
   * @param {ParentNode} parent @param {ParentNode} template */
  function pair(parent, template) {
    /** @type {Map<Node, Element>} */
    const pairs = new Map();
    const unused = [...parent.children].map((old) => ({ old, kind: kindOf(old) }));
    for (const likeness of likenesses) {
      /** @type {Element | undefined} */
      let previous;
      for (const fresh of template.children) {
        if (!pairs.has(fresh)) {
          const wanted = kindOf(fresh), like = likeness(fresh, previous);
          const at = unused.findIndex(({ old, kind }) => kind === wanted && like(old));
          if (at >= 0) pairs.set(fresh, unused.splice(at, 1)[0].old);
        }
        previous = pairs.get(fresh) ?? previous;
      }
    }
    unused.forEach(({ old }) => old.remove());
    return pairs;
  }

  /** @param {Element} parent @param {ParentNode} template */
  function morphChildren(parent, template) {
    const pairs = pair(parent, template);
    let next = parent.firstChild;
    const dropText = () => {
      while (next && !(next instanceof Element)) {
        const text = next;
        next = next.nextSibling;
        text.remove();
      }
    };
    for (const fresh of [...template.childNodes]) {
      const old = pairs.get(fresh);
      if (old) dropText(); // moving an element would take its focus
      const node = old ?? (fresh instanceof Text && next instanceof Text ? next : fresh);
      if (node === next) next = node.nextSibling;
      else parent.insertBefore(node, next);
      if (old) morph(old, /** @type {Element} */ (fresh));
      else if (node.nodeValue !== fresh.nodeValue) node.nodeValue = fresh.nodeValue;
    }
    dropText();
  }

  /** A field takes the host's value only if that changed, and never while it has the focus.
   * @param {Element} old @param {Element} fresh */
  function morph(old, fresh) {
    if (old.isEqualNode(fresh)) return;
    const field = old instanceof HTMLInputElement || old instanceof HTMLTextAreaElement ? old : null;
    const before = field?.defaultValue;
    for (const { name, value } of fresh.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
    for (const { name } of [...old.attributes]) if (!fresh.hasAttribute(name)) old.removeAttribute(name);
    morphChildren(old, fresh);
    if (field && field !== document.activeElement && field.defaultValue !== before) field.value = field.defaultValue;
  }

  /** @param {HTMLElement} region @param {string} html */
  function repaint(region, html) {
    const template = Object.assign(document.createElement('template'), { innerHTML: html });
    const scripts = [...template.content.querySelectorAll('script')];
    morphChildren(region, template.content);
    // A script that was parsed in a template never runs, but a copy does.
    for (const inert of scripts.filter((script) => region.contains(script))) {
      const script = document.createElement('script');
      for (const { name, value } of inert.attributes) script.setAttribute(name, value);
      inert.replaceWith(script);
    }
  }

  document.addEventListener('live:html', (event) => {
    const focused = document.activeElement;
    document.dispatchEvent(new Event('live:before-swap'));
    for (const [, id, html] of /** @type {CustomEvent<string>} */ (event).detail.matchAll(partial)) {
      const region = document.getElementById(id);
      if (region) repaint(region, html);
    }
    if (focused instanceof HTMLElement && focused !== document.activeElement) focused.focus({ preventScroll: true });
    document.dispatchEvent(new Event('live:after-swap'));
  });
})();
