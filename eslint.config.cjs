// tools/lint finds these modules in build/node.
const js = require("@eslint/js");
const globals = require("globals");

module.exports = [js.configs.recommended, {languageOptions: {sourceType: "module", globals: globals.browser}}];
