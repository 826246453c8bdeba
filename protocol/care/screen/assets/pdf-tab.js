// @ts-check
// Closes the tab in which this one has opened a PDF, once the session ends. A PDF runs no script that could do so itself.
(() => {
  'use strict';

  const tabName = 'pdf'; // the target of forms and links that lead to a PDF
  const openedBy = 'pdf-tab-viewer';
  const viewer = document.getElementById('stream')?.dataset.viewer ?? '';

  // A refusal opens in that tab too. Under its name, it would close itself.
  if (window.name === tabName) window.name = '';

  /** @param {Event} event */
  function remember({ target }) {
    if (target instanceof Element && target.closest(`[target="${tabName}"]`)) sessionStorage.setItem(openedBy, viewer);
  }

  function close() {
    if (sessionStorage.getItem(openedBy) === null) return;
    sessionStorage.removeItem(openedBy);
    window.open('', tabName)?.close(); // only the name still leads to the tab after a navigation
  }

  document.addEventListener('click', remember);
  document.addEventListener('session:end', close);
  if (sessionStorage.getItem(openedBy) !== viewer) close();
})();
