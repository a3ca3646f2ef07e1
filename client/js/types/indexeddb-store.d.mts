import type { Entry, Limits, Rejection, StoredEntry } from "./outbox.mjs";
/** @import { Entry, Limits, Rejection, StoredEntry } from "./outbox.mjs" */
/** A store for `Outbox`, whose type `Store` has the contract. */
export declare class IndexedDbStore {
    #private;
    /** @param {string} name of a database that has no other use. Tabs with the same name share the outbox */
    constructor(name: string);
    /**
     * @param {Entry} entry
     * @param {Limits} limits
     * @returns {Promise<StoredEntry | undefined>}
     */
    add(entry: Entry, { maxSubmits, maxBytes }: Limits): Promise<StoredEntry | undefined>;
    /** @returns {Promise<StoredEntry[]>} */
    list(): Promise<StoredEntry[]>;
    /**
     * @param {string} key
     * @returns {Promise<StoredEntry | undefined>}
     */
    get(key: string): Promise<StoredEntry | undefined>;
    /**
     * @param {string} key
     * @param {Rejection} rejection
     */
    reject(key: string, rejection: Rejection): Promise<void>;
    /** @param {string} key */
    delete(key: string): Promise<void>;
    /** @param {() => void} listener */
    watch(listener: () => void): Promise<() => void>;
}
