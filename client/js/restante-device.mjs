// A client of Restante for one device. It has no dependencies, so copy this file into your project.
// It needs Node.js 26 or newer, or a browser. Guide: docs/guides/devices.md in Restante.

const MAX_WAITING_SUBMITS = 1_000;
const MAX_REMEMBERED_ENVELOPES = 10_000;
const MAX_ACKNOWLEDGEMENT_BATCH = 100;
const ACKNOWLEDGEMENT_BATCH_MILLIS = 1_000;
const MAX_RETRY_AFTER_MILLIS = 3_600_000;
/** The largest envelope has 4 MiB, and base64 adds a third. */
const MAX_EVENT_CHARACTERS = 8 * 1024 * 1024;
const MAX_READ_AHEAD_BYTES = 256 * 1024;
/** The largest page has bodies of 8 MiB. */
const MAX_RESPONSE_CHARACTERS = 32 * 1024 * 1024;
const MAX_PAGE_ENVELOPES = 100;
/** The size of a page follows the link, so that a page takes about this time. */
const PAGE_MILLIS = 5_000;
const LONG_POLL_SECONDS = 20;
/** If streams do not get through, the client polls for this time, and then tries a stream again. */
const POLLING_MILLIS = 900_000;
/** A server begins a stream at once. If a request fails only after this time, a proxy may have held it back. */
const HELD_STREAM_MILLIS = 10_000;
/** The default of the server's `restante.mailbox.ttl.minimum`. */
const MIN_TTL_SECONDS = 60;

const NAME = /^[A-Za-z0-9._:@+~-]{1,128}$/;
/** @typedef {[rule: string, isValid: (value: unknown) => boolean]} FieldRule */
/** @type {(rule: string, pattern: RegExp) => FieldRule} */
const textRule = (rule, pattern) => [rule, (value) => typeof value === "string" && pattern.test(value)];
const ID_RULE = textRule("a string of 1 to 128 visible ASCII characters", /^[!-~]{1,128}$/);
const NAME_RULE = textRule("a name of 1 to 128 characters of A-Z a-z 0-9 . _ - : @ + ~", NAME);
/** @type {FieldRule} */
const NUMBER_RULE = ["an integer above 0", (value) => Number.isSafeInteger(value) && Number(value) > 0];
/** @type {Map<string, FieldRule>} */
const SUBMIT_FIELDS = new Map([
  ["messageId", ID_RULE],
  ["contentType", textRule("a string of 1 to 128 printable ASCII characters", /^[ -~]{1,128}$/)],
  ["protocolVersion", ["an integer", Number.isSafeInteger]],
  ["ttlSeconds", NUMBER_RULE],
  ["acknowledgeTo", NAME_RULE],
  ["wake", ["true or false", (value) => typeof value === "boolean"]],
  ["reportTo", NAME_RULE],
  ["replaceKey", ID_RULE],
]);

const TOO_LARGE = new Map([
  [413, "The request is too large for a proxy. Send a smaller body, or raise the proxy's limit."],
  [414, "The URL is too long for a proxy. Raise the proxy's limit."],
  [431, "The headers are too large for a proxy. Use a shorter token, or raise the proxy's limit."],
]);

const DEFAULT_TIMES = {
  /** The longest wait for a response, for its next bytes, and for the token function. A large upload gets more. */
  requestMillis: 30_000,
  /** A stream that is silent for this time is broken. The default is three heartbeats of the server. */
  silenceMillis: 45_000,
  /** A submit is retried for this time after its first attempt. `Infinity` is allowed. */
  submitMillis: 600_000,
  /** The longest pause after the first failure. It doubles with each further failure. */
  firstBackoffMillis: 1_000,
  maxBackoffMillis: 30_000,
};

/**
 * @typedef {object} DeviceOptions
 * @property {string} baseUrl such as `https://mail.example.com/restante/v1`. In a page, it may be relative
 * @property {string} domain
 * @property {string} name the name of the device, which is also that of its mailbox
 * @property {string | ((refused?: string) => string | Promise<string>)} token a token, or a function that gets one.
 *   The function is called before the first request, and again with each token that Restante has refused
 * @property {(error: RestanteError) => void} [onRetry] gets each failure that is retried, with the `messageId` if it
 *   is that of a submit. The default logs a warning
 * @property {Partial<typeof DEFAULT_TIMES>} [times]
 *
 * @typedef {object} SubmitFields
 * @property {string} [messageId] random by default. To repeat a submit after a restart, store your own id first
 * @property {string} [contentType] `text/plain` by default if the body is a string
 * @property {number} [protocolVersion]
 * @property {number} [ttlSeconds] counts from the call, so it includes the time in which the submit waits
 * @property {string} [acknowledgeTo]
 * @property {boolean} [wake]
 * @property {string} [reportTo] a queue that gets the outcome of the envelope
 * @property {string} [replaceKey] replaces your pending envelope with this key
 *
 * @typedef {object} Accepted
 * @property {string} messageId
 * @property {boolean} duplicate
 * @property {string} acceptedAt
 * @property {string} [expiresAt]
 * @property {"PENDING" | "FINALIZED" | "EXPIRED" | "REPLACED"} [state] each state but `PENDING` is final
 * @property {string} [acknowledger]
 *
 * @typedef {object} Envelope
 * @property {string} sender the id of the sender's principal. Restante sets it, so a sender cannot forge it
 * @property {string} messageId
 * @property {"MESSAGE" | "ACK"} kind
 * @property {number} sequence
 * @property {string} acceptedAt
 * @property {string} [expiresAt]
 * @property {string} [contentType]
 * @property {number} protocolVersion
 * @property {boolean} [outcomeVisible] true if the sender can learn the outcome, also the reason of a discard
 * @property {Uint8Array} body
 * @property {() => string} text decodes the body as UTF-8
 *
 * @typedef {"UNSUPPORTED_CONTENT" | "INVALID_APPLICATION_STATE" | "USER_REJECTED" | "POLICY_REJECTED" | "OTHER"}
 *   DiscardReason
 * @typedef {{status: "DISCARDED" | "ALREADY_DISCARDED" | "ALREADY_COMMITTED", acknowledgementQueued: boolean}}
 *   Discarded
 * @typedef {SubmitFields & {messageId: string, body: string}} SubmitRequest its body is base64
 * @typedef {(envelope: Envelope) => unknown} Handler
 * @typedef {{name: string, data: string}} StreamEvent
 * @typedef {{onConnection: (connected: boolean) => void, onProgress: () => void}} ReceiveEvents
 * @typedef {{code: string, detail: string, retryable?: boolean, retryAfterSeconds?: number, requestId?: string}}
 *   Problem
 *
 * @typedef {object} Call
 * @property {string} path
 * @property {string} expected a field that each successful response of Restante has
 * @property {object} [json] makes the request a POST
 * @property {number} [waitSeconds] the time for which the server may hold a long poll
 * @property {boolean} [afterClose] whether the request is made although the device is closed
 */

/** The key of the parts of a device that outbox.mjs uses. They can change in each release. */
export const FOR_OUTBOX = Symbol("for the outbox");

/** A failure. Its `code` is one of Restante, or one of this client. The README lists those of the client. */
export class RestanteError extends Error {
  name = "RestanteError";

  /**
   * @param {Problem & {messageId?: string}} problem
   * @param {unknown} [cause]
   */
  constructor(problem, cause) {
    super(`${problem.code}: ${problem.detail}`, cause === undefined ? {} : { cause });
    this.code = problem.code;
    this.detail = problem.detail;
    this.retryable = problem.retryable ?? false;
    this.retryAfterSeconds = problem.retryAfterSeconds;
    this.requestId = problem.requestId;
    /** The id of a failed submit. The envelope may have been stored, so use this id if you submit it again. */
    this.messageId = problem.messageId;
  }
}

export class Device {
  #options;
  #times;
  #mailboxesUrl;
  /** @type {Promise<string> | undefined} */
  #token;
  /** @type {string | undefined} */
  #refusedToken;
  /** @type {Map<string, Promise<Accepted>>} the last unfinished submit for each mailbox */
  #lastSubmits = new Map();
  #waitingSubmits = 0;
  /** @type {Set<string>} the envelopes whose handler has returned, the oldest first */
  #handled = new Set();
  #receiving = false;
  /**
   * If a proxy keeps an abandoned request open, the server can run it late, and replace the stream of its retry. Until
   * this time, a replacement may have this cause. `Infinity` means that no stream has started since that request.
   */
  #lateRequestUntil = 0;
  #uplink = new Uplink();
  #clock = new ServerClock();
  #closed = false;
  /** @type {Set<() => void>} */
  #onClose = new Set();

  /** @param {DeviceOptions} options */
  constructor(options) {
    for (const option of /** @type {const} */ (["baseUrl", "domain", "name", "token"])) {
      if (!options[option]) throw new TypeError(`The option "${option}" is missing.`);
    }
    const base = new URL(options.baseUrl, globalThis.location?.href).href.replace(/\/+$/, "");
    if (!/^https?:/.test(base)) throw new TypeError('The option "baseUrl" must begin with http:// or https://.');
    this.#options = options;
    this.#times = { ...DEFAULT_TIMES, ...options.times };
    this.#mailboxesUrl = `${base}/domains/${segment(options.domain)}/mailboxes`;
  }

  /**
   * Submits an envelope, and resolves when it is durable. All attempts have one message id, so it is stored once.
   *
   * Envelopes for one mailbox are stored in the order of the calls. If a submit fails for good, the submits that wait
   * behind it fail with `NOT_SENT`. Other mailboxes are not affected.
   *
   * @param {string} mailbox
   * @param {string | Uint8Array | ArrayBuffer} body a string is sent as text in UTF-8
   * @param {SubmitFields} [fields]
   * @returns {Promise<Accepted>}
   */
  async submit(mailbox, body, fields = {}) {
    const calledAt = performance.now();
    const envelope = toRequest(mailbox, body, fields);
    const { messageId } = envelope;
    if (this.#waitingSubmits >= MAX_WAITING_SUBMITS) {
      throw new RestanteError({ code: "NOT_SENT", detail: `${MAX_WAITING_SUBMITS} submits wait already.`, messageId });
    }
    const submit = Promise.resolve(this.#lastSubmits.get(mailbox)).then(
      () => this.#submitWithRetries(mailbox, envelope, calledAt),
      (cause) => {
        this.#requireOpen();
        throw new RestanteError({ code: "NOT_SENT", detail: "An earlier submit to this mailbox has failed." }, cause);
      },
    );
    this.#lastSubmits.set(mailbox, submit);
    this.#waitingSubmits++;
    try {
      return await submit;
    } catch (thrown) {
      throw errorOfSubmit(thrown, messageId);
    } finally {
      this.#waitingSubmits--;
      if (this.#lastSubmits.get(mailbox) === submit) this.#lastSubmits.delete(mailbox);
    }
  }

  /**
   * Calls the handler for each envelope, one at a time and in order, and acknowledges the envelope afterwards.
   * Reconnects after each failure that may pass, and rejects after any other. Uses long polls if its streams do not get
   * through. An envelope that expires before its turn is skipped.
   *
   * If the handler throws, it gets the same envelope again after a pause, and later envelopes wait. So return, and do
   * not throw, for an envelope that you can never process.
   *
   * This object skips redelivered envelopes, but it remembers them only in memory. To recognize them after a restart,
   * store `sender` and `messageId` with the handler's result.
   *
   * @param {Handler} handler may return a promise
   * @param {{replace?: boolean, onConnection?: (connected: boolean) => void}} [options] unless `replace` is false,
   *   each connection ends the device's older streams on its node
   * @returns {Promise<"CLOSED" | "REPLACED">} why the device has stopped receiving
   */
  async receive(handler, { replace = true, onConnection = () => {} } = {}) {
    this.#startReceiving();
    let failures = 0;
    let stalledStreams = 0;
    const events = { onConnection, onProgress: () => (failures = 0) };
    try {
      while (!this.#closed) {
        const stream = { stalled: false };
        try {
          await this.#stream(handler, { replace, ...events }, stream);
          if (!replace || performance.now() > this.#lateRequestUntil) return "REPLACED";
          throw retryable("NETWORK", "An earlier request of this client may have replaced its stream.");
        } catch (error) {
          if (!this.#closed) await this.#backOff(error, failures++, Infinity);
        }
        stalledStreams = stream.stalled ? stalledStreams + 1 : 0;
        try {
          // An outage stalls a stream too. So only a pull that succeeds between two such streams shows a proxy.
          if (stalledStreams === 1) await this.#pullPending(handler, Infinity);
          else if (stalledStreams > 1) await this.#poll(handler, events);
        } catch (error) {
          if (stalledStreams === 1) stalledStreams = 0;
          if (!this.#closed) await this.#backOff(error, failures++, Infinity);
        }
      }
      return "CLOSED";
    } finally {
      this.#receiving = false;
    }
  }

  /**
   * Discards an envelope that you will never process. Await it in the handler, because the acknowledgement follows the
   * handler, and the first decision stands. It is not retried: if it fails there, the handler gets the envelope again.
   *
   * @param {{sender: string, messageId: string}} envelope
   * @param {DiscardReason} reason
   * @returns {Promise<Discarded>}
   */
  async discard({ sender, messageId }, reason) {
    const path = `${segment(this.#options.name)}/discards`;
    return this.#attempt({ path, expected: "status", json: { sender, messageId, reason } });
  }

  /**
   * Ends the stream, and fails all unfinished submits with `CLOSED`. A running handler finishes, and the client tries
   * once to acknowledge its envelope before `receive` resolves.
   */
  close() {
    this.#closed = true;
    this.#onClose.forEach((interrupt) => interrupt());
  }

  get [FOR_OUTBOX]() {
    return {
      identity: `${this.#options.domain.trim()}/${this.#options.name.trim()}`,
      toRequest,
      withBody,
      isClosed: () => this.#closed,
      /** @type {(mailbox: string, request: SubmitRequest, ageMillis: number) => Promise<Accepted>} */
      submitOnce: (mailbox, request, ageMillis) =>
        submitAged(request, ageMillis, (json) => this.#attempt(submitCall(mailbox, json))),
      /** @type {() => {earliest: number, latest: number} | undefined} */
      serverTime: () => this.#clock.now(),
      /** @type {() => Promise<unknown>} */
      readServerTime: () =>
        this.#attempt({ path: `${segment(this.#options.name)}/envelopes/count`, expected: "count" }),
      /** @type {(handler: Handler, deadline: number) => Promise<boolean>} */
      pull: (handler, deadline) => this.#pull(handler, deadline),
      /** @type {(error: RestanteError, earlierFailures: number) => Promise<void>} */
      backOff: (error, earlierFailures) => this.#backOff(error, earlierFailures, Infinity),
      /** @type {(event: Promise<unknown>, millis: number) => Promise<unknown>} */
      waitAtMost: (event, millis) => this.#wait(event, millis).catch(() => {}),
    };
  }

  #startReceiving() {
    if (this.#receiving) throw new TypeError("This device receives already. A second handler would break the order.");
    this.#receiving = true;
  }

  /**
   * @param {Handler} handler
   * @param {number} deadline
   */
  async #pull(handler, deadline) {
    this.#startReceiving();
    try {
      return await this.#pullPending(handler, deadline);
    } catch (error) {
      throw asRestanteError(error);
    } finally {
      this.#receiving = false;
    }
  }

  /**
   * Handles and acknowledges the pending envelopes. Returns false if the deadline came first.
   *
   * The first page has one envelope. So also a program that is ended after seconds makes progress on a slow link.
   *
   * @param {Handler} handler
   * @param {number} deadline
   * @param {number} [waitSeconds] makes the first request a long poll
   */
  async #pullPending(handler, deadline, waitSeconds = 0) {
    for (let limit = 1; performance.now() < deadline; waitSeconds = 0) {
      const askedAt = performance.now();
      // Acknowledged envelopes are gone, so the first page is always the next one.
      const { envelopes, hasMore } = await this.#readPage({ limit, ...(waitSeconds > 0 && { waitSeconds }) });
      const growth = Math.min(PAGE_MILLIS / (performance.now() - askedAt), 8);
      limit = Math.min(Math.max(Math.floor(limit * growth), 1), MAX_PAGE_ENVELOPES);
      // A page that has arrived late still gets one batch. Otherwise each call could end before its first envelope.
      do await this.#handleBatch(envelopes, handler);
      while (envelopes.length > 0 && performance.now() < deadline);
      if (envelopes.length === 0 && !hasMore) return true;
    }
    return false;
  }

  /**
   * Receives with long polls, until it is time to try a stream again.
   *
   * @param {Handler} handler
   * @param {ReceiveEvents} events
   */
  async #poll(handler, { onConnection, onProgress }) {
    const end = performance.now() + POLLING_MILLIS;
    for (let failures = 0; !this.#closed && performance.now() < end; ) {
      let connected = false;
      try {
        await this.#pullPending(handler, end);
        onConnection((connected = true));
        while (performance.now() < end) {
          failures = 0;
          onProgress();
          const askedAt = performance.now();
          let handled = false;
          await this.#pullPending((envelope) => ((handled = true), handler(envelope)), end, LONG_POLL_SECONDS);
          // A proxy could answer each long poll at once.
          if (!handled) await this.#pause(askedAt + 1_000 - performance.now());
        }
      } catch (error) {
        if (connected) onConnection((connected = false));
        if (!this.#closed) await this.#backOff(error, failures++, Infinity);
      } finally {
        if (connected) onConnection(false);
      }
    }
  }

  /**
   * @param {{limit: number, after?: number, waitSeconds?: number}} query
   * @returns {Promise<{envelopes: Envelope[], hasMore: boolean}>}
   */
  async #readPage(query) {
    const parameters = Object.entries(query).map((pair) => pair.join("="));
    const path = `${segment(this.#options.name)}/envelopes?${parameters.join("&")}`;
    const page = await this.#attempt({ path, expected: "envelopes", waitSeconds: query.waitSeconds });
    return { envelopes: page.envelopes.map(withBody), hasMore: page.hasMore };
  }

  /**
   * Makes a request without retries, except for one with a renewed token.
   *
   * @param {Call} call
   */
  async #attempt(call) {
    try {
      return await this.#request(call).catch((error) => {
        if (error?.code !== "UNAUTHENTICATED" || !error.retryable) throw error;
        return this.#request(call);
      });
    } catch (error) {
      throw asRestanteError(error);
    }
  }

  /**
   * @param {string} mailbox
   * @param {SubmitRequest} envelope
   * @param {number} calledAt
   * @returns {Promise<Accepted>}
   */
  async #submitWithRetries(mailbox, envelope, calledAt) {
    const deadline = performance.now() + this.#times.submitMillis;
    const send = (/** @type {SubmitRequest} */ json) => this.#request(submitCall(mailbox, json));
    try {
      for (let failures = 0; ; failures++) {
        try {
          return await submitAged(envelope, performance.now() - calledAt, send);
        } catch (error) {
          await this.#backOff(errorOfSubmit(error, envelope.messageId), failures, deadline);
        }
      }
    } catch (error) {
      // A caller that reacts to this error must not queue up behind the submits that fail with it.
      this.#lastSubmits.delete(mailbox);
      throw error;
    }
  }

  /**
   * Reads one connection. Returns if a newer stream has replaced it, and throws at any other end.
   *
   * @param {Handler} handler
   * @param {ReceiveEvents & {replace: boolean}} options
   * @param {{stalled: boolean}} result `stalled` becomes true if a pull may get the envelopes that this stream has not
   */
  async #stream(handler, { replace, onConnection, onProgress }, result) {
    const askedAt = performance.now();
    const parser = new EventParser();
    let progressed = false;
    const connection = new AbortController();
    const path = `${segment(this.#options.name)}/events?content=true&replace=${replace}`;
    let answered = false;
    let started = false;
    try {
      const { body, headers } = await this.#wait(this.#fetch(path, connection.signal), this.#times.requestMillis);
      if (!body || !headers.get("Content-Type")?.startsWith("text/event-stream")) {
        throw retryable("BAD_RESPONSE", "The response is no event stream.");
      }
      answered = true;
      this.#clock.note(headers, askedAt, performance.now());
      this.#lateRequestUntil = Math.min(this.#lateRequestUntil, performance.now() + this.#times.requestMillis);
      const reader = new ReadAheadBuffer(body);
      for (;;) {
        // Only the wait for the server counts as silence, and not the time in the handler.
        const chunks = await this.#wait(reader.take(), this.#times.silenceMillis);
        const events = chunks.flatMap((chunk) => parser.parse(chunk));
        const last = events.find(({ name }) => name === "end");
        const end = last && JSON.parse(last.data);
        // The newer stream gets the envelopes of these chunks too.
        if (end?.reason === "REPLACED") return;
        // The start is no progress, because a stream can fail right after it each time.
        if (started && events.some(({ name }) => name === "heartbeat")) {
          progressed = true;
          onProgress();
        }
        if (!started && events.some(({ name }) => name === "start")) {
          started = true;
          onConnection(true);
        }
        const messages = events.filter(({ name }) => name === "message");
        const envelopes = messages.map(({ data }) => /** @type {Envelope} */ (withBody(JSON.parse(data))));
        while (envelopes.length > 0) {
          progressed = true;
          await this.#handleBatch(envelopes, handler);
          onProgress();
        }
        if (end) {
          // If the token has ended, the next request gets 401 and renews it, unless a submit has done that already.
          if (end.problem && end.reason !== "UNAUTHENTICATED") throw new RestanteError(end.problem);
          throw retryable("NETWORK", `The server has ended the stream: ${end.reason}.`);
        }
      }
    } catch (error) {
      const { code } = asRestanteError(error);
      if (!answered && /^(TIMEOUT|NETWORK|HTTP_5)/.test(code)) this.#lateRequestUntil = Infinity;
      const held = code === "TIMEOUT" || (!started && performance.now() - askedAt >= HELD_STREAM_MILLIS);
      // The server ends a stream that is too slow for a page, which can have only one large envelope.
      result.stalled = !progressed && (held || parser.isInsideEvent());
      throw error;
    } finally {
      connection.abort();
      if (started) onConnection(false);
    }
  }

  /**
   * Removes the first envelopes from the list, handles them, and acknowledges them in one request. If this request
   * fails, the next connection delivers them again, and they are only acknowledged.
   *
   * @param {Envelope[]} envelopes
   * @param {Handler} handler
   */
  async #handleBatch(envelopes, handler) {
    /** @type {Envelope[]} */
    const done = [];
    const deadline = performance.now() + ACKNOWLEDGEMENT_BATCH_MILLIS;
    try {
      while (envelopes.length > 0 && done.length < MAX_ACKNOWLEDGEMENT_BATCH && performance.now() < deadline) {
        this.#requireOpen();
        const handling = this.#handleFirst(envelopes, handler);
        await this.#acknowledgeDuring(handling, done, deadline);
        done.push(...(await handling));
      }
    } finally {
      await this.#acknowledge(done);
    }
  }

  /**
   * Acknowledges the earlier envelopes if a handler still runs at the deadline. Otherwise they could expire, although
   * they are done.
   *
   * @param {Promise<unknown>} handling
   * @param {Envelope[]} done
   * @param {number} deadline
   */
  async #acknowledgeDuring(handling, done, deadline) {
    const ended = handling.catch(() => {}).then(() => true);
    let pause = deadline - performance.now();
    for (let failures = 0; done.length > 0; failures++) {
      if (await this.#wait(ended, Math.max(pause, 0), { afterClose: true }).catch(() => false)) return;
      try {
        await this.#acknowledge(done);
      } catch (thrown) {
        const error = asRestanteError(thrown);
        // The request after the handler reports a lasting failure.
        if (!error.retryable || this.#closed) return;
        pause = this.#pauseAfter(error, failures);
        (this.#options.onRetry ?? console.warn)(error);
      }
    }
  }

  /** @param {Envelope[]} done is empty afterwards, unless the request fails */
  async #acknowledge(done) {
    if (done.length === 0) return;
    const path = `${segment(this.#options.name)}/acknowledgements`;
    const items = done.map(({ sender, messageId }) => ({ sender, messageId }));
    await this.#request({ path, expected: "items", json: { items }, afterClose: true });
    done.length = 0;
  }

  /**
   * Removes the first envelope from the list, and handles it unless it has expired.
   *
   * Only the server decides that an envelope has expired, so a wrong clock costs a request and no envelope.
   *
   * @param {Envelope[]} envelopes
   * @param {Handler} handler
   * @returns {Promise<Envelope[]>} the envelope if it is to be acknowledged
   */
  async #handleFirst(envelopes, handler) {
    const [envelope] = envelopes.splice(0, 1);
    const expiry = Date.parse(envelope.expiresAt ?? "");
    if ((this.#clock.now()?.latest ?? Date.now()) >= expiry && !this.#handled.has(identityOf(envelope))) {
      const [next] = (await this.#readPage({ limit: 1, after: envelope.sequence - 1 })).envelopes;
      if (!next || identityOf(next) !== identityOf(envelope)) {
        while (envelopes.length > 0 && envelopes[0].sequence < (next?.sequence ?? Infinity)) envelopes.shift();
        return [];
      }
      if (this.#clock.hasPassedSinceResponse(expiry)) return [];
    }
    await this.#handleOnce(envelope, handler);
    return [envelope];
  }

  /**
   * @param {Envelope} envelope
   * @param {Handler} handler
   */
  async #handleOnce(envelope, handler) {
    const identity = identityOf(envelope);
    if (this.#handled.has(identity)) return;
    try {
      await handler(envelope);
    } catch (cause) {
      throw retryable("HANDLER_FAILED", "The handler has thrown an error. It gets the envelope again.", cause);
    }
    this.#handled.add(identity);
    if (this.#handled.size > MAX_REMEMBERED_ENVELOPES) {
      const [oldest] = this.#handled;
      this.#handled.delete(oldest);
    }
  }

  /**
   * Makes one attempt. The response has no time limit as long as its bytes arrive.
   *
   * @param {Call} call
   */
  async #request({ path, expected, json, waitSeconds = 0, afterClose = false }) {
    if (!afterClose) this.#requireOpen();
    const { requestMillis } = this.#times;
    const request = new AbortController();
    const body = json && JSON.stringify(json);
    const askedAt = performance.now();
    try {
      const responding = this.#fetch(path, request.signal, body);
      const response = await this.#uplink.send(body?.length ?? 0, requestMillis + waitSeconds * 1_000, (millis) =>
        this.#wait(responding, millis, { afterClose }),
      );
      const answeredAt = performance.now();
      const answer = JSON.parse(await readText(response, (chunk) => this.#wait(chunk, requestMillis, { afterClose })));
      if (answer?.[expected] === undefined) {
        throw retryable("BAD_RESPONSE", `The response has no "${expected}", so it is not from Restante.`);
      }
      this.#clock.note(response.headers, askedAt, answeredAt);
      return answer;
    } finally {
      request.abort();
    }
  }

  /**
   * @param {string} path
   * @param {AbortSignal} signal
   * @param {string} [body] JSON
   */
  async #fetch(path, signal, body) {
    const shared = (this.#token ??= this.#loadToken());
    const token = await shared;
    const response = await fetch(`${this.#mailboxesUrl}/${path}`, {
      method: body ? "POST" : "GET",
      headers: { Authorization: `Bearer ${token}`, ...(body && { "Content-Type": "application/json" }) },
      body,
      cache: "no-store",
      // A redirect can turn a POST into a GET, whose success would look like a stored envelope.
      redirect: "manual",
      signal,
    });
    if (response.ok) return response;
    const error = await errorOf(response);
    if (response.status === 401 && typeof this.#options.token === "function") {
      error.retryable = true;
      // All requests that had this token share one renewal.
      if (this.#token === shared) {
        this.#token = undefined;
        this.#refusedToken = token;
      }
    }
    throw error;
  }

  async #loadToken() {
    const { token } = this.#options;
    if (typeof token === "string") return token;
    try {
      return await this.#wait(Promise.resolve(this.#refusedToken).then(token), this.#times.requestMillis);
    } catch (cause) {
      this.#token = undefined;
      throw retryable("TOKEN_FAILED", "The token function has returned no token.", cause);
    }
  }

  /**
   * Pauses until the next attempt is due or the device is closed. Throws the error if no attempt is to follow.
   *
   * @param {unknown} thrown
   * @param {number} earlierFailures
   * @param {number} deadline
   */
  async #backOff(thrown, earlierFailures, deadline) {
    const error = asRestanteError(thrown);
    const pause = this.#pauseAfter(error, earlierFailures);
    if (!error.retryable || performance.now() + pause > deadline) throw error;
    (this.#options.onRetry ?? console.warn)(error);
    await this.#pause(pause);
  }

  /**
   * @param {RestanteError} error
   * @param {number} earlierFailures
   */
  #pauseAfter(error, earlierFailures) {
    const { firstBackoffMillis, maxBackoffMillis } = this.#times;
    // A fleet loses its node at one moment. The jitter keeps it from returning at one moment.
    const jitter = Math.random() * Math.min(firstBackoffMillis * 2 ** earlierFailures, maxBackoffMillis);
    return Math.min((error.retryAfterSeconds ?? 0) * 1_000, MAX_RETRY_AFTER_MILLIS) + jitter;
  }

  /** @param {number} millis ends early if the device is closed */
  async #pause(millis) {
    await this.#wait(new Promise(() => {}), Math.max(millis, 0)).catch(() => {});
  }

  /**
   * Waits for a promise. Rejects when the time is over, or when the device is closed.
   *
   * @template T
   * @param {Promise<T>} promise
   * @param {number} millis
   * @returns {Promise<T>}
   */
  async #wait(promise, millis, { afterClose = false } = {}) {
    let timer;
    let interrupt = () => {};
    try {
      return await new Promise((resolve, reject) => {
        promise.then(resolve, reject);
        timer = setTimeout(() => reject(retryable("TIMEOUT", `There was no answer for ${millis} ms.`)), millis);
        if (afterClose) return;
        interrupt = () => reject(closedError());
        this.#onClose.add(interrupt);
        this.#requireOpen();
      });
    } finally {
      clearTimeout(timer);
      this.#onClose.delete(interrupt);
    }
  }

  #requireOpen() {
    if (this.#closed) throw closedError();
  }
}

/**
 * Gives uploads their time. `fetch` does not show how far a request has come, so the time follows from the bytes that
 * share the link, and from a speed that is halved after each timeout.
 */
class Uplink {
  /** 8 kbit/s and 1 kbit/s, in bytes for each millisecond. */
  static #SPEEDS = { first: 1, lowest: 0.125 };
  /** The time of a smaller request says nothing about the speed. */
  static #MEASURED_BYTES = 4_096;

  #speed = Uplink.#SPEEDS.first;
  /** @type {Set<{bytes: number, sharedBytes: number}>} */
  #running = new Set();

  /**
   * @template T
   * @param {number} bytes
   * @param {number} leastMillis
   * @param {(millis: number) => Promise<T>} awaitResponse is called again after a timeout, if time is left
   */
  async send(bytes, leastMillis, awaitResponse) {
    const upload = { bytes, sharedBytes: 0 };
    const began = performance.now();
    const isMeasured = bytes >= Uplink.#MEASURED_BYTES;
    this.#running.add(upload);
    const total = [...this.#running].reduce((sum, other) => sum + other.bytes, 0);
    for (const other of this.#running) other.sharedBytes = Math.max(other.sharedBytes, total);
    try {
      for (let waited = 0, limit = leastMillis; ; ) {
        try {
          const response = await awaitResponse(limit - waited);
          if (isMeasured) this.#assume(bytes / (performance.now() - began) / 2);
          return response;
        } catch (error) {
          if (asRestanteError(error).code !== "TIMEOUT" || !isMeasured) throw error;
          [waited, limit] = [limit, upload.sharedBytes / this.#speed];
          if (limit > waited) continue;
          this.#assume(this.#speed / 2);
          throw retryable("TIMEOUT", `There was no answer for ${Math.round(waited)} ms.`);
        }
      }
    } finally {
      this.#running.delete(upload);
    }
  }

  /** @param {number} speed */
  #assume(speed) {
    this.#speed = Math.min(Math.max(speed, Uplink.#SPEEDS.lowest), Uplink.#SPEEDS.first);
  }
}

/** Knows the time of the server from the header `Date` of its last response, whatever the clock of the device says. */
class ServerClock {
  /** @type {{date: number, askedAt: number, answeredAt: number, deviceOffset: number} | undefined} */
  #last;

  /**
   * @param {Headers} headers
   * @param {number} askedAt by `performance.now`, as is `answeredAt`
   * @param {number} answeredAt
   */
  note(headers, askedAt, answeredAt) {
    const date = Date.parse(headers.get("Date") ?? "");
    if (!Number.isNaN(date)) this.#last = { date, askedAt, answeredAt, deviceOffset: Date.now() - performance.now() };
  }

  /** Returns the bounds of the server's time, unless no response has had a time yet. */
  now() {
    if (!this.#last) return undefined;
    const { date, askedAt, answeredAt, deviceOffset } = this.#last;
    // While a device sleeps, only its wall clock runs. And the header is cut to seconds.
    const latest = date + 1_000 + Math.max(performance.now(), Date.now() - deviceOffset) - askedAt;
    return { earliest: date + performance.now() - answeredAt, latest };
  }

  /** @param {number} time */
  hasPassedSinceResponse(time) {
    return this.#last !== undefined && this.#last.date < time && time <= (this.now()?.earliest ?? 0);
  }
}

/**
 * Reads a response while the handler runs or an acknowledgement is in flight. Each event can be a chunk of its own, so
 * only this lets the envelopes of a backlog share an acknowledgement.
 */
class ReadAheadBuffer {
  /** @type {Uint8Array[]} */
  #chunks = [];
  #bytes = 0;
  /** @type {{cause: unknown} | undefined} */
  #end;
  /** Wakes the side that waits: the reader for room, or the taker for a chunk. */
  #wake = () => {};

  /** @param {ReadableStream<Uint8Array>} body */
  constructor(body) {
    this.#fill(body.getReader()).catch((cause) => {
      this.#end = { cause };
      this.#wake();
    });
  }

  /** Returns all chunks that have arrived, and at least one. Throws behind the last one. */
  async take() {
    if (this.#chunks.length === 0 && !this.#end) await this.#change();
    if (this.#chunks.length === 0) throw this.#end?.cause;
    this.#bytes = 0;
    this.#wake();
    return this.#chunks.splice(0);
  }

  /** @param {ReadableStreamDefaultReader<Uint8Array>} reader */
  async #fill(reader) {
    for (;;) {
      const { value } = await reader.read();
      if (!value) throw retryable("NETWORK", "The stream has ended.");
      this.#chunks.push(value);
      this.#bytes += value.length;
      this.#wake();
      if (this.#bytes >= MAX_READ_AHEAD_BYTES) await this.#change();
    }
  }

  /** @returns {Promise<void>} */
  #change() {
    return new Promise((resolve) => (this.#wake = resolve));
  }
}

/** Parses server-sent events. A chunk can end anywhere, also inside a character. A comment is a "heartbeat". */
export class EventParser {
  #decoder = new TextDecoder();
  #unfinishedLine = "";
  #name = "";
  #data = "";

  /**
   * @param {Uint8Array} chunk
   * @returns {StreamEvent[]} the events that this chunk completes
   */
  parse(chunk) {
    const lines = this.#decoder.decode(chunk, { stream: true }).split("\n");
    lines[0] = this.#unfinishedLine + lines[0];
    this.#unfinishedLine = lines.pop() ?? "";
    const events = [];
    for (const line of lines.map((text) => text.replace(/\r$/, ""))) {
      const value = line.replace(/^[^:]*: ?/, "");
      if (line.startsWith(":")) events.push({ name: "heartbeat", data: value });
      else if (line.startsWith("event:")) this.#name = value;
      else if (line.startsWith("data:")) this.#data += `${value}\n`;
      else if (line === "") {
        if (this.#data) events.push({ name: this.#name || "message", data: this.#data.slice(0, -1) });
        this.#name = this.#data = "";
      }
    }
    if (this.#unfinishedLine.length + this.#data.length > MAX_EVENT_CHARACTERS) {
      throw retryable("BAD_RESPONSE", "An event is larger than any envelope.");
    }
    return events;
  }

  /** Returns true if the chunks so far end inside an event. */
  isInsideEvent() {
    return this.#unfinishedLine !== "" || this.#data !== "";
  }
}

/**
 * @param {Response} response
 * @param {<T>(chunk: Promise<T>) => Promise<T>} withLimit
 */
async function readText({ body }, withLimit) {
  const reader = body?.getReader();
  const decoder = new TextDecoder();
  let text = "";
  while (reader) {
    const { value } = await withLimit(reader.read());
    if (!value) break;
    text += decoder.decode(value, { stream: true });
    if (text.length > MAX_RESPONSE_CHARACTERS) throw retryable("BAD_RESPONSE", "The response is larger than any page.");
  }
  return text;
}

/**
 * Sends a submit with the rest of its time to live, or throws if nothing is left.
 *
 * @param {SubmitRequest} request
 * @param {number} ageMillis the time that has certainly passed since the call
 * @param {(request: SubmitRequest) => Promise<Accepted>} send
 */
async function submitAged(request, ageMillis, send) {
  const { ttlSeconds } = request;
  if (typeof ttlSeconds !== "number" || ageMillis < 1_000) return send(request);
  if (ageMillis >= ttlSeconds * 1_000) {
    const detail = "The time to live has passed before Restante confirmed the submit. An attempt may have arrived.";
    throw new RestanteError({ code: "EXPIRED", detail });
  }
  const rest = Math.max(ttlSeconds - Math.floor(ageMillis / 1_000), MIN_TTL_SECONDS);
  if (rest >= ttlSeconds) return send(request);
  return send({ ...request, ttlSeconds: rest }).catch((error) => {
    // The server can have a higher minimum.
    if (error?.code !== "VALIDATION_FAILED") throw error;
    return send(request);
  });
}

/**
 * @param {string} mailbox
 * @param {SubmitRequest} json
 * @returns {Call}
 */
function submitCall(mailbox, json) {
  return { path: `${segment(mailbox)}/envelopes`, expected: "messageId", json };
}

/**
 * The sequence is no identity: after a restore of the database, another envelope can get the same one.
 *
 * @param {Envelope} envelope
 */
function identityOf({ sender, messageId }) {
  return `${sender} ${messageId}`;
}

/** @param {Response} response */
async function errorOf(response) {
  const header = response.headers.get("Retry-After") ?? "";
  const seconds = /^\d+$/.test(header) ? Number(header) : (Date.parse(header) - Date.now()) / 1_000;
  const retryAfterSeconds = seconds > 0 ? seconds : undefined;
  const problem = await response.json().catch(() => undefined);
  if (typeof problem?.retryable === "boolean") return new RestanteError({ retryAfterSeconds, ...problem });
  const { status } = response;
  return new RestanteError({
    code: `HTTP_${status}`,
    detail:
      TOO_LARGE.get(status) ??
      "The answer is from a proxy, or from a server that starts or stops. If this lasts, check the base URL.",
    retryable: status < 400 || status >= 500 || [404, 408, 429].includes(status),
    retryAfterSeconds,
  });
}

/** @param {unknown} thrown */
function asRestanteError(thrown) {
  if (thrown instanceof RestanteError) return thrown;
  if (thrown instanceof SyntaxError) return retryable("BAD_RESPONSE", "The response is no JSON.", thrown);
  return retryable("NETWORK", describeFailedConnection(thrown), thrown);
}

/**
 * Node.js names the cause of a failed connection, and browsers hide it.
 *
 * @param {unknown} thrown
 */
function describeFailedConnection(thrown) {
  const cause = thrown instanceof Error ? thrown.cause : undefined;
  if (!(cause instanceof Error)) {
    return "The connection has failed. In a browser, the cause can also be CORS or the server's certificate.";
  }
  const code = "code" in cause ? String(cause.code) : "";
  const advice = /SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)/.test(code)
    ? " To trust the server's certificate, name the file of its issuer in NODE_EXTRA_CA_CERTS."
    : "";
  return `The connection has failed: ${cause.message.trim() || code}.${advice}`;
}

/**
 * Returns a copy, because submits can share the error of the token function.
 *
 * @param {unknown} thrown
 * @param {string} messageId
 */
function errorOfSubmit(thrown, messageId) {
  const error = asRestanteError(thrown);
  return new RestanteError({ ...error, messageId }, error.cause);
}

/**
 * @param {string} code
 * @param {string} detail
 * @param {unknown} [cause]
 */
function retryable(code, detail, cause) {
  return new RestanteError({ code, detail, retryable: true }, cause);
}

function closedError() {
  return new RestanteError({ code: "CLOSED", detail: "The device was closed." });
}

/** @param {string} name */
function segment(name) {
  // URLs resolve "." and "..". Restante accepts them after a space.
  return encodeURIComponent(/^\.\.?$/.test(name) ? ` ${name}` : name);
}

/**
 * Decodes the base64 of a body.
 *
 * @template {{body?: string}} T
 * @param {T} fields
 * @returns {Omit<T, "body"> & {body: Uint8Array, text: () => string}}
 */
function withBody(fields) {
  const body = Uint8Array.from(atob(fields.body ?? ""), (character) => character.charCodeAt(0));
  return { ...fields, body, text: () => new TextDecoder().decode(body) };
}

/**
 * Refuses what each server would refuse, because an outbox would learn of it only when it sends.
 *
 * @param {string} mailbox
 * @param {string | Uint8Array | ArrayBuffer} body
 * @param {SubmitFields} fields
 * @returns {SubmitRequest}
 */
function toRequest(mailbox, body, fields) {
  if (typeof mailbox !== "string" || !mailbox.trim()) throw new TypeError("The name of the mailbox is missing.");
  if (!NAME.test(mailbox.trim())) throw new TypeError(`The mailbox must be ${NAME_RULE[0]}.`);
  const given = Object.entries(fields).filter(([, value]) => value !== undefined && value !== null);
  for (const [name, value] of given) {
    const field = SUBMIT_FIELDS.get(name);
    if (!field) throw new TypeError(`"${name}" is no field of a submit. Use ${[...SUBMIT_FIELDS.keys()].join(", ")}.`);
    const [rule, isValid] = field;
    if (!isValid(value)) throw new TypeError(`"${name}" must be ${rule}.`);
  }
  if (fields.acknowledgeTo && (fields.reportTo || fields.replaceKey)) {
    throw new TypeError('"acknowledgeTo" must be absent with "reportTo" and with "replaceKey".');
  }
  return {
    ...(typeof body === "string" && { contentType: "text/plain" }),
    ...Object.fromEntries(given),
    messageId: fields.messageId ?? randomId(),
    body: toBase64(body),
  };
}

/** Returns a UUID of version 4. A page without HTTPS has no `crypto.randomUUID`. */
function randomId() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = (bytes[6] & 0x0f) | 0x40;
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** @param {string | Uint8Array | ArrayBuffer} body */
function toBase64(body) {
  if (typeof body === "string") body = new TextEncoder().encode(body);
  if (body instanceof ArrayBuffer) body = new Uint8Array(body);
  if (!(body instanceof Uint8Array)) throw new TypeError("A body must be a string, a Uint8Array or an ArrayBuffer.");
  return btoa(Array.from(body, (byte) => String.fromCharCode(byte)).join(""));
}
