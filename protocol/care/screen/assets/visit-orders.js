// @ts-check
// The visit page's order area: its tabs, order sets, treatments, the fees that routes bring, and the total.
(() => {
  'use strict';

  const { Combobox, Visit } = /** @type {any} */ (window);
  const { form, words, field, all, enable, span, lines, formula } = Visit;
  const pauseMs = 150;
  const firstBagGroup = 100; // above any group that a single row can have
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

  /** @param {Record<string, string>} values */
  const encode = (values) => new URLSearchParams(values).toString();

  /** The order as the server's quote takes it. */
  function typedOrder() {
    /** @param {any} price */
    const groupOf = (price) => {
      const bag = bags.findIndex((b) => b.rows.some((/** @type {any} */ row) => row.price === price));
      if (bag >= 0) return String(firstBagGroup + bag);
      return rows.find((row) => row.price === price)?.field('group')?.value ?? price.values().group ?? '';
    };
    const ordered = prices.filter((price) => price.ordered());
    const items = treatments.map((row) => encode({ code: all('select', row)[0].value, count: all('input', row)[0].value }));
    const measured = all('input[name^="vitals."]', form).some((/** @type {HTMLInputElement} */ input) => input.value.trim());
    const treated = treatments.some((row) => all('select', row)[0].value);
    const onlyAdopts = 'unattended' in form.dataset && !measured && !treated && !ordered.length && !formula.ordered();
    return {
      order: 'true',
      lines: ordered.map((price) => encode({ ...price.values(), group: groupOf(price) })).join('\n'),
      items: items.join('\n'),
      waived: all('.visit-fees input:checked').map((/** @type {HTMLInputElement} */ box) => box.value).join('\n'),
      visitFee: String('fee' in form.dataset && !onlyAdopts),
      glucose: String(!!field('vitals.sugar')?.value.trim()),
      herbs: field('rx.herbal.herbs').value,
      days: field('rx.herbal.doses').value,
    };
  }

  /** Shows the fees that the order brings. @param {Record<string, string>} due by code */
  function showFees(due) {
    for (const box of all('.visit-fees input')) {
      box.parentElement.hidden = !due[box.value];
      all('[data-amount]', box.parentElement)[0].textContent = due[box.value] ?? '';
    }
    for (const list of all('.visit-fees')) list.hidden = !Object.keys(due).length;
  }

  function showCounts() {
    panels.forEach((panel, i) => {
      const count = counts[panel.id]();
      Object.assign(tabs[i].lastChild ?? {}, { textContent: count || '', hidden: !count });
    });
  }

  let asked = '';
  /** @type {Promise<any>} */
  let answer = Promise.resolve(null);
  async function showTotal() {
    const order = typedOrder(), key = JSON.stringify(order);
    if (key !== asked) [asked, answer] = [key, Combobox.ask('/visit/quote', order)];
    const [quote] = await Promise.all([answer, ...[formula, ...prices].map((part) => part.refresh())]);
    if (key !== asked) return;
    if (!quote) asked = ''; // the next change asks again
    treatments.forEach((row, i) => { all('.visit-price', row)[0].textContent = quote?.items[i] ?? ''; });
    if (quote) showFees(quote.fees);
    for (const fee of all('[data-visit-fee]', form)) fee.hidden = order.visitFee !== 'true';
    all('[data-medicines]', form)[0].textContent = quote?.medicines || '—';
    all('[data-treatments]', form)[0].textContent = quote?.treatments ?? '';
    all('[data-treatments]', form)[0].parentElement.hidden = !quote?.treatments;
    all('[data-total]', form)[0].textContent = quote?.total || '—';
    const ordered = prices.filter((price) => price.ordered());
    const unpriced = quote?.unpriced ? words.unpriced : '';
    const incomplete = quote ? unpriced : words.unquoted;
    const warning = ordered.length > rows.length ? words.full : incomplete;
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

  /** A set only offers its lines. Each is taken over by a press of its own. @param {HTMLElement} button */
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
  const afterResults = all('[data-result]').length > 0; // medicines are the next step
  const linked = afterResults ? panels[0] : panels.find((p) => `#${p.id}` === location.hash);
  openTab(panels.find((p) => p.querySelector('.error')) ?? linked ?? panels.find((p) => counts[p.id]()) ?? panels[0]);
  // A link in the list of errors opens the tab of its field, before anything else follows it.
  document.addEventListener('click', ({ target }) => {
    const id = target instanceof Element && target.closest('a[href^="#"]')?.getAttribute('href')?.slice(1);
    if (id) document.getElementById(id)?.dispatchEvent(new Event('reveal', { bubbles: true }));
  }, true);

  all('[data-set]').forEach(orderSet);
  all('[data-totals]', form)[0].hidden = false;
  form.addEventListener('input', changed);
  form.addEventListener('checked', showTotal); // an allergy takes a skin test off the order
  changed();
  showFees({});
  showTotal();
})();
