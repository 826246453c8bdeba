// @ts-check
// Forms and links open a PDF in the tab named "pdf", where a page of the host shows it in a frame.
(() => {
  'use strict';

  const frame = document.getElementById('pdf-frame');
  if (!(frame instanceof HTMLIFrameElement)) {
    if (window.name === 'pdf') window.name = ''; // somebody works in this tab now, and the next PDF must not replace that
    return;
  }

  /** The browser's own command would print the page around the PDF. @param {Event} event */
  const print = (event) => {
    event.preventDefault();
    frame.contentWindow?.print();
  };
  document.getElementById('pdf-print')?.addEventListener('click', print);
  document.addEventListener('keydown', (event) => {
    if (event.key === 'p' && (event.ctrlKey || event.metaKey)) print(event);
  });
})();
