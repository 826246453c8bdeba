// @ts-check
// The visit page's medicine rows and infusion bags, with their prices.
(() => {
  'use strict';

  const { Combobox, Visit } = /** @type {any} */ (window);
  const { form, words, child, field, all, set, moveTo, enable, span, yuan, unitName, priceCell, medicineOption } = Visit;
  const defaultDays = all('[data-advises]').length ? '' : '3'; // three days would make a course of a long-term medicine
  const intravenous = '404';
  const singleDose = 'st';
  /** As visit-alerts.js last heard. @param {string} label */
  const allergicTo = (label) => (form.dataset.allergic ?? '').split('|')
    .some((/** @type {string} */ name) => name && `${label} `.startsWith(`${name} `));

  /** @typedef {Record<string, string>} Values */

  /** What the server says a line costs. The saved prescription, not this, is what is charged. */
  class Price {
    /**
     * @param {HTMLElement} holder @param {() => boolean} ordered @param {() => Values} values
     * @param {(quote: any) => void} shown
     */
    constructor(holder, ordered, values, shown = () => {}) {
      this.ordered = ordered;
      /** @type {() => Values} */
      this.values = () => ({ ...values(), allergic: String(allergicTo(values().medicine)) });
      this.shown = shown;
      this.cell = all('.visit-price', holder)[0];
      this.asked = '';
      /** @type {any} */
      this.quote = null;
    }

    async refresh() {
      const values = this.values();
      const asked = JSON.stringify(values);
      if (asked === this.asked) return;
      this.asked = asked;
      const quote = values.medicine ? await Combobox.ask('/visit/quote', values) : null;
      if (asked !== this.asked) return;
      this.quote = quote;
      const price = quote?.packs ? yuan(quote.fen) : '—';
      const amount = `${price}${quote?.selfPaid ? ` ${words.own}` : ''}`;
      this.cell.replaceChildren(...(quote?.unit ? priceCell(quote, amount) : []));
      this.shown(quote);
    }
  }

  /** A single dose takes one day. @param {Row} row */
  function arrangeDays(row) {
    const days = row.field('days');
    days.readOnly = row.field('often').value === singleDose;
    if (days.readOnly && days.value !== '1') set(days, '1');
  }

  /** One medicine. Until it is named, only its search field shows. */
  class Row {
    /** @param {HTMLElement} line @param {Bag | null} bag @param {(row: Row, values: Values) => void} chosen */
    constructor(line, bag, chosen) {
      this.line = line;
      this.bag = bag;
      this.prefix = all('input', line)[0].name.replace(/medicine$/, '');
      this.skinTest = false;
      this.medicine = this.field('medicine').value; // as last chosen; the field may hold a search by now
      this.fluid = false;
      this.leastDays = ''; // the shortest default that begins a long-term use, for a medicine that has one
      const [unit, countUnit] = [span('unit', ''), span('unit', '')];
      this.field('dose').after(unit);
      this.field('quantity').after(countUnit);
      for (const name of ['dose', 'quantity']) this.field(name).inputMode = 'text'; // they take a unit
      /** @param {string} name */
      const namesUnit = (name) => /\p{L}/u.test(this.field(name).value);
      this.price = new Price(line, () => !this.blank(), () => this.values(), (quote) => {
        unit.textContent = namesUnit('dose') ? '' : quote?.unit ?? '';
        countUnit.textContent = namesUnit('quantity') ? '' : unitName(quote?.countUnit ?? '');
        this.skinTest = !!quote?.skinTest;
        if (quote?.unit) this.fluid = !!quote.fluid;
        if (this.skinTest && !bag) this.field('test').value ||= 'before';
        this.field('quantity').placeholder = quote?.count ?? '';
        const split = quote?.split?.split(' ').map(unitName).join(' ');
        const notes = [quote?.amounts, split, bag && this.skinTest && words.test];
        all('.visit-amounts', line)[0].textContent = notes.filter(Boolean).join(' · ');
        this.arrange();
      });
      enable(all('[data-remove]', line)[0], () => {
        if (bag) bag.drop(this);
        else this.fill({});
        (bag?.rows ?? rows).find((row) => row.blank())?.field('medicine').focus();
      });
      // A row has no way to say "drip", so a route that is typed so moves its medicine to a bag.
      line.addEventListener('change', (event) => {
        const free = event instanceof CustomEvent && event.detail === 'drip' && bags.find((b) => b.blank());
        if (!free) return;
        const values = { ...this.values(), route: 'drip' };
        this.fill({});
        free.use(values);
        free.add(free.rows[0], values).focusDose();
      });
      const choose = (/** @type {Values} */ values) => chosen(this, values);
      this.search = new Combobox(this.field('medicine'), '/prescription/options', choose, medicineOption);
      if (bag) this.search.filter = { bag: 'true' };
    }

    /** The row's own field, or else its bag's. @param {string} name @returns {HTMLInputElement} */
    field(name) { return field(this.prefix + name) ?? this.bag?.field(name); }

    blank() { return !this.field('medicine').value && !this.field('dose').value; }

    values() {
      const weight = child ? field('rx.weight').value || field('vitals.weight')?.value : '';
      const names = ['medicine', 'dose', 'often', 'days', 'quantity', 'route', 'heed'];
      const typed = Object.fromEntries(names.map((name) => [name, this.field(name).value]));
      if (typed.route === intravenous) typed.route = this.field('rate').value ? 'drip' : 'push';
      return { ...typed, weight: weight ?? '', skinTest: String(this.field('skinTest').checked) };
    }

    /** Nothing of the medicine before stays, and a child never gets an adult's dose. @param {Values} values */
    fill(values) {
      this.medicine = values.medicine ?? '';
      this.fluid = !!values.fluid;
      this.leastDays = values.leastDays ?? '';
      for (const input of all('input[name], select', this.line)) {
        const name = input.name.slice(this.prefix.length);
        set(input, child && (name === 'dose' || name === 'rate') ? '' : values[name] ?? '');
      }
    }

    focusDose() {
      this.line.dispatchEvent(new Event('reveal', { bubbles: true }));
      moveTo(this.field('dose'));
    }

    arrange() {
      arrangeDays(this);
      this.line.toggleAttribute('data-blank', this.blank() && !this.line.querySelector('.wrong'));
      for (const more of all('.visit-more>.field', this.line)) {
        const [input] = all('input, select', more);
        let needed = this.field('route').value === intravenous || !!input.value;
        if (input.name.endsWith('.test')) needed = this.skinTest;
        if (input.name.endsWith('.skinTest')) needed = input.checked || !!this.price.quote?.mayTest;
        more.hidden = !needed && !more.matches('.wrong');
      }
    }
  }

  /** Medicines that are given together, with one route, frequency, length and rate. */
  class Bag {
    /** @param {HTMLElement} holder @param {number} index */
    constructor(holder, index) {
      this.holder = holder;
      /** @type {(name: string) => HTMLInputElement} */
      this.field = (name) => field(`rx.bag${index + 1}.${name}`);
      this.source = ''; // the set and group whose lines it holds
      this.provisional = false; // the frequency is only the fluid's usual one
      /** @type {Row[]} */
      this.rows = all('fieldset.visit-line', holder).map((/** @type {HTMLElement} */ line) => (
        new Row(line, this, (row, values) => this.add(row, values).focusDose())
      ));
      this.field('often').addEventListener('change', () => { this.provisional = false; });
      this.field('route').addEventListener('change', () => set(this.field('rate'), ''));
    }

    blank() { return this.rows.every((row) => row.blank()); }

    /** @param {Row} row @param {Values} values */
    add(row, values) {
      const first = this.rows.every((other) => other === row || other.blank());
      if (first) this.source = '';
      const replaces = !!row.medicine && row.medicine !== values.medicine;
      if (replaces) this.drop(row);
      if (values.often && (!this.field('often').value || this.provisional && (first || !values.fluid))) {
        set(this.field('often'), values.often);
        this.provisional = !!values.fluid;
      }
      set(this.field('days'), this.field('days').value || defaultDays);
      row.fill(values);
      return row;
    }

    /** Takes a medicine out. A frequency that may be its own does not pass to the next, nor an empty bag's usage.
     * @param {Row} row */
    drop(row) {
      row.fill({});
      if (this.blank()) this.use({ route: 'drip' });
      else if (this.rows.every((other) => other.blank() || other.fluid)) this.provisional = true;
    }

    /** Begins an empty bag with the usage of a saved line. @param {Values} values */
    use(values) {
      const saved = values.rate ? 'drip' : 'push';
      set(this.field('route'), values.route === intravenous ? saved : values.route);
      for (const name of ['often', 'days', 'rate']) set(this.field(name), child && name === 'rate' ? '' : values[name] ?? '');
      this.provisional = false;
    }

    arrange() {
      const rate = /** @type {HTMLElement} */ (this.field('rate').closest('.field'));
      rate.hidden = this.field('route').value !== 'drip' && !this.field('rate').value;
      this.holder.toggleAttribute('data-blank', this.blank() && !this.holder.querySelector('.wrong'));
      arrangeRows(this.rows);
    }
  }

  /** Shows the first blank row, and hides the other blank ones. @param {Row[]} list */
  function arrangeRows(list) {
    const next = list.find((row) => row.blank());
    for (const row of list) {
      row.arrange();
      row.line.hidden = row !== next && row.line.hasAttribute('data-blank') && !row.line.matches(':focus-within');
    }
  }

  /** An intravenous medicine begins a bag, wherever it was searched for. @param {Row} row @param {Values} values */
  function chooseSingle(row, values) {
    const bag = values.route === intravenous && bags.find((b) => b.blank());
    if (bag) {
      row.fill({});
      bag.use({ route: 'drip' });
      bag.add(bag.rows[0], values).focusDose();
      return;
    }
    // A row takes the days of the one above, unless those are only the default of a long-term medicine.
    const courses = rows.slice(0, rows.indexOf(row))
      .filter((r) => r.field('often').value !== singleDose && r.field('days').value !== r.leastDays);
    const above = courses[courses.length - 1]?.field('days').value || defaultDays;
    const days = Number(values.leastDays) > Number(above) ? values.leastDays : above;
    row.fill({ days: defaultDays && days, ...values });
    if (!defaultDays && values.often === singleDose) ['often', 'days'].forEach((name) => set(row.field(name), '')); // advice is for home
    row.focusDose();
  }

  /** Takes over a line of a set. Lines share a bag only if they did in that set.
   * @param {Values} values @param {string} setName @returns {Row | undefined} */
  function takeLine(values, setName) {
    if (values.route !== intravenous && !(values.group && values.route === '403')) {
      const row = rows.find((r) => r.blank());
      row?.fill(values);
      return row;
    }
    const source = `${setName} ${values.group ?? values.medicine}`;
    const bag = bags.find((b) => b.source === source && !b.blank()) ?? bags.find((b) => b.blank());
    if (!bag) return undefined;
    if (bag.blank()) bag.use(values);
    bag.source = source;
    const row = bag.rows.find((r) => r.blank());
    row?.fill(values);
    return row;
  }

  function arrange() {
    arrangeRows(rows);
    const next = bags.find((bag) => bag.blank());
    for (const bag of bags) {
      bag.arrange();
      bag.holder.hidden = bag !== next && bag.holder.hasAttribute('data-blank') && !bag.holder.matches(':focus-within');
    }
  }

  /** @type {Row[]} */
  const rows = all('#order-medicines fieldset.visit-line').map((/** @type {HTMLElement} */ line) => (
    new Row(line, null, chooseSingle)
  ));
  /** @type {Bag[]} */
  const bags = all('.visit-bag').map((/** @type {HTMLElement} */ holder, /** @type {number} */ i) => new Bag(holder, i));
  /** @type {Price[]} */
  const renewals = all('[data-quote]').map((/** @type {HTMLInputElement} */ box) => {
    const order = /** @type {HTMLElement} */ (box.closest('.visit-use-order'));
    return new Price(order, () => box.checked, () => {
      const [was, days] = [Object.fromEntries(new URLSearchParams(box.dataset.quote)), field('rx.days').value];
      const now = box.checked && days && days !== was.days ? { ...was, days, packs: '', quantity: '' } : was;
      if (!order.querySelector('[name="rx.adjust"]:checked')) return now;
      const [dose, often] = ['dose', 'often'].map((name) => all(`[name$=".${name}"]`, order)[0].value || was[name]);
      return { ...now, dose, often, packs: '', quantity: '' };
    });
  });

  all('[data-quote]').forEach((/** @type {HTMLInputElement} */ box) => {
    const [usage] = all('[data-days]', box.closest('.visit-use-order'));
    const was = Object.fromEntries(new URLSearchParams(box.dataset.quote));
    const days = () => (was.often !== singleDose && field('rx.days').value) || was.days;
    const [text, label] = [usage.textContent, ` · ${usage.dataset.days}`];
    const showDays = () => {
      usage.textContent = box.checked ? text.replace(label, () => label.replace(was.days, days)) : text;
    };
    form.addEventListener('input', showDays);
    showDays();
  });

  Visit.lines = { rows, bags, renewals, takeLine, arrange };
})();
