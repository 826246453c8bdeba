// @ts-check
// Pinyin to characters, in the browser. Nothing typed is sent or learnt: the next resident uses the same screen.

/** @typedef {{text: string, syllables: string[], cost: number}} Word */
/** @typedef {{text: string, used: number, cost: number, exact: boolean}} Candidate used counts letters of the input */

const INEXACT_COST = 3, MAX_GUESSES = 6;
/** Sounds that southern speakers merge. @type {[RegExp, string][]} */
const MERGED = [[/^([zcs])h/, '$1'], [/^([zcs])(?!h)/, '$1h'], [/([ie]n)g$/, '$1'], [/([ie]n)$/, '$1g'],
  [/^n/, 'l'], [/^l/, 'n'], [/^f/, 'h'], [/^h/, 'f'], [/v$/, 'u'], [/ue$/, 've']];

export class Dictionary {
  /** @param {string} list a word and its syllables a line, most likely first */
  constructor(list) {
    /** By first letter. @type {Record<string, Word[]>} */
    this.words = {};
    /** Accepted spellings of each syllable, its own first. @type {Record<string, string[]>} */
    this.spellings = {};
    list.trim().split('\n').forEach((line, rank) => {
      const [text, ...syllables] = line.split(' '), word = { text, syllables, cost: Math.log(rank + 300) };
      for (const s of syllables) this.spellings[s] ??= [...new Set([s, ...MERGED.map(([a, b]) => s.replace(a, b))])];
      for (const letter of new Set(this.spellings[syllables[0]].map((s) => s[0]))) (this.words[letter] ??= []).push(word);
    });
  }

  /**
   * The cost of reading all of input as these syllables, abbreviated or with merged sounds; Infinity if it cannot be.
   * @param {string[]} syllables @param {string} input @returns {number}
   */
  distance([first, ...rest], input) {
    if (!first || !input) return first || input ? Infinity : 0;
    if (!rest.length && first.startsWith(input)) return first === input ? 0 : 0.1;
    return Math.min(...[...this.spellings[first], first[0], first.replace(/^(.h).*/, '$1')]
      .filter((s) => input.startsWith(s))
      .map((s) => (s === first ? 0 : 0.5) + this.distance(rest, input.slice(s.length))));
  }

  /** Words that input begins with. @param {string} input @returns {Candidate[]} */
  prefixes(input) {
    return (this.words[input[0]] ?? [])
      .filter((w) => input.startsWith(w.syllables[0]) && input.startsWith(w.syllables.join('')))
      .map((w) => ({ text: w.text, used: w.syllables.join('').length, cost: w.cost, exact: true }));
  }

  /** The cheapest sequence of words that spells input. @param {string} input @returns {Candidate | undefined} */
  sentence(input) {
    const best = [{ text: '', used: 0, cost: 0, exact: true }];
    for (let at = 0; at < input.length; at++) {
      for (const word of best[at] ? this.prefixes(input.slice(at)) : []) {
        const used = at + word.used, cost = best[at].cost + word.cost;
        if (!best[used] || cost < best[used].cost) best[used] = { text: best[at].text + word.text, used, cost, exact: true };
      }
    }
    return best[input.length];
  }

  /** Readings of the whole input, then of its beginning. @param {string} input @returns {Candidate[]} */
  candidates(input) {
    if (!input) return [];
    const sentence = this.sentence(input), whole = sentence ? [sentence] : [];
    for (const { text, syllables, cost } of this.words[input[0]] ?? []) {
      const off = this.distance(syllables, input);
      if (off < Infinity) whole.push({ text, used: input.length, cost: cost + (off && off + INEXACT_COST), exact: !off });
    }
    const parts = this.prefixes(input).sort((a, b) => b.used - a.used);
    let guesses = parts.some((c) => c.used > 1) ? MAX_GUESSES : Infinity; // they must not bury the first character
    const seen = new Set();
    return whole.sort((a, b) => a.cost - b.cost).filter((c) => c.exact || guesses-- > 0).concat(parts)
      .filter((c) => !seen.has(c.text) && seen.add(c.text));
  }
}
