// Keeps the submits of an outbox in IndexedDB, for pages and workers.
//
// Each write is one transaction over both object stores, so the browser orders the writes of all tabs. A crash leaves
// all of a write or nothing. "entries" has the submits under rising keys, and "totals" has the sum of their bytes.

/** @import { Entry, Limits, Rejection, StoredEntry } from "./outbox.mjs" */

/** A store for `Outbox`, whose type `Store` has the contract. */
export class IndexedDbStore {
  #name;
  /** @type {Promise<IDBDatabase> | undefined} */
  #database;

  /** @param {string} name of a database that has no other use. Tabs with the same name share the outbox */
  constructor(name) {
    if (typeof name !== "string" || !name) throw new TypeError("The name of the database is missing.");
    this.#name = name;
  }

  /**
   * @param {Entry} entry
   * @param {Limits} limits
   * @returns {Promise<StoredEntry | undefined>}
   */
  add(entry, { maxSubmits, maxBytes }) {
    return this.#transaction("readwrite", async (entries, totals) => {
      const earlier = await resultOf(entries.index("id").get(entry.id));
      if (earlier) return withKey(earlier);
      const bytes = ((await resultOf(totals.get("bytes"))) ?? 0) + entry.bytes;
      if (bytes > maxBytes || (await resultOf(entries.count())) >= maxSubmits) return undefined;
      totals.put(bytes, "bytes");
      return { ...entry, key: String(await resultOf(entries.add(entry))) };
    });
  }

  /** @returns {Promise<StoredEntry[]>} */
  list() {
    return this.#transaction("readonly", async (entries) => (await resultOf(entries.getAll())).map(withKey));
  }

  /**
   * @param {string} key
   * @returns {Promise<StoredEntry | undefined>}
   */
  async get(key) {
    const entry = await this.#transaction("readonly", (entries) => resultOf(entries.get(Number(key))));
    return entry && withKey(entry);
  }

  /**
   * @param {string} key
   * @param {Rejection} rejection
   */
  reject(key, rejection) {
    return this.#transaction("readwrite", async (entries) => {
      const entry = await resultOf(entries.get(Number(key)));
      if (entry) entries.put({ ...entry, rejection });
    });
  }

  /** @param {string} key */
  delete(key) {
    return this.#transaction("readwrite", async (entries, totals) => {
      const entry = await resultOf(entries.get(Number(key)));
      if (!entry) return;
      totals.put((await resultOf(totals.get("bytes"))) - entry.bytes, "bytes");
      entries.delete(Number(key));
    });
  }

  /** @param {() => void} listener */
  async watch(listener) {
    const channel = this.#channel();
    channel.onmessage = () => listener();
    return () => channel.close();
  }

  #channel() {
    return new BroadcastChannel(`restante-outbox/${this.#name}`);
  }

  /**
   * @template T
   * @param {IDBTransactionMode} mode
   * @param {(entries: IDBObjectStore, totals: IDBObjectStore) => Promise<T>} work awaits only its own requests
   * @returns {Promise<T>} after the commit
   */
  async #transaction(mode, work) {
    // A browser can close or lose a connection without an event. A closed connection has begun nothing.
    return this.#attempt(mode, work).catch((error) => {
      if (error?.name !== "InvalidStateError") throw error;
      return this.#attempt(mode, work);
    });
  }

  /**
   * Gives up the connection after a failure, so that the next call opens a new one.
   *
   * @template T
   * @param {IDBTransactionMode} mode
   * @param {(entries: IDBObjectStore, totals: IDBObjectStore) => Promise<T>} work
   */
  async #attempt(mode, work) {
    const opening = (this.#database ??= this.#open());
    const database = await opening;
    try {
      return await this.#commit(database, mode, work);
    } catch (error) {
      database.close();
      if (this.#database === opening) this.#database = undefined;
      throw error;
    }
  }

  /**
   * @template T
   * @param {IDBDatabase} database
   * @param {IDBTransactionMode} mode
   * @param {(entries: IDBObjectStore, totals: IDBObjectStore) => Promise<T>} work
   */
  async #commit(database, mode, work) {
    // By default, a browser confirms a commit before it is on the disk.
    const transaction = database.transaction(["entries", "totals"], mode, { durability: "strict" });
    const committed = new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error ?? new Error("The transaction was aborted."));
    });
    const working = work(transaction.objectStore("entries"), transaction.objectStore("totals"));
    const [result] = await Promise.all([working, committed]);
    if (mode === "readwrite") {
      const channel = this.#channel();
      channel.postMessage("changed");
      channel.close();
    }
    return result;
  }

  async #open() {
    const request = indexedDB.open(this.#name, 1);
    request.onupgradeneeded = () => {
      const entries = request.result.createObjectStore("entries", { keyPath: "position", autoIncrement: true });
      entries.createIndex("id", "id", { unique: true });
      request.result.createObjectStore("totals");
    };
    try {
      const database = await resultOf(request);
      // The browser closes the database if its user clears the data. The next call opens it again.
      database.onclose = database.onversionchange = () => {
        database.close();
        this.#database = undefined;
      };
      return database;
    } catch (error) {
      this.#database = undefined;
      throw error;
    }
  }
}

/**
 * @param {Entry & {position: number}} stored
 * @returns {StoredEntry}
 */
function withKey({ position, ...entry }) {
  return { ...entry, key: String(position) };
}

/**
 * @template T
 * @param {IDBRequest<T>} request
 * @returns {Promise<T>}
 */
function resultOf(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}
