// Run from the repository root by `.ci/run lint`; paths are relative to it.

import js from '@eslint/js';
import globals from 'globals';

export default [
  {
    files: ['web-console/src/main/resources/**/*.js', 'examples/*/src/main/resources/**/*.js'],
    languageOptions: { ecmaVersion: 2023, sourceType: 'module', globals: globals.browser },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      ...js.configs.recommended.rules,
      'array-callback-return': 'error',
      eqeqeq: 'error',
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-new-func': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'no-restricted-properties': [
        'error',
        ...['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map((property) => ({
          property,
          message: 'Members report untrusted text: build elements with dom.js.',
        })),
      ],
    },
  },
];
