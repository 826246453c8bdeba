// @ts-check
// Persistent storage, without which a browser may erase unsent entries, and the step by which this browser grants it.

/** @typedef {ReturnType<typeof makePersistence>} Persistence */

function makePersistence() {
  'use strict';

  /**
   * Names a word of the page. No feature tells what a browser wants, so this reads the user agent. It only chooses
   * the advice: a browser that grants persistence is never refused. Makers' browsers and web views add their own token to
   * Chrome's, and keep bookmarks where its engine does not see them.
   */
  function findStep() {
    const agent = navigator.userAgent;
    if (!navigator.storage?.persist || !navigator.serviceWorker) return 'noStep';
    if (/ Firefox\//.test(agent)) return 'allow';
    if (/Gecko\) \w*Chrome\/\S+ (Mobile )?Safari\/\S+( EdgA?\/\S+)?$/.test(agent)) return 'bookmark';
    return Reflect.get(navigator, 'standalone') === false ? 'homeScreen' : 'noStep'; // Apple's, in a tab
  }

  const step = findStep();
  const granted = async () => Boolean(await navigator.storage?.persisted?.().catch(() => false));

  /** Firefox asks the user, and stays pending until they answer. */
  const request = async () => await granted() || Boolean(await navigator.storage?.persist?.().catch(() => false));

  return {
    step,
    request,
    /** As request, but it never makes the browser ask, so it suits a page that has just loaded. */
    check: () => (step === 'allow' ? granted() : request()),
  };
}

Reflect.set(self, 'roundPersistence', makePersistence());
