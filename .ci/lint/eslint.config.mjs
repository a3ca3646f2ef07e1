import js from "@eslint/js";
import globals from "globals";

/** @type {import("eslint").Linter.Config[]} */
export default [
  js.configs.recommended,
  // Pages run in a browser, and their tests and tools in Node.js.
  { languageOptions: { globals: { ...globals.browser, ...globals.node } } },
];
