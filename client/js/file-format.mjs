// The content of a file of the FileStore: a line with the format and the SHA-256 of the rest, then an entry as JSON.
import { createHash } from "node:crypto";

/** @import { Entry } from "./outbox.mjs" */

/**
 * @param {Entry} entry
 * @returns {Uint8Array}
 */
export function formatEntry(entry) {
  const json = Buffer.from(JSON.stringify(entry));
  return Buffer.concat([headerOf(json), json]);
}

/**
 * @param {Uint8Array} content
 * @returns {Entry | undefined} undefined if the content is torn, altered, or of another format
 */
export function parseEntry(content) {
  const start = content.indexOf(0x0a) + 1;
  const json = content.subarray(start);
  return headerOf(json).equals(content.subarray(0, start)) ? JSON.parse(new TextDecoder().decode(json)) : undefined;
}

/**
 * @param {string | Uint8Array} data
 * @returns {string}
 */
export function sha256(data) {
  return createHash("sha256").update(data).digest("hex");
}

/** @param {Uint8Array} json */
function headerOf(json) {
  return Buffer.from(`restante-outbox 1 ${sha256(json)}\n`);
}
