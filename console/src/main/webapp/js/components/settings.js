import { exactDurationText, numberText } from "../format.js";
import { html } from "../html.js";
import { exactSizeText } from "../numbers.js";
import { T } from "../text.js";
import { stateText } from "./badge.js";
import { ProtectedParts } from "./content.js";
import { Facts } from "./facts.js";
import { Panel } from "./panel.js";
/** @import { Field, Item, View } from "../types.js" */

const UNLIMITED_IF_0 = [
  "retainSeconds",
  "pinSeconds",
  "ttlSeconds",
  "defaultTtlSeconds",
  "maxReplaceDelaySeconds",
  "maxInFlightPerKey",
  "maxLeasesPerSecond",
  "maxPendingCountPerSender",
  "maxPendingBytesPerSender",
];

/**
 * The settings of a resource.
 *
 * @param {{of: Item, fields: Field[], more?: [string, View][]}} props
 */
export function Settings({ of, fields, more = [] }) {
  const facts = fields.map((field) => [field.label.replace(/ \(.*\)$/, ""), settingText(field.name, of[field.name])]);
  const parts = of.protected && html`<${ProtectedParts} of=${of.protected} />`;
  return html`<${Panel} title=${T.settings}><${Facts} of=${[...more, ...facts, [T.protected, parts]]} /><//>`;
}

/**
 * The name of a setting has its unit.
 *
 * @param {string} name
 * @param {unknown} value
 */
function settingText(name, value) {
  if (typeof value === "boolean") return value ? T.yes : T.no;
  if (name.endsWith("Queue")) return value || undefined;
  if (typeof value === "string") return /^[A-Z_]{4,}$/.test(value) ? stateText(value) : value;
  if (typeof value !== "number") return undefined;
  if (value === 0 && UNLIMITED_IF_0.includes(name)) return T.noLimit;
  if (value === 0 && name === "maxMoves") return numberText(1);
  if (name.includes("Bytes")) return exactSizeText(value);
  if (name.endsWith("Millis")) return exactDurationText(value);
  if (name.endsWith("Seconds")) return exactDurationText(value * 1_000);
  return Number.isInteger(value) ? numberText(value) : String(value);
}
