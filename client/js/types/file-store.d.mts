import type { Entry, Limits, Rejection, StoredEntry } from "./outbox.mjs";
/** A store for `Outbox`, whose type `Store` has the contract. */
export declare class FileStore {
    #private;
    /** @param {string} directory on a local disk. It is created, and only its owner can read the files */
    constructor(directory: string);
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
    delete(key: string): Promise<any>;
    /**
     * @param {() => void} listener
     * @returns {Promise<() => void>}
     */
    watch(listener: () => void): Promise<() => void>;
    uptime(): number;
}
