/** Numbers and sizes as operators type them. A text that has no meaning, or two, is NaN. */

/** @import { Field } from "./types.js" */

/** Groups of three digits, as the console shows them. A point is no separator, because 1.000 may mean 1. */
const GROUPED = /^[1-9]\d{0,2}([,_'\s])\d{3}(\1\d{3})*$/;
const DECIMAL = /^(\d+[.,]?|\d*[.,]\d+)(e[+-]?\d+)?$/i;
const SIZE = /^(.*?)\s*(?:([KMGT])(i?)B?|B|bytes?)$/i;
const PREFIXES = "KMGT";

const PART = /(\d+) ?(ms|min|[smhdw]) ?/g;

/** @type {Record<string, number>} */
const MILLIS = { ms: 1, s: 1000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000, w: 604_800_000 };

/**
 * @param {Field} field
 * @param {string} text without outer spaces
 */
export function readNumber(field, text) {
  const plain = text.normalize("NFKC").replace(/^\+/, "");
  if (field.type === "decimal") return decimalOf(plain);
  const size = field.type === "size" && SIZE.exec(plain);
  const value = size ? sizeOf(size) : (lengthOf(field.name, plain) ?? wholeOf(plain));
  return Number.isSafeInteger(value) ? value : NaN;
}

/**
 * Reads a list such as `20, 21` or `1,150; 1,151`. A comma before exactly three digits never separates two numbers,
 * because the console prints 1150 as 1,150.
 *
 * @param {string} text
 */
export function readWholeNumbers(text) {
  const words = text
    .normalize("NFKC")
    .split(/,?[\s;]+|,$/)
    .filter(Boolean);
  const numbers = words
    .flatMap((word) => (/,\d{3}(?!\d)/.test(word) ? [word] : word.split(",")))
    .map((word) => (GROUPED.test(word) || /^\d+$/.test(word) ? wholeOf(word) : NaN));
  return numbers.length > 0 && numbers.every(Number.isSafeInteger) ? numbers : [NaN];
}

/**
 * Returns a size in the largest unit that keeps its value.
 *
 * @param {number} bytes
 */
export function exactSizeText(bytes) {
  const power = [4, 3, 2, 1].find((each) => bytes > 0 && bytes % 1024 ** each === 0);
  return power ? `${bytes / 1024 ** power} ${PREFIXES[power - 1]}iB` : `${bytes} B`;
}

/** @param {string[]} parts */
function sizeOf([, number, prefix, binary]) {
  if (!prefix) return wholeOf(number);
  const unit = (binary ? 1024 : 1000) ** (PREFIXES.indexOf(prefix.toUpperCase()) + 1);
  return Math.round(decimalOf(number) * unit);
}

/** @param {string} text */
function wholeOf(text) {
  if (GROUPED.test(text)) return Number(text.replace(/\D/g, ""));
  return /\.\d{3}$/.test(text) ? NaN : decimalOf(text);
}

/** @param {string} text in which 1,500 could be one and a half, or a thousand times as much */
function decimalOf(text) {
  const value = DECIMAL.test(text) && !GROUPED.test(text) ? Number(text.replace(",", ".")) : NaN;
  return Number.isFinite(value) ? value : NaN;
}

/**
 * Reads a length of time such as 1h30m, in the unit that the name of its field has.
 *
 * @param {string} name
 * @param {string} text
 */
function lengthOf(name, text) {
  if (!/(Seconds|Millis)$/.test(name) || !text || text.replace(PART, "")) return undefined;
  const millis = [...text.matchAll(PART)].reduce((sum, [, number, unit]) => sum + Number(number) * MILLIS[unit], 0);
  return name.endsWith("Seconds") ? millis / 1000 : millis;
}
