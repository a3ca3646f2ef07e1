// Keeps the submits of an outbox in a directory, for Node.js. Each submit is a file "<position>-<bytes>-<hash of id>".
//
// There is no lock, so a killed process leaves none, and several processes can share the directory:
// - A file is written in "unfinished", synced, and renamed. Then the directory is synced. So a crash leaves a whole
//   submit, or a torn file in "unfinished" that was never confirmed. A later write deletes that file.
// - A new position is above all stored ones. Only submits that overlap in time can get the same position.
// - An unfinished file reserves its room before the limits are checked, so two processes cannot exceed them.
import { randomUUID } from "node:crypto";
import { watch } from "node:fs";
import { mkdir, open, readdir, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { uptime } from "node:os";
import { dirname, join, resolve } from "node:path";
import { formatEntry, parseEntry, sha256 } from "./file-format.mjs";

/** @import { Entry, Limits, Rejection, StoredEntry } from "./outbox.mjs" */

const ENTRY = /^\d{16}-\d+-[0-9a-f]{32}$/;
const UNFINISHED = /^new-\d+-[0-9a-f-]{36}$/;
/** If a writer is only slow, the deletion of its file makes its rename fail. So it confirms nothing that is lost. */
const ABANDONED_MILLIS = 60_000;

/** A store for `Outbox`, whose type `Store` has the contract. */
export class FileStore {
  #directory;
  #unfinished;
  /** @type {Promise<unknown>} the last operation. They run one by one, which keeps their order and few files open */
  #last = Promise.resolve();
  #created = false;
  /** @type {Set<() => void>} */
  #listeners = new Set();

  /** @param {string} directory on a local disk. It is created, and only its owner can read the files */
  constructor(directory) {
    if (typeof directory !== "string" || !directory) throw new TypeError("The path of the directory is missing.");
    this.#directory = resolve(directory);
    this.#unfinished = join(this.#directory, "unfinished");
  }

  /**
   * @param {Entry} entry
   * @param {Limits} limits
   * @returns {Promise<StoredEntry | undefined>}
   */
  add(entry, { maxSubmits, maxBytes }) {
    return this.#write(() =>
      this.#withUnfinished(entry.bytes, async (file) => {
        // In this order, a file that is renamed meanwhile is in at least one of the lists.
        const reserved = await this.#reservations((await stat(file)).mtimeMs);
        const keys = await this.#keys();
        const hash = sha256(entry.id).slice(0, 32);
        const earlierKey = keys.find((key) => key.endsWith(hash));
        const earlier = earlierKey && (await this.#read(earlierKey));
        if (earlier) return earlier;
        const all = [...reserved, ...keys];
        const bytes = all.reduce((sum, name) => sum + Number(name.split("-")[1]), 0);
        if (all.length > maxSubmits || bytes > maxBytes) return undefined;
        const position = Number.parseInt(keys.at(-1) ?? "0", 10) + 1;
        const key = `${String(position).padStart(16, "0")}-${entry.bytes}-${hash}`;
        await this.#finish(file, key, entry);
        return { ...entry, key };
      }),
    );
  }

  /** @returns {Promise<StoredEntry[]>} */
  list() {
    return this.#inTurn(async () => {
      const entries = [];
      for (const key of await this.#keysWithoutGaps()) entries.push(await this.#read(key));
      return entries.filter((entry) => entry !== undefined);
    });
  }

  /**
   * @param {string} key
   * @returns {Promise<StoredEntry | undefined>}
   */
  get(key) {
    return this.#inTurn(() => this.#read(key));
  }

  /**
   * @param {string} key
   * @param {Rejection} rejection
   */
  reject(key, rejection) {
    return this.#write(async () => {
      const entry = await this.#read(key);
      if (!entry || entry.rejection) return;
      await this.#withUnfinished(0, (file) => this.#finish(file, key, { ...entry, rejection }));
    });
  }

  /** @param {string} key */
  delete(key) {
    return this.#write(() => rm(this.#pathOf(key), { force: true }));
  }

  /**
   * @param {() => void} listener
   * @returns {Promise<() => void>}
   */
  async watch(listener) {
    this.#listeners.add(listener);
    // A system can run out of watches. The outbox then polls for the writes of other processes.
    const start = async () => watch(this.#directory, () => listener()).on("error", () => {});
    const watcher = await this.#inTurn(start).catch(() => undefined);
    return () => {
      this.#listeners.delete(listener);
      watcher?.close();
    };
  }

  uptime() {
    return uptime() * 1_000;
  }

  /**
   * @template T
   * @param {() => Promise<T>} operation
   */
  #inTurn(operation) {
    const result = this.#last.then(() => this.#create()).then(operation);
    this.#last = result.catch(() => (this.#created = false));
    return result;
  }

  /**
   * @template T
   * @param {() => Promise<T>} operation
   */
  #write(operation) {
    return this.#inTurn(async () => {
      const result = await operation();
      await syncDirectory(this.#directory);
      this.#listeners.forEach((listener) => listener());
      return result;
    });
  }

  async #create() {
    if (this.#created) return;
    const first = await mkdir(this.#unfinished, { recursive: true, mode: 0o700 });
    // A new directory is durable only when its parent is synced.
    for (let path = this.#unfinished; first && path.length >= first.length; path = dirname(path)) {
      await syncDirectory(dirname(path));
    }
    this.#created = true;
  }

  /**
   * @template T
   * @param {number} bytes
   * @param {(file: string) => Promise<T>} work
   */
  async #withUnfinished(bytes, work) {
    const file = join(this.#unfinished, `new-${bytes}-${randomUUID()}`);
    await writeFile(file, "", { flag: "wx", mode: 0o600 });
    try {
      return await work(file);
    } finally {
      await rm(file, { force: true });
    }
  }

  /**
   * @param {string} file
   * @param {string} key
   * @param {Entry} entry
   */
  async #finish(file, key, entry) {
    const handle = await open(file, "r+");
    try {
      await handle.writeFile(formatEntry(entry));
      await handle.sync();
    } finally {
      await handle.close();
    }
    await rename(file, this.#pathOf(key));
  }

  /**
   * Returns the names of the unfinished files, and deletes those that a crash has left.
   *
   * @param {number} now by the clock of the file system, which can differ from that of the program
   */
  async #reservations(now) {
    const names = [];
    for (const name of (await readdir(this.#unfinished)).filter((other) => UNFINISHED.test(other))) {
      const file = join(this.#unfinished, name);
      const status = await stat(file).catch(ignoreMissing);
      // The clock of a handheld can jump in both directions.
      if (status && Math.abs(now - status.mtimeMs) > ABANDONED_MILLIS) await rm(file, { force: true });
      else if (status) names.push(name);
    }
    return names;
  }

  async #keys() {
    return (await readdir(this.#directory)).filter((name) => ENTRY.test(name)).sort();
  }

  /**
   * While another process adds two files, a listing can have the second one without the first one. So a key counts only
   * if the previous listing had it too: all submits before it were then stored before this listing began.
   */
  async #keysWithoutGaps() {
    const first = new Set(await this.#keys());
    for (let previous = first; ; ) {
      const keys = await this.#keys();
      const older = keys.slice(0, keys.map((key) => first.has(key)).lastIndexOf(true) + 1);
      if (older.every((key) => previous.has(key))) return older;
      previous = new Set(keys);
    }
  }

  /**
   * @param {string} key
   * @returns {Promise<StoredEntry | undefined>}
   */
  async #read(key) {
    const content = await readFile(this.#pathOf(key)).catch(ignoreMissing);
    return content && { ...(parseEntry(content) ?? damaged(key)), key };
  }

  /** @param {string} key */
  #pathOf(key) {
    if (!ENTRY.test(key)) throw new TypeError(`"${key}" is no key of this store.`);
    return join(this.#directory, key);
  }
}

/**
 * Returns a rejected entry in place of one that cannot be read, so that its loss is visible and blocks nothing.
 *
 * @param {string} key
 * @returns {Entry}
 */
function damaged(key) {
  const rejection = { code: "STORE_DAMAGED", detail: `The file ${key} is damaged, so its submit cannot be sent.` };
  return { id: key, mailbox: "", request: { messageId: "", body: "" }, storedAt: "", bytes: 0, rejection };
}

/** @param {string} directory */
async function syncDirectory(directory) {
  // Windows cannot sync a directory.
  if (process.platform === "win32") return;
  const handle = await open(directory, "r");
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}

/** @param {{code?: string}} error */
function ignoreMissing(error) {
  if (error.code !== "ENOENT") throw error;
  return undefined;
}
