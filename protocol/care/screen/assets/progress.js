// @ts-check
// Progress of imports and exports on staff pages. Both work without this script.
(() => {
  'use strict';

  const pollMs = 500;
  const words = document.currentScript?.dataset ?? {};
  /** @type {WeakSet<Element>} */
  const busy = new WeakSet();

  /** Shows a bar that counts seconds until a total is known. @param {Element} control */
  function indicator(control) {
    const box = Object.assign(document.createElement('p'), { className: 'hint', role: 'status' });
    const bar = Object.assign(document.createElement('progress'), { ariaLabel: words.working });
    const detail = Object.assign(document.createElement('span'), { ariaHidden: 'true' });
    (control.closest('.buttons') ?? control).after(box);
    box.append(bar, ` ${words.working} `, detail);
    busy.add(control);
    let seconds = 0;
    const clock = setInterval(() => { detail.textContent = `${++seconds} s`; }, 1000);
    return {
      /** @param {number} value @param {number} max @param {string} text */
      set(value, max, text) {
        if (!max) return;
        clearInterval(clock);
        Object.assign(bar, { max, value });
        detail.textContent = text;
      },
      end() {
        clearInterval(clock);
        busy.delete(control);
        box.remove();
      },
    };
  }

  /** Follows a submitted import until its answer replaces the page. @param {HTMLFormElement} form */
  async function follow(form) {
    const shown = indicator(form);
    window.addEventListener('pagehide', shown.end, { once: true });
    while (form.dataset.progress && busy.has(form)) {
      const body = new URLSearchParams({ token: String(new FormData(form).get('token')) });
      const rows = await fetch(form.dataset.progress, { method: 'POST', body }).then((r) => r.json()).catch(() => null);
      if (rows) shown.set(rows.done, rows.total, `${rows.done} / ${rows.total}`);
      await new Promise((resolve) => { setTimeout(resolve, pollMs); });
    }
  }

  /** Saves an export. A refusal is opened as a page instead. @param {Element} control @param {string} url */
  async function download(control, url) {
    if (busy.has(control)) return;
    const shown = indicator(control);
    try {
      const answer = await fetch(url);
      const name = /filename\*?=(?:UTF-8'')?"?([^";]+)/.exec(answer.headers.get('Content-Disposition') ?? '');
      if (!answer.ok || !name || !answer.body) throw new Error('not a file');
      const total = Number(answer.headers.get('Content-Length'));
      let received = 0;
      const counted = answer.body.pipeThrough(new TransformStream({
        transform(chunk, out) {
          received += chunk.length;
          shown.set(received, total, `${(received / 1e6).toFixed(1)} MB`);
          out.enqueue(chunk);
        },
      }));
      const href = URL.createObjectURL(await new Response(counted, { headers: answer.headers }).blob());
      Object.assign(document.createElement('a'), { href, download: decodeURIComponent(name[1]) }).click();
      setTimeout(() => URL.revokeObjectURL(href), 60000);
    } catch {
      location.assign(url);
    } finally {
      shown.end();
    }
  }

  document.addEventListener('click', (event) => {
    const link = event.target instanceof Element && event.target.closest('a.button[download]');
    if (!(link instanceof HTMLAnchorElement) || event.defaultPrevented) return;
    event.preventDefault();
    download(link, link.href);
  });

  document.addEventListener('submit', (event) => {
    const form = event.target;
    if (!(form instanceof HTMLFormElement) || event.defaultPrevented) return;
    if (form.matches('[data-export]')) {
      event.preventDefault();
      const query = new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]));
      download(form, `${form.action}?${query}`);
    } else if (form.matches('[data-progress], [enctype="multipart/form-data"]') && !busy.has(form)) {
      follow(form);
    }
  });
})();
