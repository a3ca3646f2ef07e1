// A persistent outbox for a device: it stores each submit first, and sends it when Restante can be reached.
//
// Senders take no lock, so a frozen tab or a killed process blocks nobody. Each sender sends only the oldest waiting
// submit of a mailbox, and deletes it after Restante has confirmed it. If two senders send the same submit, or one
// crashes before the deletion, Restante recognizes the message id. So the order holds, and nothing is stored twice.
import { FOR_OUTBOX, RestanteError } from "./restante-device.mjs";

/** @import { Accepted, Device, Envelope, Handler, SubmitFields, SubmitRequest } from "./restante-device.mjs" */

const DEFAULT_LIMITS = { maxSubmits: 1_000, maxBytes: 32 * 1024 * 1024 };
/** No mailbox takes a larger body. */
const MAX_BODY_BYTES = 4 * 1024 * 1024;
/** Another sender can crash between its write and its notification. */
const POLL_MILLIS = 30_000;
/** After this time, `sync` fetches while it still sends. So a backlog in the outbox does not keep the mail away. */
const SEND_FIRST_MILLIS = 5_000;
/** Clocks that differ by less than this agree. */
const CLOCK_TOLERANCE_MILLIS = 5_000;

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

export class Outbox {
  #device;
  #store;
  #limits;
  #onSent;
  #running = false;
  /** @type {Map<string, number>} when this object first saw each entry, by `performance.now` */
  #firstSeen = new Map();

  /**
   * @param {Device} device
   * @param {Store} store
   * @param {OutboxOptions} [options]
   */
  constructor(device, store, options = {}) {
    if (!device?.[FOR_OUTBOX]) throw new TypeError("The first argument must be a Device.");
    if (typeof store?.add !== "function") throw new TypeError("The second argument must be a store.");
    const { maxSubmits = DEFAULT_LIMITS.maxSubmits, maxBytes = DEFAULT_LIMITS.maxBytes, onSent } = options;
    this.#limits = { maxSubmits, maxBytes };
    for (const [option, value] of Object.entries(this.#limits)) {
      if (!Number.isSafeInteger(value) || value < 1) throw new TypeError(`"${option}" must be an integer above 0.`);
    }
    this.#device = device[FOR_OUTBOX];
    this.#store = store;
    this.#onSent = onSent;
  }

  /**
   * Stores a submit, and resolves when it is durable on this device. `run` or `sync` sends it. If the outbox has the
   * message id for this mailbox already, it stores nothing.
   *
   * @param {string} mailbox
   * @param {string | Uint8Array | ArrayBuffer} body a string is sent as text in UTF-8
   * @param {SubmitFields} [fields]
   * @returns {Promise<StoredSubmit>}
   */
  async submit(mailbox, body, fields = {}) {
    const entry = this.#toEntry(mailbox, body, fields);
    const stored = await inStore(this.#store.add(entry, this.#limits));
    const { messageId } = entry.request;
    if (!stored) throw new RestanteError({ code: "OUTBOX_FULL", detail: await this.#describeFullStore(), messageId });
    this.#noteSeen(stored);
    if (stored.rejection) throw new RestanteError({ ...stored.rejection, messageId });
    if (stored.request.body !== entry.request.body) {
      const detail = "The outbox has this message id with another body. Use a new id.";
      throw new RestanteError({ code: "MESSAGE_ID_CONFLICT", detail, messageId });
    }
    return this.#toSubmit(stored);
  }

  /**
   * Leaves out a rejected submit if a later one has its `replaceKey`, because a retry would replace the later version.
   *
   * @returns {Promise<StoredSubmit[]>} the waiting and the rejected submits, oldest first
   */
  async list() {
    return (await this.#entries()).map((entry) => this.#toSubmit(entry));
  }

  /**
   * Deletes a submit. If it was waiting, an earlier attempt may have stored it in its mailbox.
   *
   * @param {{key: string}} submit
   */
  async delete(submit) {
    if (typeof submit?.key !== "string") throw new TypeError('Pass a submit that "list" or "submit" has returned.');
    await inStore(this.#store.delete(submit.key));
  }

  /**
   * Sends the submits, also those of other tabs and processes, until the device is closed. Retries without a time
   * limit. Rejects if a fixed token is refused, and keeps the submits then.
   *
   * @param {{onChange?: (submits: StoredSubmit[]) => void}} [options] `onChange` gets the list at the start, and after
   *   changes
   */
  async run({ onChange } = {}) {
    if (this.#running) throw new TypeError("This outbox runs already.");
    this.#running = true;
    /** @type {Map<string, Promise<unknown>>} for each mailbox, the submits that are being sent */
    const sending = new Map();
    /** @type {unknown[]} */
    const fatal = [];
    const stopped = () => this.#device.isClosed() || fatal.length > 0;
    /** @type {(value?: unknown) => void} */
    let wake = () => {};
    // Without notifications, the poll finds the submits of others.
    const unwatch = await this.#store.watch(() => wake()).catch(() => () => {});
    try {
      while (!stopped()) {
        const changed = new Promise((resolve) => (wake = resolve));
        let listMillis = 0;
        const list = async () => {
          const start = performance.now();
          return this.#entries().finally(() => (listMillis = performance.now() - start));
        };
        const entries = (await this.#retry(list, stopped)) ?? [];
        if (stopped()) break;
        onChange?.(entries.map((entry) => this.#toSubmit(entry)));
        for (const [mailbox, waiting] of waitingByMailbox(entries)) {
          if (sending.has(mailbox)) continue;
          const sent = this.#sendWithRetries(waiting, stopped).catch((error) => fatal.push(error));
          sending.set(
            mailbox,
            sent.then(() => wake(sending.delete(mailbox))),
          );
        }
        // Each sent submit is a change. This pause keeps the lists of a large outbox from slowing the sender.
        await this.#device.waitAtMost(new Promise(() => {}), Math.min(4 * listMillis, 1_000));
        await this.#device.waitAtMost(changed, POLL_MILLIS);
      }
      if (fatal.length > 0) throw fatal[0];
    } finally {
      // Stops the other mailboxes before their next attempt.
      fatal.push(undefined);
      unwatch();
      this.#running = false;
    }
  }

  /**
   * Sends the waiting submits, handles the pending envelopes, sends what the handler has submitted, and returns. It
   * opens no stream and waits for no retry, so it suits a background task. Rejects only after a permanent failure.
   *
   * @param {Handler} [handler] as for `receive`. Without it, nothing is fetched
   * @param {{limitMillis?: number}} [options] after `limitMillis`, 25 s by default, no further submit or batch begins
   * @returns {Promise<SyncResult>}
   */
  async sync(handler, { limitMillis = 25_000 } = {}) {
    if (!(limitMillis > 0)) throw new TypeError('"limitMillis" must be a number above 0.');
    const deadline = performance.now() + limitMillis;
    const result = { sent: 0, received: 0, failures: /** @type {RestanteError[]} */ ([]) };
    const note = (/** @type {unknown} */ error) => {
      if (!(error instanceof RestanteError && error.retryable)) throw error;
      result.failures.push(error);
      return false;
    };
    /** @type {Set<string>} the mailboxes that have failed in this call */
    const failed = new Set();
    const sendTo = async (/** @type {[string, ListedEntry[]]} */ [mailbox, waiting]) => {
      try {
        for (const entry of failed.has(mailbox) ? [] : waiting) {
          if (performance.now() < deadline && (await this.#send(entry))) result.sent++;
        }
      } catch (error) {
        failed.add(mailbox);
        note(error);
      }
    };
    const sendAll = async () => {
      const outcomes = await Promise.allSettled([...waitingByMailbox(await this.#entries())].map(sendTo));
      for (const outcome of outcomes) if (outcome.status === "rejected") throw outcome.reason;
    };
    const count = async (/** @type {Envelope} */ envelope) => {
      await handler?.(envelope);
      result.received++;
    };

    const sending = sendAll();
    const ended = sending.then(() => "sent").catch(() => "failed");
    const fetchAll = async () => {
      if (!handler) return true;
      const outcome = await this.#device.waitAtMost(ended, Math.min(SEND_FIRST_MILLIS, limitMillis / 2));
      return outcome !== "failed" && this.#device.pull(count, deadline).catch(note);
    };
    const fetched = await fetchAll().finally(() => sending);
    if (result.received > 0) await sendAll();
    const entries = await this.#entries();
    const rejected = entries.filter(({ rejection }) => rejection).length;
    const waiting = entries.length - rejected;
    return { done: fetched && waiting === 0, ...result, waiting, rejected };
  }

  /**
   * @param {ListedEntry[]} waiting of one mailbox
   * @param {() => boolean} stopped
   */
  async #sendWithRetries(waiting, stopped) {
    for (const entry of waiting) await this.#retry(() => this.#send(entry), stopped);
  }

  /**
   * @template T
   * @param {() => Promise<T>} action
   * @param {() => boolean} stopped
   */
  async #retry(action, stopped) {
    for (let failures = 0; !stopped(); failures++) {
      try {
        return await action();
      } catch (error) {
        if (!(error instanceof RestanteError)) throw error;
        if (!stopped()) await this.#device.backOff(error, failures);
      }
    }
  }

  /**
   * Makes one attempt. Returns true if Restante has the submit. Throws if the submit still waits.
   *
   * @param {ListedEntry} listed
   */
  async #send({ key, earlierVersions }) {
    // Since the list was read, another sender may have sent or rejected this submit, and sent later ones.
    const entry = await inStore(this.#store.get(key));
    if (!entry || entry.rejection) return false;
    const { messageId } = entry.request;
    // Only this entry keeps them out of the list, so they go first. A crash in between leaves this entry waiting.
    for (const earlier of earlierVersions) {
      if ((await inStore(this.#store.get(earlier)))?.rejection) await inStore(this.#store.delete(earlier));
    }
    let accepted;
    try {
      accepted = await this.#device.submitOnce(entry.mailbox, entry.request, await this.#ageOf(entry));
    } catch (thrown) {
      const error = /** @type {RestanteError} */ (thrown);
      // A proxy or the login page of a network says nothing about the submit, except that it is too large.
      const retryable = error.retryable || (error.code.startsWith("HTTP_") && error.code !== "HTTP_413");
      if (retryable || error.code === "UNAUTHENTICATED" || error.code === "CLOSED") {
        throw new RestanteError({ ...error, retryable, messageId }, error.cause);
      }
      await inStore(this.#store.reject(key, { code: error.code, detail: error.detail }));
      return false;
    }
    try {
      await this.#onSent?.(this.#toSubmit(entry), accepted);
    } catch (cause) {
      const detail = '"onSent" has thrown an error. It gets the submit again.';
      throw new RestanteError({ code: "HANDLER_FAILED", detail, retryable: true, messageId }, cause);
    }
    await inStore(this.#store.delete(key));
    return true;
  }

  /**
   * Returns the time that an entry with a time to live has certainly waited. The clock of the device proves nothing: it
   * jumps by years if the network corrects it after an empty battery.
   *
   * @param {StoredEntry} entry
   */
  async #ageOf(entry) {
    const { request, storedAt, uptime, serverTime } = entry;
    if (!request.ttlSeconds) return 0;
    const byDevice = Date.now() - Date.parse(storedAt);
    const byProgram = performance.now() - this.#noteSeen(entry);
    const byMachine = Math.min(uptimeSince(uptime, this.#store.uptime?.()), byDevice);
    const proven = () => {
      const now = this.#device.serverTime()?.earliest;
      return Math.max(byProgram, byMachine, now && serverTime ? now - serverTime : 0);
    };
    if (serverTime && proven() < request.ttlSeconds * 1_000 && Math.abs(byDevice - proven()) > CLOCK_TOLERANCE_MILLIS) {
      await this.#device.readServerTime().catch((/** @type {RestanteError} */ error) => {
        // A device that may only submit still sends.
        if (error.retryable && !error.code.startsWith("HTTP_4")) throw error;
      });
    }
    return proven();
  }

  /**
   * Returns when this object first saw the entry.
   *
   * @param {StoredEntry} entry
   */
  #noteSeen(entry) {
    const seen = this.#firstSeen.get(instanceOf(entry)) ?? performance.now();
    if (entry.request.ttlSeconds) this.#firstSeen.set(instanceOf(entry), seen);
    return seen;
  }

  /** Leaves out the submits of other devices, which would get the wrong sender. */
  async #entries() {
    const entries = (await inStore(this.#store.list())).filter((entry) => this.#isOwn(entry));
    const present = new Set(entries.map(instanceOf));
    for (const instance of this.#firstSeen.keys()) if (!present.has(instance)) this.#firstSeen.delete(instance);
    entries.forEach((entry) => this.#noteSeen(entry));
    return withoutReplaced(entries);
  }

  /** @param {StoredEntry} entry */
  #isOwn({ device }) {
    return device === undefined || device === this.#device.identity;
  }

  async #describeFullStore() {
    const { maxSubmits, maxBytes } = this.#limits;
    const full = `The outbox holds ${maxSubmits} submits or ${maxBytes} bytes.`;
    const others = (await inStore(this.#store.list())).filter((entry) => !this.#isOwn(entry));
    if (others.length === 0) return `${full} Send some, or delete rejected ones.`;
    const devices = [...new Set(others.map(({ device }) => device))].join(", ");
    return (
      `${full} The store has ${others.length} submits of other devices, which this device cannot list: ${devices}. ` +
      "Send or delete them as these devices, or give each device its own store."
    );
  }

  /**
   * @param {string} name
   * @param {string | Uint8Array | ArrayBuffer} body
   * @param {SubmitFields} fields
   * @returns {Entry}
   */
  #toEntry(name, body, fields) {
    if ((typeof body === "string" ? new Blob([body]).size : body?.byteLength) > MAX_BODY_BYTES) {
      throw new RestanteError({ code: "ENVELOPE_TOO_LARGE", detail: "A body has at most 4 MiB. Send it in parts." });
    }
    const request = this.#device.toRequest(name, body, fields);
    // Restante ignores spaces around a name, so both spellings need one order.
    const mailbox = name.trim();
    const device = this.#device.identity;
    return {
      id: JSON.stringify([device, mailbox, request.messageId]),
      device,
      mailbox,
      request,
      storedAt: new Date().toISOString(),
      ...(request.ttlSeconds && { uptime: this.#store.uptime?.(), serverTime: this.#device.serverTime()?.latest }),
      bytes: JSON.stringify(request).length,
    };
  }

  /**
   * @param {StoredEntry} entry
   * @returns {StoredSubmit}
   */
  #toSubmit({ key, mailbox, request, storedAt, rejection }) {
    return { ...this.#device.withBody(request), key, mailbox, storedAt, ...(rejection && { rejection }) };
  }
}

/**
 * Leaves out each rejected entry that a later entry replaces.
 *
 * @param {StoredEntry[]} entries
 * @returns {ListedEntry[]}
 */
function withoutReplaced(entries) {
  /** @type {Map<string, ListedEntry>} the last version so far, for each mailbox and replace key */
  const versions = new Map();
  const replaced = new Set();
  const listed = entries.map((entry) => {
    const own = { ...entry, earlierVersions: /** @type {string[]} */ ([]) };
    if (!entry.request.replaceKey) return own;
    const job = `${entry.mailbox} ${entry.request.replaceKey}`;
    const previous = versions.get(job);
    // A version that still waits deletes its own earlier versions before it is sent.
    if (previous) own.earlierVersions = [...(previous.rejection ? previous.earlierVersions : []), previous.key];
    if (previous?.rejection) replaced.add(previous);
    versions.set(job, own);
    return own;
  });
  return listed.filter((entry) => !replaced.has(entry));
}

/**
 * Returns the least time that has passed between two readings of the uptime. The machine may have restarted.
 *
 * @param {number | undefined} then
 * @param {number | undefined} now
 */
function uptimeSince(then, now) {
  if (then === undefined || now === undefined) return 0;
  return now >= then ? now - then : now;
}

/**
 * A store can use a key again, after its entry was deleted.
 *
 * @param {StoredEntry} entry
 */
function instanceOf({ key, storedAt }) {
  return `${key} ${storedAt}`;
}

/** @param {ListedEntry[]} entries */
function waitingByMailbox(entries) {
  /** @type {Map<string, ListedEntry[]>} */
  const mailboxes = new Map();
  for (const entry of entries.filter(({ rejection }) => !rejection)) {
    if (!mailboxes.has(entry.mailbox)) mailboxes.set(entry.mailbox, []);
    mailboxes.get(entry.mailbox)?.push(entry);
  }
  return mailboxes;
}

/**
 * @template T
 * @param {Promise<T>} operation
 */
function inStore(operation) {
  return operation.catch((cause) => {
    const detail = `The store of the outbox has failed: ${cause?.message || cause?.name || cause}`;
    throw new RestanteError({ code: "STORE_FAILED", detail, retryable: true }, cause);
  });
}
