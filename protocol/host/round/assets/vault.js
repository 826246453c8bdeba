// @ts-check
// The two encryptions: the round under the doctor's password, and each entry to the county's key.

/**
 * @typedef {{key: Uint8Array, wrapped: string}} EntryKey
 * @typedef {ReturnType<typeof makeVault>} Vault
 */

function makeVault() {
  'use strict';

  /** @param {string} text */
  const utf8 = (text) => new TextEncoder().encode(text);
  /** @param {number} length */
  const random = (length) => crypto.getRandomValues(new Uint8Array(length));
  /** @param {Uint8Array} bytes */
  const hex = (bytes) => [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');

  /** @returns {{
   *   sm2: {doEncrypt: (message: Uint8Array, key: string) => string},
   *   sm4: {encrypt: (message: Uint8Array, key: Uint8Array, options: object) => {output: string, tag: string}},
   * }} */
  const sm = () => Reflect.get(self, 'SmCryptoV2');

  /** Makes an SM4 key, and seals it to the county. @param {string} countyKey @returns {EntryKey} */
  function wrap(countyKey) {
    const key = random(16);
    return { key, wrapped: '04' + sm().sm2.doEncrypt(key, countyKey) };
  }

  return {
    iterations: 600000, // OWASP's figure for PBKDF2-SHA-256. Browsers offer no memory-hard or SM derivation.
    random,
    randomID: () => hex(random(16)),

    /** The key cannot be exported, and is never stored. @param {string} password @param {BufferSource} salt @param {number} iterations */
    async derive(password, salt, iterations) {
      const material = await crypto.subtle.importKey('raw', utf8(password), 'PBKDF2', false, ['deriveKey']);
      const derivation = { name: 'PBKDF2', hash: 'SHA-256', salt, iterations };
      return crypto.subtle.deriveKey(derivation, material, { name: 'AES-GCM', length: 256 }, false, ['encrypt', 'decrypt']);
    },

    /** @param {CryptoKey} key @param {unknown} value @returns {Promise<import('./store.js').Box>} */
    async encrypt(key, value) {
      const iv = random(12);
      return { iv, data: await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, key, utf8(JSON.stringify(value))) };
    },

    /** Rejects under a wrong key. @param {CryptoKey} key @param {import('./store.js').Box} box */
    async decrypt(key, { iv, data }) {
      return JSON.parse(new TextDecoder().decode(await crypto.subtle.decrypt({ name: 'AES-GCM', iv }, key, data)));
    },

    wrap,

    /**
     * Gives the parts of an envelope, as entry.go opens it.
     * @param {EntryKey} entryKey @param {string} id @param {unknown} contents
     */
    seal({ key, wrapped }, id, contents) {
      const iv = random(12);
      const { output, tag } = sm().sm4.encrypt(utf8(JSON.stringify(contents)), key, { mode: 'gcm', iv, associatedData: utf8(id) });
      return { key: wrapped, sealed: hex(iv) + output + tag };
    },
  };
}

Reflect.set(self, 'roundVault', makeVault());
