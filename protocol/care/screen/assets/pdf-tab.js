// @ts-check
// Closes the tab in which this one has opened a PDF, once the session ends. A PDF runs no script that could do so
// itself, and no other tab can reach it, so it also closes when this tab is closed or goes to another site.
(() => {
  'use strict';

  const tabName = 'pdf'; // the target of forms and links that lead to a PDF
  const openedBy = 'pdf-tab-viewer';
  const viewer = document.getElementById('stream')?.dataset.viewer ?? '';
  let handsOver = false; // to another page of this host, which runs this script again

  // A refusal opens in that tab too, with a copy of the opener's storage. It must close neither itself nor a later PDF.
  if (window.name === tabName) {
    window.name = '';
    sessionStorage.removeItem(openedBy);
  }

  /** @param {Event} event */
  function remember({ target }) {
    if (target instanceof Element && target.closest(`[target="${tabName}"]`)) sessionStorage.setItem(openedBy, viewer);
  }

  function close() {
    // Only the name still leads to the tab after a navigation.
    if (sessionStorage.getItem(openedBy) !== null) window.open('', tabName)?.close();
  }

  function endSession() {
    close();
    sessionStorage.removeItem(openedBy);
  }

  document.addEventListener('click', remember);
  document.addEventListener('session:end', endSession);
  // Only a navigation within the origin has an activation. Without pageswap, the next page looks like leaving.
  window.addEventListener('pageswap', (event) => { handsOver = Boolean(event.activation); });
  window.addEventListener('pagehide', () => {
    if (!handsOver && 'onpageswap' in window) close();
    handsOver = false;
  });
  if (sessionStorage.getItem(openedBy) !== viewer) endSession();
})();
