import { RestanteError } from "./restante-device.mjs";
import type { Accepted, Device, Handler, SubmitFields, SubmitRequest } from "./restante-device.mjs";
export type Rejection = {
    code: string;
    detail: string;
};
export type Limits = {
    maxSubmits: number;
    maxBytes: number;
};
export type Entry = {
    /**
     * equal for equal devices, mailboxes and message ids
     */
    id: string;
    /**
     * absent if the entry is damaged
     */
    device?: string;
    mailbox: string;
    request: SubmitRequest;
    storedAt: string;
    /**
     * of the store at `storedAt`, if the submit has a time to live
     */
    uptime?: number;
    /**
     * the latest possible time of the server at `storedAt`, if it has one and that is known
     */
    serverTime?: number;
    /**
     * its share of `maxBytes`
     */
    bytes: number;
    rejection?: Rejection;
};
export type StoredEntry = Entry & {
    key: string;
};
export type ListedEntry = StoredEntry & {
    earlierVersions: string[];
};
export type Store = {
    /**
     * appends in the order of the
     * calls. Returns the entry with this id, which can be an earlier one, or undefined if there is no room
     */
    add: (entry: Entry, limits: Limits) => Promise<StoredEntry | undefined>;
    /**
     * oldest first, and never an entry without those before it
     */
    list: () => Promise<StoredEntry[]>;
    get: (key: string) => Promise<StoredEntry | undefined>;
    reject: (key: string, rejection: Rejection) => Promise<void>;
    delete: (key: string) => Promise<void>;
    /**
     * reports the writes of all users of the store, until
     * the returned function is called
     */
    watch: (listener: () => void) => Promise<() => void>;
    /**
     * the milliseconds since the machine has started
     */
    uptime?: () => number;
};
export type StoredFields = {
    /**
     * identifies the submit for `delete`
     */
    key: string;
    mailbox: string;
    messageId: string;
    body: Uint8Array;
    /**
     * decodes the body as UTF-8
     */
    text: () => string;
    /**
     * by the clock of the device
     */
    storedAt: string;
    /**
     * why the submit is not sent any more. Absent while it waits
     */
    rejection?: Rejection;
};
export type StoredSubmit = SubmitFields & StoredFields;
export type OutboxOptions = {
    /**
     * 1,000 by default. Rejected submits count
     */
    maxSubmits?: number;
    /**
     * 32 MiB by default. A submit counts as JSON, with its body in base64
     */
    maxBytes?: number;
    /**
     * runs before a sent submit is deleted. It
     * can run again for the same submit: after it has thrown, after a crash, or in another tab
     */
    onSent?: (submit: StoredSubmit, accepted: Accepted) => unknown;
};
export type SyncResult = {
    /**
     * false if something may still wait, in the outbox or in the mailbox
     */
    done: boolean;
    sent: number;
    received: number;
    /**
     * the submits that still wait
     */
    waiting: number;
    /**
     * the rejected submits in the outbox, also those of earlier calls
     */
    rejected: number;
    /**
     * the failures that a later call may not have
     */
    failures: RestanteError[];
};
/**
 * @typedef {{code: string, detail: string}} Rejection
 * @typedef {{maxSubmits: number, maxBytes: number}} Limits
 *
 * @typedef {object} Entry a submit, as a store keeps it
 * @property {string} id equal for equal devices, mailboxes and message ids
 * @property {string} [device] absent if the entry is damaged
 * @property {string} mailbox
 * @property {SubmitRequest} request
 * @property {string} storedAt
 * @property {number} [uptime] of the store at `storedAt`, if the submit has a time to live
 * @property {number} [serverTime] the latest possible time of the server at `storedAt`, if it has one and that is known
 * @property {number} bytes its share of `maxBytes`
 * @property {Rejection} [rejection]
 *
 * @typedef {Entry & {key: string}} StoredEntry
 * @typedef {StoredEntry & {earlierVersions: string[]}} ListedEntry has the keys of the entries that it replaces
 *
 * @typedef {object} Store Each write is atomic, and durable when its promise resolves.
 * @property {(entry: Entry, limits: Limits) => Promise<StoredEntry | undefined>} add appends in the order of the
 *   calls. Returns the entry with this id, which can be an earlier one, or undefined if there is no room
 * @property {() => Promise<StoredEntry[]>} list oldest first, and never an entry without those before it
 * @property {(key: string) => Promise<StoredEntry | undefined>} get
 * @property {(key: string, rejection: Rejection) => Promise<void>} reject
 * @property {(key: string) => Promise<void>} delete
 * @property {(listener: () => void) => Promise<() => void>} watch reports the writes of all users of the store, until
 *   the returned function is called
 * @property {() => number} [uptime] the milliseconds since the machine has started
 *
 * @typedef {object} StoredFields
 * @property {string} key identifies the submit for `delete`
 * @property {string} mailbox
 * @property {string} messageId
 * @property {Uint8Array} body
 * @property {() => string} text decodes the body as UTF-8
 * @property {string} storedAt by the clock of the device
 * @property {Rejection} [rejection] why the submit is not sent any more. Absent while it waits
 *
 * @typedef {SubmitFields & StoredFields} StoredSubmit
 *
 * @typedef {object} OutboxOptions
 * @property {number} [maxSubmits] 1,000 by default. Rejected submits count
 * @property {number} [maxBytes] 32 MiB by default. A submit counts as JSON, with its body in base64
 * @property {(submit: StoredSubmit, accepted: Accepted) => unknown} [onSent] runs before a sent submit is deleted. It
 *   can run again for the same submit: after it has thrown, after a crash, or in another tab
 *
 * @typedef {object} SyncResult
 * @property {boolean} done false if something may still wait, in the outbox or in the mailbox
 * @property {number} sent
 * @property {number} received
 * @property {number} waiting the submits that still wait
 * @property {number} rejected the rejected submits in the outbox, also those of earlier calls
 * @property {RestanteError[]} failures the failures that a later call may not have
 */
export declare class Outbox {
    #private;
    /**
     * @param {Device} device
     * @param {Store} store
     * @param {OutboxOptions} [options]
     */
    constructor(device: Device, store: Store, options?: OutboxOptions);
    /**
     * Stores a submit, and resolves when it is durable on this device. `run` or `sync` sends it. If the outbox has the
     * message id for this mailbox already, it stores nothing.
     *
     * @param {string} mailbox
     * @param {string | Uint8Array | ArrayBuffer} body a string is sent as text in UTF-8
     * @param {SubmitFields} [fields]
     * @returns {Promise<StoredSubmit>}
     */
    submit(mailbox: string, body: string | Uint8Array | ArrayBuffer, fields?: SubmitFields): Promise<StoredSubmit>;
    /**
     * Leaves out a rejected submit if a later one has its `replaceKey`, because a retry would replace the later version.
     *
     * @returns {Promise<StoredSubmit[]>} the waiting and the rejected submits, oldest first
     */
    list(): Promise<StoredSubmit[]>;
    /**
     * Deletes a submit. If it was waiting, an earlier attempt may have stored it in its mailbox.
     *
     * @param {{key: string}} submit
     */
    delete(submit: {
        key: string;
    }): Promise<void>;
    /**
     * Sends the submits, also those of other tabs and processes, until the device is closed. Retries without a time
     * limit. Rejects if a fixed token is refused, and keeps the submits then.
     *
     * @param {{onChange?: (submits: StoredSubmit[]) => void}} [options] `onChange` gets the list at the start, and after
     *   changes
     */
    run({ onChange }?: {
        onChange?: (submits: StoredSubmit[]) => void;
    }): Promise<void>;
    /**
     * Sends the waiting submits, handles the pending envelopes, sends what the handler has submitted, and returns. It
     * opens no stream and waits for no retry, so it suits a background task. Rejects only after a permanent failure.
     *
     * @param {Handler} [handler] as for `receive`. Without it, nothing is fetched
     * @param {{limitMillis?: number}} [options] after `limitMillis`, 25 s by default, no further submit or batch begins
     * @returns {Promise<SyncResult>}
     */
    sync(handler?: Handler, { limitMillis }?: {
        limitMillis?: number;
    }): Promise<SyncResult>;
}
