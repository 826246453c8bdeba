// @ts-check
// Signs with an SM2 key derived from a secret half kept in this browser and a PIN typed each time. A wrong PIN gives
// another key, so only the server can tell that it is wrong, and it counts attempts. sm-crypto.js does the cryptography.
(() => {
  'use strict';

  /** @type {{
   *   sm3: (input: Uint8Array, hmac?: {key: string}) => string,
   *   sm2: {
   *     getPublicKeyFromPrivateKey: (key: string) => string,
   *     doSignature: (message: Uint8Array, key: string, options: {der: boolean, hash: boolean}) => string,
   *     arrayToHex: (bytes: number[]) => string,
   *   },
   * }} */
  const { sm2, sm3 } = Reflect.get(window, 'SmCryptoV2');
  const curveOrder = 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n;

  /** @param {string} text */
  const utf8 = (text) => new TextEncoder().encode(text);

  /**
   * Reduces 512 bits of HMAC-SM3, so that no key is likelier than another. Enrolled keys depend on this derivation.
   * @param {string} half @param {string} pin
   */
  const privateKey = (half, pin) => {
    const wide = ['\x01', '\x02'].map((block) => sm3(utf8(block + 'xiangyi/pin-key/1' + pin), { key: half })).join('');
    return (BigInt('0x' + wide) % (curveOrder - 2n) + 1n).toString(16).padStart(64, '0');
  };

  Reflect.set(window, 'sm2', {
    half: () => sm2.arrayToHex([...crypto.getRandomValues(new Uint8Array(32))]),
    /** @param {string} half @param {string} pin */
    key: (half, pin) => sm2.getPublicKeyFromPrivateKey(privateKey(half, pin)),
    /** @param {string} half @param {string} pin @param {string} text */
    sign: (half, pin, text) => sm2.doSignature(utf8(text), privateKey(half, pin), { der: true, hash: true }),
    /** @param {string} text */
    digest: (text) => sm3(utf8(text)),
  });
})();
