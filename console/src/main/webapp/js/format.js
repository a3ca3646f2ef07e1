/** Numbers, sizes and times as text. */

import { fill } from "./html.js";
import { T } from "./text.js";
/** @import { Item } from "./types.js" */

const NUMBERS = new Intl.NumberFormat("en-US", { maximumFractionDigits: 1 });
const SHORT_NUMBERS = new Intl.NumberFormat("en-US", { notation: "compact", maximumFractionDigits: 1 });
const SIZES = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];

/** @type {[number, number, string][]} from which number of seconds a unit is used, its length, and its name */
const UNITS = [
  [2 * 86_400, 86_400, T.daysUnit],
  [2 * 3_600, 3_600, T.hoursUnit],
  [120, 60, T.minutesUnit],
  [0, 1, T.secondsUnit],
];

/** Stands for a value that is absent. */
export const NONE = "–";

/** @param {number | undefined} value */
export function numberText(value) {
  return value === undefined ? NONE : NUMBERS.format(value);
}

/** @param {number} value */
export function shortNumberText(value) {
  return SHORT_NUMBERS.format(value);
}

/**
 * Returns a number with its noun.
 *
 * @param {number} count
 * @param {string[]} noun the singular and the plural
 */
export function counted(count, noun) {
  return `${numberText(count)} ${noun[count === 1 ? 0 : 1]}`;
}

/** @param {number | undefined} bytes */
export function sizeText(bytes) {
  if (bytes === undefined) return NONE;
  const power = Math.min(SIZES.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${NUMBERS.format(bytes / 1024 ** power)} ${SIZES[power]}`;
}

/** @param {number | undefined} seconds */
export function durationText(seconds) {
  if (seconds === undefined) return NONE;
  const [, length, name] = UNITS.find(([from]) => Math.abs(seconds) >= from) ?? UNITS[0];
  return `${NUMBERS.format(Math.floor(Math.abs(seconds) / length))} ${name}`;
}

/**
 * Returns a duration in the largest unit that keeps its value, as a setting needs it.
 *
 * @param {number} millis
 */
export function exactDurationText(millis) {
  const unit = UNITS.find(([from, length]) => millis >= from * 1_000 && millis % (length * 1_000) === 0);
  return unit ? `${numberText(millis / 1_000 / unit[1])} ${unit[2]}` : `${numberText(millis)} ${T.millisUnit}`;
}

/**
 * Returns a local time without the parts that it has in common with now. Within an hour from now, it has seconds.
 *
 * @param {Date} time
 */
export function timeText(time) {
  const now = new Date();
  if (Math.abs(time.getTime() - now.getTime()) < 3_600_000) return time.toLocaleTimeString("en-GB");
  const clock = time.toLocaleTimeString("en-GB", { timeStyle: "short" });
  if (time.toDateString() === now.toDateString()) return fill(T.todayAt, { time: clock });
  const year = time.getFullYear() === now.getFullYear() ? undefined : "numeric";
  return `${time.toLocaleDateString("en-GB", { day: "numeric", month: "short", year })}, ${clock}`;
}

/**
 * Returns a time some seconds ago, as the API takes it. It changes only once a minute, so that a path with it is stable.
 *
 * @param {number} seconds
 */
export function secondsAgo(seconds) {
  return new Date(Math.ceil(Date.now() / 60_000) * 60_000 - seconds * 1_000).toISOString();
}

/**
 * Returns the sum of a field.
 *
 * @param {Item[]} items
 * @param {string} field
 */
export function sumOf(items, field) {
  return items.reduce((sum, item) => sum + item[field], 0);
}

/** Returns 128 random bits as text. `crypto.randomUUID` is missing on pages without TLS. */
export function randomText() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/**
 * Returns the beginning of a commit, which is enough to find it.
 *
 * @param {string} commit
 */
export function commitText(commit) {
  return commit.slice(0, 8);
}
