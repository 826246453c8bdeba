// @ts-check
// Asks the server for the bill's total when a field changes, and looks traceability codes up as they are scanned.
(() => {
  'use strict';
  if (document.documentElement.dataset.checkout) return; // a live region brings the script again
  document.documentElement.dataset.checkout = 'on';

  /** @typedef {HTMLFormElement & {elements: Record<string, HTMLInputElement>, dataset: Record<string, string>}} Form */
  /** @typedef {HTMLInputElement & {form: Form}} Field */
  /** @typedef {{code: string, medicine: string, name: string, batch: string, left: number, problem?: string,
   *   printed?: Record<string, string>}} Pack */

  const pollMs = 400;
  const timeoutMs = 5000;
  const retryMs = 2000;
  /** @type {(root: ParentNode, selector: string) => any[]} */
  const all = (root, selector) => [...root.querySelectorAll(selector)];
  /** @type {(input?: HTMLInputElement) => number} */
  const count = (input) => Math.max(parseInt((input?.value ?? '').normalize('NFKC'), 10) || 0, 0);
  /** @type {(field: Element) => boolean} */
  const changed = (field) => field.dispatchEvent(new Event('input', { bubbles: true }));

  // ---- the bill -----------------------------------------------------------
  // An equal text is left alone, so that the observer below comes to rest.
  /** @type {(element: Element | null, text: string) => void} */
  const show = (element, text) => {
    if (element && element.textContent !== text) element.textContent = text;
  };

  const quantities = ['packs', 'pieces', 'doses', 'only'];
  const priced = [...quantities, 'extra', 'count', 'waive', 'note', 'prescription', 'code', 'basis'];
  /** @type {(form: Form) => string} */
  const entriesOf = (form) => new URLSearchParams(/** @type {string[][]} */ ([...new FormData(form)])
    .filter(([name]) => priced.includes(name))).toString();

  /** A form's latest quote, the entries that it is for, and the request that is under way.
   * @typedef {{asked: string, quote: any, counted: string, recount: boolean, recounted: boolean,
   *   pending: Promise<void> | null, unanswered?: boolean}} Bill */
  /** @type {WeakMap<Form, Bill>} */
  const bills = new WeakMap();
  /** @type {(form: Form) => Bill} */
  const billOf = (form) => {
    const bill = bills.get(form)
      ?? { asked: '', quote: null, counted: form.dataset.counted, recount: false, recounted: false, pending: null };
    bills.set(form, bill);
    return bill;
  };
  /** @type {(form: Form) => string} */
  const questionOf = (form) => `${form.dataset.sale} ${form.dataset.counted} ${form.elements.estimate?.value} ${entriesOf(form)}`;

  // The cash tendered has no name, so it is neither posted nor saved. Too little, or an unknown total, gives no change.
  /** @type {(form: Form) => void} */
  const showChange = (form) => {
    const [tendered] = all(form, '.tendered');
    if (!tendered) return;
    const fen = (/** @type {string} */ yuan) => Math.round(Number(yuan.normalize('NFKC').replace('。', '.') || NaN) * 100);
    const { ownShare } = tendered.dataset, insured = ownShare && !form.elements.selfPay?.checked;
    const sum = (form.querySelector('[data-others]') ?? form.querySelector('[data-total]'))?.textContent ?? '';
    const due = insured ? (form.hasAttribute('data-outdated') ? '' : ownShare) : sum;
    const change = fen(tendered.value) - fen(form.elements.copay?.value.trim() || form.elements.amount.value.trim() || due);
    show(form.querySelector('[data-change]'), change >= 0 ? (change / 100).toFixed(2) : '—');
  };

  // Entries that have no quote show no amount. Submitting them gives the reason.
  /** @type {(form: Form) => void} */
  const showQuote = (form) => {
    const { quote, recounted } = billOf(form);
    show(form.querySelector('[data-total]'), quote?.total || '—');
    show(form.querySelector('[data-medicines]'), quote?.medicines || '—');
    show(form.querySelector('[data-treatments]'), quote?.treatments || '—');
    const subtotal = form.querySelector('[data-treatments]')?.parentElement;
    if (subtotal && quote?.treatments) subtotal.hidden = !Number(quote.treatments);
    show(form.querySelector('[data-later]'), quote?.later || '—');
    show(form.querySelector('[data-others]'), quote?.fees || '—');
    all(form, '[data-grams]').forEach((herb, i) => show(herb, String(quote?.packs[i] ?? '—')));
    for (const reason of all(form, '[data-unquoted]')) reason.hidden = !!quote;
    form.elements.quote.value = quote?.digest || 'none'; // the server books nothing without a total
    form.toggleAttribute('data-outdated', !!form.querySelector('[data-estimate]') && (!quote?.digest || quote.outdated));
    const altered = all(form, '[name=packs], [name=pieces], [name=doses]').some((field) => field.value !== field.defaultValue);
    for (const proposal of all(form, '[data-proposal]')) proposal.style.display = altered ? 'none' : '';
    for (const reminder of all(form, '[data-recount]')) reminder.hidden = !altered || !recounted;
    showChange(form);
  };

  // One request runs at a time. An answer for entries that have changed meanwhile is dropped.
  /** @type {(form: Form, bill: Bill) => Promise<void>} */
  const ask = async (form, bill) => {
    while (bill.asked !== questionOf(form)) {
      const question = questionOf(form);
      const body = new URLSearchParams({
        _from: '/prescription/quote',
        action: form.getAttribute('action')?.replace('/do/', '') ?? '',
        form: entriesOf(form),
        counted: bill.counted,
        recount: String(bill.recount),
      });
      const request = { method: 'POST', body, signal: AbortSignal.timeout(timeoutMs) };
      const answer = await fetch('/seek', request).catch(() => null);
      const quote = await answer?.json().catch(() => null);
      if (question !== questionOf(form)) continue;
      const unanswered = !answer || answer.status === 429 || answer.status >= 500;
      if (unanswered) setTimeout(askAgain, retryMs, form);
      if (quote?.digest) {
        all(form, '[name=count]').forEach((field, i) => {
          if (!bill.recount || quote.counts[i] === undefined || field.value === quote.counts[i]) return;
          bill.recounted = true;
          changed(Object.assign(field, { value: quote.counts[i] })); // the autosaved draft gets the new count
        });
        Object.assign(bill, { counted: quote.counted, recount: false });
      }
      Object.assign(bill, { asked: questionOf(form), quote, unanswered });
    }
  };

  /** @type {(form: Form) => void} */
  const total = (form) => {
    showChange(form);
    const bill = billOf(form);
    const chosen = all(form, '[name=extra]').some((row) => row.value) || form.elements.waive?.checked;
    if (bill.pending || !bill.asked && !chosen && !form.querySelector('[data-medicine]')) return;
    if (bill.asked === questionOf(form)) return showQuote(form);
    bill.pending = ask(form, bill).finally(() => {
      bill.pending = null;
      form.ariaBusy = null;
      showQuote(form);
    });
  };

  /** @type {(form: Form) => void} */
  const askAgain = (form) => {
    const bill = billOf(form);
    if (!bill.asked || bill.quote?.digest || !form.isConnected) return;
    bill.asked = 'unanswered';
    total(form);
  };

  // A button waits for the quote, which may recount a fee. While the server has given none, it takes no payment.
  window.addEventListener('submit', (event) => {
    const form = /** @type {Form} */ (event.target), { pending, unanswered } = bills.get(form) ?? {};
    if (!pending && !unanswered) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (unanswered) form.querySelector('[data-unquoted]')?.scrollIntoView({ block: 'center' });
    else pending?.then(() => form.requestSubmit(event.submitter));
  }, true);

  // Enter would press the first button, and so choose cash.
  document.addEventListener('keydown', (event) => {
    if (event.key === 'Enter' && /** @type {Element} */ (event.target).matches?.('form[data-checkout] input')) event.preventDefault();
  });

  // Asking for the estimate loads the page again. The server restores what has a price, and this the rest.
  const carried = '[name=codes], [name=batch], [name=why], [name=verified]';
  document.addEventListener('submit', (event) => {
    const form = /** @type {Form} */ (event.target);
    if (!event.submitter?.matches('[name=insure][value=ask]')) return;
    form.elements.next.value = form.dataset.checkout;
    sessionStorage.checkout = JSON.stringify([form.dataset.checkout, ...all(form, carried).map((field) => field.value)]);
  }, true);
  const [askedOn, ...typed] = JSON.parse(sessionStorage.checkout ?? '[]');
  sessionStorage.removeItem('checkout');

  // The bill stands in a live region. forms.js puts back what the doctor entered after a repaint.
  const opened = new WeakSet(); // details that the doctor opened or typed in
  const adopt = () => {
    all(document, 'form[data-checkout]').forEach(total);
    for (const details of all(document, '#live details:not([open])')) details.open = opened.has(details);
  };
  new MutationObserver(adopt).observe(document.body, { childList: true, characterData: true, subtree: true, attributeFilter: ['open'] });
  // A repaint reuses the fields. What was entered for one sale must not fill the lines of the next.
  const saleOnPage = () => all(document, 'form[data-checkout]')[0]?.dataset.sale;
  const extrasOnPage = () => all(document, 'form[data-checkout]')[0]?.dataset.extras;
  let sale = saleOnPage(), extras = extrasOnPage();
  document.addEventListener('live:after-swap', () => {
    if (sale !== saleOnPage()) all(document, 'form[data-checkout]').forEach((form) => form.reset());
    // Nor may the rows' earlier contents replace the fees that a review has just made due.
    for (const row of extras === extrasOnPage() ? [] : all(document, '[data-extra]')) {
      row.querySelector('select').value = row.querySelector('option[selected]')?.value ?? '';
      row.querySelector('input').value = row.querySelector('input').defaultValue;
    }
    [sale, extras] = [saleOnPage(), extrasOnPage()];
    adopt();
    // Entries that had no quote may have one now: an approval arrives before the right to dispense.
    for (const form of all(document, 'form[data-checkout]')) Promise.resolve(billOf(form).pending).then(() => askAgain(form));
  });
  adopt();

  document.addEventListener('click', (event) => {
    const details = /** @type {Element} */ (event.target).closest?.('summary')?.closest('details');
    if (details) opened[details.open ? 'delete' : 'add'](details); // it toggles after this event
  });

  document.addEventListener('input', (event) => {
    const target = /** @type {Field} */ (event.target);
    const details = target.closest?.('details[open]');
    if (details) opened.add(details);
    if (!target.form?.dataset.checkout) return;
    billOf(target.form).recount ||= quantities.includes(target.name);
    total(target.form);
    if (billOf(target.form).pending && priced.includes(target.name)) target.form.ariaBusy = 'true'; // hides the old amounts
  });

  for (const form of all(document, 'form[data-checkout]').filter((f) => f.dataset.checkout === askedOn)) {
    all(form, carried).forEach((field, i) => {
      if (field.value !== typed[i]) changed(Object.assign(field, { value: typed[i] ?? '' }));
    });
  }

  // A person's first estimate fetches their covers. If one matches the diagnosis, the form names that estimate but shows
  // no shares, and the tab that asked asks once more. It does not if that would interrupt typing or scanning, or
  // replace shares that it has shown: the cashier may have told them to the patient.
  let typing = false;
  document.addEventListener('input', (event) => (typing ||= event.isTrusted));
  const repeatEstimate = () => {
    const form = all(document, 'form[data-checkout]').find((f) => f.dataset.checkout === askedOn);
    const estimate = form?.elements.estimate?.value;
    if (!estimate) return;
    if (form.querySelector('[data-estimate]')) sessionStorage.shownEstimate = estimate;
    if (typing || [sessionStorage.shownEstimate, sessionStorage.repeatedEstimate].includes(estimate)) return;
    sessionStorage.repeatedEstimate = estimate;
    form.querySelector('[name=insure][value=ask]')?.click();
  };
  document.addEventListener('live:after-swap', repeatEstimate);
  repeatEstimate();

  document.addEventListener('click', ({ target }) => {
    /** @type {any} */
    const button = target instanceof Element && target.closest('[data-course]');
    if (!button) return;
    const row = button.closest('tr'), pieces = Number(button.dataset.course), per = Number(row.dataset.per);
    row.querySelector('[name=packs]').value = Math.floor(pieces / per);
    row.querySelector('[name=pieces]').value = pieces % per || '';
    changed(row.querySelector('[name=pieces]'));
  });

  document.addEventListener('click', ({ target }) => {
    const select = target instanceof Element && target.closest('[data-drop]')?.parentElement?.querySelector('select');
    if (select) changed(Object.assign(select, { value: '' }));
  });

  // ---- scanning -----------------------------------------------------------
  /** @type {(field: HTMLInputElement) => string[]} */
  const lines = (field) => field.value.split('\n').map((line) => line.trim()).filter(Boolean);

  // judge names the status text for a pack, and the row that it belongs to.
  /** @type {(form: Form, pack: Pack) => [string, any?]} */
  const judge = (form, pack) => {
    const rows = all(form, 'tr[data-medicine]');
    if (pack.problem && (form.dataset.scan !== 'return' || !pack.code)) return [pack.problem];
    if (!pack.code) return ['format'];
    if (form.dataset.scan === 'return') {
      const row = rows.find((r) => r.dataset.codes.split(' ').includes(pack.code));
      return row ? ['ok', row] : ['foreign'];
    }
    if (form.dataset.scan === 'receipt') {
      const { medicine, existing } = form.elements;
      if (existing.checked) return [pack.medicine ? 'ok' : 'new'];
      if (pack.batch) return ['received'];
      medicine.value ||= pack.medicine;
      if (!pack.medicine) return ['new'];
      return [medicine.value === pack.medicine ? 'ok' : 'wrong'];
    }
    if (!pack.medicine) return ['unknown'];
    const row = rows.find((r) => r.dataset.medicine === pack.medicine);
    if (!row) return ['wrong'];
    return pack.left > 0 ? ['ok', row] : ['sold'];
  };

  /** @type {Map<string, string>} by scanned text, since one pack's code has several notations */
  const packCodes = new Map();

  /** @type {(form: Form, text: string) => Promise<void>} */
  const scan = async (form, text) => {
    const field = form.elements.codes, status = all(form, '[data-scan-status]')[0];
    const query = new URLSearchParams({ code: text, place: form.elements.place?.value ?? '' });
    const pack = await fetch('/prescription/pack?' + query).then((answer) => answer.json()).catch(() => null);
    if (pack?.code) packCodes.set(text, pack.code);
    const twice = lines(field).filter((line) => (packCodes.get(line) ?? line) === (pack?.code || text)).length > 1;
    const [state, row] = twice ? ['twice'] : pack ? judge(form, pack) : ['failed'];
    const kept = ['ok', 'new', 'failed'].includes(state);
    status.textContent = status.dataset[state].replace('{name}', pack?.name ?? '');
    status.className = 'mark long ' + (state === 'ok' ? 'good' : kept ? 'info' : 'bad');
    if (!kept) {
      const at = field.value.lastIndexOf(text + '\n');
      if (at >= 0) field.value = field.value.slice(0, at) + field.value.slice(at + text.length + 1);
    } else if (row) {
      row.dataset.count = Number(row.dataset.count ?? 0) + 1;
      row.querySelector('[data-scanned]').textContent = status.dataset.count.replace('{n}', row.dataset.count);
    } else if (form.dataset.scan === 'receipt') {
      for (const [name, value] of Object.entries(pack?.printed ?? {})) form.elements[name].value ||= value;
      form.elements.packs.value = String(Math.max(count(form.elements.packs), lines(field).length));
    }
    changed(field);
  };

  // A scanner types GS1's separator as Ctrl+], for which a browser enters no text. The server reads a bar as one.
  document.addEventListener('keydown', (event) => {
    const field = /** @type {Field} */ (event.target);
    if (!event.ctrlKey || event.code !== 'BracketRight' || field.name !== 'codes') return;
    event.preventDefault();
    field.value += '|';
  });

  // A scanner in keyboard mode types the code and Enter.
  document.addEventListener('keydown', (event) => {
    const field = /** @type {Field} */ (event.target);
    if (event.key !== 'Enter' || event.isComposing || field.name !== 'codes' || !field.form?.dataset.scan) return;
    event.preventDefault();
    if (field.value.endsWith('\n') || !field.value.trim()) return;
    field.value = field.value.trim() + '\n';
    scan(field.form, lines(field).pop() ?? '');
  });

  // The station's serial scanner is asked for what it read since this page opened.
  /** @type {(after: string) => Promise<void>} */
  const listen = async (after) => {
    const form = all(document, 'textarea[name=codes]')[0]?.form;
    if (form && !document.hidden) {
      const answer = await fetch('/scans?after=' + after).catch(() => null);
      if (answer && answer.status !== 200) return; // no scanner, or signed out
      const news = await answer?.json().catch(() => null);
      for (const code of news?.codes ?? []) {
        form.elements.codes.value = [...lines(form.elements.codes), code, ''].join('\n');
        await scan(form, code);
      }
      after = news?.last ?? after;
    } else {
      after = '';
    }
    setTimeout(listen, pollMs, after);
  };
  if (document.querySelector('[data-rings]')) listen('');
})();
