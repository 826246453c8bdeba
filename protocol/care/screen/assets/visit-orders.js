// @ts-check
// The visit page's order area: its tabs, order sets, treatments, the fees that routes bring, and the total.
(() => {
  'use strict';

  const { form, words, all, enable, span, yuan, lines, formula } = /** @type {any} */ (window).Visit;
  const pauseMs = 150;
  /** @type {{rows: any[], bags: any[], renewals: any[]}} */
  const { rows, bags, renewals } = lines;
  const bagRows = bags.flatMap((bag) => bag.rows);
  const singles = [...rows.map((row) => row.price), ...renewals];
  const prices = [...singles, ...bagRows.map((row) => row.price)];
  /** @type {HTMLElement[]} */
  const [area] = all('.visit-order');
  /** @type {HTMLElement[]} */
  const panels = all('[data-panel]');
  /** @type {HTMLElement[]} */
  const treatments = all('.visit-treatment');
  /** @type {HTMLElement[]} */
  const setLines = all('[data-line]');

  /** @type {Record<string, () => number>} the lines of each panel */
  const counts = {
    'order-medicines': () => singles.filter((price) => price.ordered()).length,
    'order-bags': () => bagRows.filter((row) => !row.blank()).length,
    'order-herbs': formula.count,
    'order-treatments': () => treatments.filter((row) => all('select', row)[0].value).length,
  };

  /** @param {HTMLElement} panel */
  function openTab(panel) {
    panels.forEach((other, i) => {
      other.hidden = other !== panel;
      Object.assign(tabs[i], { ariaSelected: String(other === panel), tabIndex: other === panel ? 0 : -1 });
    });
  }

  const tabs = panels.map((panel, i) => {
    const tab = Object.assign(document.createElement('button'), { type: 'button', role: 'tab', id: `${panel.id}-tab` });
    tab.append(all('h2', panel)[0].textContent, span('count', ''));
    tab.setAttribute('aria-controls', panel.id);
    tab.toggleAttribute('data-wrong', !!panel.querySelector('.error'));
    tab.addEventListener('click', (event) => {
      openTab(panel);
      if (event.detail) all('[role=combobox], select', panel).find((/** @type {any} */ f) => !f.value)?.focus();
    });
    tab.addEventListener('keydown', (event) => {
      const step = ['ArrowLeft', '', 'ArrowRight'].indexOf(event.key) - 1;
      if (Math.abs(step) !== 1) return;
      const next = (i + step + panels.length) % panels.length;
      openTab(panels[next]);
      tabs[next].focus();
    });
    panel.role = 'tabpanel';
    panel.setAttribute('aria-labelledby', tab.id);
    panel.addEventListener('reveal', () => openTab(panel));
    return tab;
  });

  /** @param {string} code */
  const listed = (code) => all('#order-treatments data').find((/** @type {any} */ item) => item.value === code)?.dataset;

  /** Shows each treatment's amount, and returns their sum in fen. */
  function priceTreatments() {
    let sum = 0;
    for (const row of treatments) {
      const item = listed(all('select', row)[0].value);
      const count = parseInt(all('input', row)[0].value.normalize('NFKC'), 10) || 1;
      const fen = Number(item?.fen ?? 0) * count;
      all('.visit-price', row)[0].textContent = item ? `${yuan(Number(item.fen))} × ${count} ${item.unit} = ${yuan(fen)}` : '';
      sum += fen;
    }
    return sum;
  }

  /** Counts the course's route fees by code, as the checkout does: a bag is one dose, and all drips share a puncture. */
  function routeFees() {
    /** @type {Map<string, {code: string, count: number}>} */
    const shared = new Map();
    prices.forEach((price, i) => {
      const group = bags.findIndex((bag) => bag.rows.some((/** @type {any} */ row) => row.price === price));
      for (const fee of price.ordered() && price.quote?.fees || []) {
        const own = group < 0 || fee.occasion === 'skin-test' ? `line ${i}` : `bag ${group}`;
        const key = `${fee.code} ${fee.occasion === 'drip' ? 'drip' : `${fee.occasion} ${own}`}`;
        if (fee.count > (shared.get(key)?.count ?? 0)) shared.set(key, fee);
      }
    });
    /** @type {Map<string, number>} */
    const byCode = new Map();
    for (const { code, count } of shared.values()) byCode.set(code, (byCode.get(code) ?? 0) + count);
    return byCode;
  }

  /** Shows the fees that the order brings, and returns the sum of those that are not waived. */
  function priceFees() {
    const due = routeFees();
    let sum = 0;
    for (const box of all('.visit-fees input')) {
      const count = due.get(box.value) ?? 0;
      const fen = count * Number(listed(box.value).fen);
      box.parentElement.hidden = !count;
      all('[data-amount]', box.parentElement)[0].textContent = `× ${count} = ${yuan(fen)}`;
      sum += box.checked ? 0 : fen;
    }
    for (const list of all('.visit-fees')) list.hidden = !due.size;
    return sum;
  }

  function showCounts() {
    panels.forEach((panel, i) => {
      const count = counts[panel.id]();
      Object.assign(tabs[i].lastChild ?? {}, { textContent: count || '', hidden: !count });
    });
  }

  async function showTotal() {
    await Promise.all([formula, ...prices].map((part) => part.refresh()));
    const ordered = prices.filter((price) => price.ordered());
    const quotes = [...ordered.map((price) => price.quote), ...(formula.ordered() ? [formula.quote()] : [])];
    const medicines = quotes.reduce((sum, quote) => sum + (quote?.fen ?? 0), 0);
    const others = priceTreatments() + priceFees();
    all('[data-medicines]', form)[0].textContent = yuan(medicines);
    all('[data-treatments]', form)[0].textContent = yuan(others);
    all('[data-treatments]', form)[0].parentElement.hidden = !others;
    all('[data-total]', form)[0].textContent = yuan(medicines + others + Math.round(Number(form.dataset.fee ?? 0) * 100));
    const unpriced = quotes.some((quote) => !quote?.packs) ? words.unpriced : '';
    const warning = ordered.length > rows.length ? words.full : unpriced;
    Object.assign(all('[data-warning]', form)[0], { textContent: warning, hidden: !warning });
    showCounts();
  }

  /** @param {HTMLElement} line */
  const valuesOf = (line) => Object.fromEntries(new URLSearchParams(line.dataset.line));

  let timer = 0;
  function changed() {
    lines.arrange();
    const next = treatments.find((row) => !all('select', row)[0].value);
    for (const row of treatments) row.hidden = row !== next && !all('select', row)[0].value && !row.matches(':focus-within');
    const named = [...rows, ...bagRows].map((row) => row.field('medicine').value).filter(Boolean);
    for (const button of setLines) {
      const { medicine, herbs } = valuesOf(button);
      const closed = herbs ? formula.ordered() : !medicine || named.length >= rows.length || named.includes(medicine);
      button.ariaDisabled = String(closed);
    }
    showCounts();
    timer ||= window.setTimeout(() => { timer = 0; showTotal(); }, pauseMs);
  }

  /** A set only offers its lines. Each is taken over by a press of its own (R-20). @param {HTMLElement} button */
  function orderSet(button) {
    const panel = /** @type {HTMLElement} */ (document.getElementById(button.getAttribute('aria-controls') ?? ''));
    enable(button, () => {
      button.ariaExpanded = String(panel.hidden);
      panel.hidden = !panel.hidden;
      all('[data-line]:enabled', panel)[0]?.focus();
    });
    for (const line of all('[data-line]', panel)) {
      line.addEventListener('click', () => {
        if (line.ariaDisabled === 'true') return;
        const values = valuesOf(line);
        const row = values.herbs ? formula.take(values) : lines.takeLine(values, panel.id);
        const [left] = all('[data-line][aria-disabled=false]:enabled', panel);
        if (!left) [panel.hidden, button.ariaExpanded] = [true, 'false'];
        row?.focusDose();
        if (row?.field('dose').value) left?.focus();
      });
    }
  }

  const [tabList] = all('[role=tablist]', area);
  tabList.append(...tabs);
  tabList.hidden = false;
  area.toggleAttribute('data-tabs');
  openTab(panels.find((p) => p.querySelector('.error')) ?? panels.find((p) => counts[p.id]()) ?? panels[0]);
  // A link in the list of errors opens the tab of its field, before anything else follows it.
  document.addEventListener('click', ({ target }) => {
    const id = target instanceof Element && target.closest('a[href^="#"]')?.getAttribute('href')?.slice(1);
    if (id) document.getElementById(id)?.dispatchEvent(new Event('reveal', { bubbles: true }));
  }, true);

  all('[data-set]').forEach(orderSet);
  all('[data-totals]', form)[0].hidden = false;
  form.addEventListener('input', changed);
  changed();
  priceFees();
  showTotal();
})();
