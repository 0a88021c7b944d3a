// SPDX-License-Identifier: MIT
// The page's scripts share their top-level names. TypeScript finds a missing one, and logic.test.js an unused one.
"use strict";
const {builtinRules} = require("eslint/use-at-your-own-risk");

const recommended = [...builtinRules].filter(([, rule]) => rule.meta.docs.recommended).map(([name]) => [name, "error"]);

module.exports = [{
  languageOptions: {ecmaVersion: 2023, sourceType: "script", parserOptions: {ecmaFeatures: {impliedStrict: true}}},
  rules: {
    ...Object.fromEntries(recommended),
    "no-undef": "off",
    "no-unused-vars": ["error", {vars: "local"}],
    "eqeqeq": "error", "max-len": ["error", 120], "no-eval": "error", "no-shadow": "error", "no-var": "error",
    "no-restricted-properties": ["error", {property: "innerHTML"}, {property: "insertAdjacentHTML"}],
    "prefer-const": "error", "semi": "error",
  },
}];
