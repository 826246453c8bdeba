import js from '@eslint/js';
import globals from 'globals';

/** @type {import('eslint').Linter.Config[]} */
export default [
  js.configs.recommended,
  { files: ['**/*.js'], languageOptions: { globals: { ...globals.browser, ...globals.audioWorklet } } },
  // These run below the browser floor: on set-top boxes, and to say that a browser is too old.
  {
    files: ['**/assets/floor.js', '**/assets/remote.js', '**/assets/player.js'],
    languageOptions: { ecmaVersion: 5, sourceType: 'script' },
  },
  { files: ['**/*.cjs', '**/*.mjs'], languageOptions: { globals: globals.node } },
];
