/** Users' JSON stays text. So its numbers keep their digits, and no object of it can become an element. */

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s{}[\],:"]+/g;
const OPENS = ["{", "["];
const CLOSES = ["}", "]"];

/** Deeper levels have no further indentation, so that the text stays small. */
const DEEPEST = 20;

/**
 * Returns the value of a field of a JSON object, with one line for each of its members.
 *
 * @param {string} json
 * @param {string} field
 */
export function fieldText(json, field) {
  const tokens = json.match(TOKEN) ?? [];
  let depth = 0;
  let start = -1;
  for (const [i, token] of tokens.entries()) {
    if (depth === 1 && start >= 0 && (token === "," || token === "}")) return indented(tokens.slice(start, i));
    if (depth === 1 && token === ":" && tokens[i - 1] === JSON.stringify(field)) start = i + 1;
    depth += Number(OPENS.includes(token)) - Number(CLOSES.includes(token));
  }
  return "";
}

/**
 * Returns JSON with one line for each of its members.
 *
 * @param {string} json
 */
export function wholeText(json) {
  return indented(json.match(TOKEN) ?? []);
}

/**
 * Returns why a text is not JSON, or undefined.
 *
 * @param {string} text
 * @returns {string | undefined}
 */
export function syntaxErrorIn(text) {
  try {
    JSON.parse(text);
    return undefined;
  } catch (failure) {
    return Object(failure).message;
  }
}

/** @param {string[]} tokens */
function indented(tokens) {
  let depth = 0;
  const lineBreak = () => `\n${"  ".repeat(Math.min(depth, DEEPEST))}`;
  return tokens
    .map((token, i) => {
      if (OPENS.includes(token)) {
        depth++;
        return CLOSES.includes(tokens[i + 1]) ? token : token + lineBreak();
      }
      if (CLOSES.includes(token)) {
        depth--;
        return OPENS.includes(tokens[i - 1]) ? token : lineBreak() + token;
      }
      if (token === ",") return token + lineBreak();
      return token === ":" ? ": " : token;
    })
    .join("");
}
