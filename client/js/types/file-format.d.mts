import type { Entry } from "./outbox.mjs";
/** @import { Entry } from "./outbox.mjs" */
/**
 * @param {Entry} entry
 * @returns {Uint8Array}
 */
export declare function formatEntry(entry: Entry): Uint8Array;
/**
 * @param {Uint8Array} content
 * @returns {Entry | undefined} undefined if the content is torn, altered, or of another format
 */
export declare function parseEntry(content: Uint8Array): Entry | undefined;
/**
 * @param {string | Uint8Array} data
 * @returns {string}
 */
export declare function sha256(data: string | Uint8Array): string;
