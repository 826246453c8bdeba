// @ts-check
// The scripts' texts, which the page brings in its language, and access to the page's fixed elements.

/** @typedef {ReturnType<typeof makeWords>} Words */

function makeWords() {
  'use strict';

  /** @param {string} id */
  const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
  const words = /** @type {HTMLTemplateElement} */ (element('words')).content;

  return {
    element,

    /** @param {string} word @param {Record<string, unknown>} [values] for {name} in the text */
    say(word, values = {}) {
      const text = words.querySelector(`[data-word="${word}"]`)?.textContent ?? word;
      return text.replace(/\{(\w+)\}/g, (_, name) => String(values[name]));
    },

    /** @param {string} text empty hides it */
    showProblem(text) {
      Object.assign(element('problem'), { textContent: text, hidden: !text });
      if (text) element('problem').scrollIntoView({ block: 'center' });
    },

    /** @param {string} tag @param {string} className @param {string} textContent */
    make: (tag, className, textContent) => Object.assign(document.createElement(tag), { className, textContent }),
  };
}

Reflect.set(self, 'roundWords', makeWords());
