// @ts-check
// Remote control: arrows move the focus, OK presses, Back goes up a page. ES5, for set-top boxes.
(function () {
  'use strict';

  /** @type {Record<number, number[]>} DOM key codes, then Android's D-pad. */
  var ARROWS = { 37: [-1, 0], 38: [0, -1], 39: [1, 0], 40: [0, 1], 21: [-1, 0], 19: [0, -1], 22: [1, 0], 20: [0, 1] };
  var OK = [13, 23];
  var BACK = [8, 27, 4, 166, 461, 10009]; // Backspace, Escape, Android, BrowserBack, HbbTV and webOS, Tizen

  /** @returns {HTMLElement[]} */
  function targets() {
    var all = (document.querySelector('.playing') || document).querySelectorAll('a[href],button');
    return Array.prototype.filter.call(all, function (/** @type {HTMLElement} */ el) { return el.offsetWidth > 0; });
  }

  /**
   * The closest target in a direction; one in the same row or column comes first.
   * @param {HTMLElement} from
   * @param {number[]} step
   */
  function neighbour(from, step) {
    var a = from.getBoundingClientRect(), best = from, least = Infinity;
    targets().forEach(function (el) {
      var b = el.getBoundingClientRect();
      var gapsX = [b.left - a.right, a.left - b.right], gapsY = [b.top - a.bottom, a.top - b.bottom];
      var ahead = (step[0] ? gapsX : gapsY)[step[0] + step[1] > 0 ? 0 : 1], aside = step[0] ? gapsY : gapsX;
      var cost = ahead + 5 * Math.max(0, aside[0], aside[1]) + (Math.max(aside[0], aside[1]) > 0 ? 1000 : 0);
      if (ahead >= -1 && cost < least) { best = el; least = cost; }
    });
    return best;
  }

  document.addEventListener('keydown', function (e) {
    var code = e.keyCode, all = targets(), active = /** @type {HTMLElement} */ (document.activeElement);
    if (all.indexOf(active) < 0) active = all[0];
    if (ARROWS[code] && ARROWS[code][1] && document.querySelector('.advice-stack')) {
      window.scrollBy(0, ARROWS[code][1] * window.innerHeight * 0.7); // an article is read by up and down
    } else if (ARROWS[code]) {
      var next = neighbour(active, ARROWS[code]);
      if (next === active && ARROWS[code][1]) window.scrollBy(0, ARROWS[code][1] * window.innerHeight / 2);
      else next.focus();
    } else if (OK.indexOf(code) >= 0) {
      if (!e.repeat) active.click();
    } else if (BACK.indexOf(code) >= 0 || e.key === 'GoBack' || e.key === 'BrowserBack') {
      var back = /** @type {HTMLElement} */ (document.getElementById('back'));
      if (!back) return; // on the first page, the box leaves the channel
      if (!e.repeat) back.click();
    } else {
      return;
    }
    e.preventDefault();
  });

  // A box that sends keypress despite the cancelled keydown would press twice.
  document.addEventListener('keypress', function (e) { if (OK.indexOf(e.keyCode) >= 0) e.preventDefault(); });

  // Coming back to a list, the focus returns to what was opened.
  var opened = targets().filter(function (el) {
    return (el.className === 'tile' || location.pathname === '/lecture') && !el.getAttribute('rel') &&
      /** @type {HTMLAnchorElement} */ (el).href === document.referrer.split('?')[0];
  });
  var forward = /** @type {HTMLElement} */ (document.querySelector('.lecture-text ~ .pager [rel=next]'));
  (opened[0] || forward || targets()[0]).focus();
  window.scrollTo(0, 0);

  // A lecture that was opened from a list or suggestion plays at once. Back leads from it, or from an article, to that list.
  var LIST = /\/(lecture(\/category\/[^/]+|\?[^/]*)?|advice\/topic\/[^/]+)$/;
  var play = /** @type {HTMLElement} */ (document.querySelector('[data-play]'));
  var suggested = document.referrer.indexOf('/lecture/watch/') > 0;
  if (play && (suggested || LIST.test(document.referrer))) play.click();
  if (LIST.test(location.href)) sessionStorage.setItem('list', location.href);
  var list = (play || location.pathname.indexOf('/advice/article/') === 0) && sessionStorage.getItem('list');
  if (list) /** @type {HTMLAnchorElement} */ (document.getElementById('back')).href = list;
})();
