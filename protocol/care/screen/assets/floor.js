// @ts-check
// The browser floor, tested by features. Below it, a page runs no other script and says what to install, so that its
// plain forms work and nothing works by halves. ES5, and its words are its own, because every page loads it.
(function () {
  'use strict';

  /** @type {Record<string, Record<string, string>>} by language and audience */
  var NOTICES = {
    zh: {
      staff: '浏览器版本过低：警报不会响铃，草稿不会保存，因此不能登录办理业务。' +
        '请安装新版 Chrome、Edge 或 360 浏览器（Chromium 86 及以上），360 浏览器须切换到「极速模式」。苹果设备须升级到 iOS 14.5 及以上。',
      kiosk: '这台机器的浏览器太旧了，页面不会自己更新。请告诉村医，装新版 Chrome（Chromium 86 以上）。急症不要等，马上打 120。',
      phone: '这个浏览器太旧了，医生的新消息要刷新才看得到，也不能录音、通话。' +
        '请更新微信或浏览器，苹果手机要升级到 iOS 14.5 以上。急症不要等，马上打 120。'
    },
    en: {
      staff: 'This browser is too old: alarms do not ring and drafts are not saved, so it cannot be used for work. ' +
        'Install a current Chrome, Edge or 360 browser in its speed mode (Chromium 86 or later), or iOS 14.5 or later.',
      kiosk: 'This browser is too old, so pages do not update. Ask the village doctor to install a current Chrome ' +
        '(Chromium 86 or later). In an emergency, call 120 now.',
      phone: 'This browser is too old: reload to see new messages. Recording and calls do not work. Update WeChat or ' +
        'your browser; an iPhone needs iOS 14.5 or later. In an emergency, call 120 now.'
    }
  };

  /** @param {string} condition */
  function supports(condition) { return !!window.CSS && !!CSS.supports && CSS.supports(condition); }

  /** @param {string} selector @param {(element: Element) => void} visit */
  function each(selector, visit) { Array.prototype.forEach.call(document.querySelectorAll(selector), visit); }

  function showNotice() {
    var root = document.documentElement, notice = document.createElement('p');
    var audience = /\bphone\b/.test(root.className) ? 'phone' : /\bkiosk\b/.test(root.className) ? 'kiosk' : 'staff';
    notice.id = 'old-browser';
    notice.setAttribute('role', 'alert');
    notice.textContent = NOTICES[root.lang === 'en' ? 'en' : 'zh'][audience];
    // The style sheets need CSS variables, which such a browser may lack.
    notice.style.cssText = 'max-width:none;margin:0;padding:8px 16px;background:#ffedc7;color:#000;font-weight:bold';
    document.body.insertBefore(notice, document.body.firstChild);
    each('main noscript', function (fallback) { fallback.insertAdjacentHTML('afterend', fallback.textContent || ''); });
    // Half applied, a staff page's own sheet hides the labels of fields that it then fails to put in columns.
    if (audience === 'staff') each('main link', function (link) { link.setAttribute('media', 'print'); });
  }

  /** Tells the staff sign-in, for that many seconds, that this browser meets the floor. @param {number} seconds */
  function report(seconds) {
    if (!/\b(desk|portal)\b/.test(document.documentElement.className)) return;
    document.cookie = 'xiangyi-floor=1; path=/; samesite=lax; max-age=' + seconds;
  }

  /** Adds the APIs that the scripts use and the floor lacks. */
  function polyfill() {
    AbortSignal.timeout = AbortSignal.timeout || function (ms) {
      var controller = new AbortController();
      setTimeout(function () { controller.abort(); }, ms);
      return controller.signal;
    };
    HTMLFormElement.prototype.requestSubmit = HTMLFormElement.prototype.requestSubmit ||
    /** @this {HTMLFormElement} @param {HTMLElement} [submitter] */ function (submitter) {
      var button = /** @type {HTMLElement} */ (submitter ? submitter.cloneNode() : document.createElement('button'));
      this.appendChild(Object.assign(button, { hidden: true, disabled: false })).click();
      button.remove();
    };
    if (!('role' in Element.prototype)) {
      Object.defineProperty(Element.prototype, 'role', {
        get: function () { return this.getAttribute('role'); },
        set: function (role) { this.setAttribute('role', role); }
      });
    }
    if (window.SubmitEvent && supports('selector(:focus-visible)')) return; // iOS names the submitter from 15.4
    /** @type {HTMLButtonElement | null} */
    var clicked = null;
    addEventListener('click', function (event) {
      clicked = /** @type {Element} */ (event.target).closest('button');
    }, true);
    addEventListener('submit', function (event) {
      if (clicked && clicked.form === event.target) Object.defineProperty(event, 'submitter', { value: clicked });
    }, true);
  }

  // replaceChildren came with Chromium 86 and iOS 14.0. The second test excludes iOS before 14.5, which lacks flex gap.
  var meetsFloor = 'replaceChildren' in document && (supports('selector(:focus-visible)') || supports('(inset: 0)'));
  if (!meetsFloor) {
    report(0); // the two engines of a 360 browser share their cookies
    var policy = document.createElement('meta');
    policy.httpEquiv = 'Content-Security-Policy';
    policy.content = "script-src 'none'";
    document.head.appendChild(policy);
    document.addEventListener('DOMContentLoaded', showNotice);
    return;
  }
  // The sign-in page can stand open for days, and the hospital's own sign-in takes minutes.
  var renewReport = report.bind(null, 30 * 60);
  renewReport();
  addEventListener('click', renewReport, true);
  addEventListener('submit', renewReport, true);
  polyfill();
  if (!supports('selector(:has(a))')) {
    var fallback = document.createElement('script');
    fallback.src = /** @type {HTMLElement} */ (document.currentScript).dataset.cssFallback || '';
    document.head.appendChild(fallback);
  }
})();
