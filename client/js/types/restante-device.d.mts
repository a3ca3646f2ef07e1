export type FieldRule = [rule: string, isValid: (value: unknown) => boolean];
declare const DEFAULT_TIMES: {
    /** The longest wait for a response, for its next bytes, and for the token function. A large upload gets more. */
    requestMillis: number;
    /** A stream that is silent for this time is broken. The default is three heartbeats of the server. */
    silenceMillis: number;
    /** A submit is retried for this time after its first attempt. `Infinity` is allowed. */
    submitMillis: number;
    /** The longest pause after the first failure. It doubles with each further failure. */
    firstBackoffMillis: number;
    maxBackoffMillis: number;
};
export type DeviceOptions = {
    /**
     * such as `https://mail.example.com/restante/v1`. In a page, it may be relative
     */
    baseUrl: string;
    domain: string;
    /**
     * the name of the device, which is also that of its mailbox
     */
    name: string;
    /**
     * a token, or a function that gets one.
     * The function is called before the first request, and again with each token that Restante has refused
     */
    token: string | ((refused?: string) => string | Promise<string>);
    /**
     * gets each failure that is retried, with the `messageId` if it
     * is that of a submit. The default logs a warning
     */
    onRetry?: (error: RestanteError) => void;
    times?: Partial<typeof DEFAULT_TIMES>;
};
export type SubmitFields = {
    /**
     * random by default. To repeat a submit after a restart, store your own id first
     */
    messageId?: string;
    /**
     * `text/plain` by default if the body is a string
     */
    contentType?: string;
    protocolVersion?: number;
    /**
     * counts from the call, so it includes the time in which the submit waits
     */
    ttlSeconds?: number;
    acknowledgeTo?: string;
    wake?: boolean;
    /**
     * a queue that gets the outcome of the envelope
     */
    reportTo?: string;
    /**
     * replaces your pending envelope with this key
     */
    replaceKey?: string;
};
export type Accepted = {
    messageId: string;
    duplicate: boolean;
    acceptedAt: string;
    expiresAt?: string;
    /**
     * each state but `PENDING` is final
     */
    state?: "PENDING" | "FINALIZED" | "EXPIRED" | "REPLACED";
    acknowledger?: string;
};
export type Envelope = {
    /**
     * the id of the sender's principal. Restante sets it, so a sender cannot forge it
     */
    sender: string;
    messageId: string;
    kind: "MESSAGE" | "ACK";
    sequence: number;
    acceptedAt: string;
    expiresAt?: string;
    contentType?: string;
    protocolVersion: number;
    /**
     * true if the sender can learn the outcome, also the reason of a discard
     */
    outcomeVisible?: boolean;
    body: Uint8Array;
    /**
     * decodes the body as UTF-8
     */
    text: () => string;
};
export type DiscardReason = "UNSUPPORTED_CONTENT" | "INVALID_APPLICATION_STATE" | "USER_REJECTED" | "POLICY_REJECTED" | "OTHER";
export type Discarded = {
    status: "DISCARDED" | "ALREADY_DISCARDED" | "ALREADY_COMMITTED";
    acknowledgementQueued: boolean;
};
export type SubmitRequest = SubmitFields & {
    messageId: string;
    body: string;
};
export type Handler = (envelope: Envelope) => unknown;
export type StreamEvent = {
    name: string;
    data: string;
};
export type ReceiveEvents = {
    onConnection: (connected: boolean) => void;
    onProgress: () => void;
};
export type Problem = {
    code: string;
    detail: string;
    retryable?: boolean;
    retryAfterSeconds?: number;
    requestId?: string;
};
export type Call = {
    path: string;
    /**
     * a field that each successful response of Restante has
     */
    expected: string;
    /**
     * makes the request a POST
     */
    json?: object;
    /**
     * the time for which the server may hold a long poll
     */
    waitSeconds?: number;
    /**
     * whether the request is made although the device is closed
     */
    afterClose?: boolean;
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
export declare const FOR_OUTBOX: unique symbol;
/** A failure. Its `code` is one of Restante, or one of this client. The README lists those of the client. */
export declare class RestanteError extends Error {
    code: string;
    detail: string;
    retryable: boolean;
    retryAfterSeconds: number | undefined;
    requestId: string | undefined;
    /** The id of a failed submit. The envelope may have been stored, so use this id if you submit it again. */
    messageId: string | undefined;
    name: string;
    /**
     * @param {Problem & {messageId?: string}} problem
     * @param {unknown} [cause]
     */
    constructor(problem: Problem & {
        messageId?: string;
    }, cause?: unknown);
}
export declare class Device {
    #private;
    /** @param {DeviceOptions} options */
    constructor(options: DeviceOptions);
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
    submit(mailbox: string, body: string | Uint8Array | ArrayBuffer, fields?: SubmitFields): Promise<Accepted>;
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
    receive(handler: Handler, { replace, onConnection }?: {
        replace?: boolean;
        onConnection?: (connected: boolean) => void;
    }): Promise<"CLOSED" | "REPLACED">;
    /**
     * Discards an envelope that you will never process. Await it in the handler, because the acknowledgement follows the
     * handler, and the first decision stands. It is not retried: if it fails there, the handler gets the envelope again.
     *
     * @param {{sender: string, messageId: string}} envelope
     * @param {DiscardReason} reason
     * @returns {Promise<Discarded>}
     */
    discard({ sender, messageId }: {
        sender: string;
        messageId: string;
    }, reason: DiscardReason): Promise<Discarded>;
    /**
     * Ends the stream, and fails all unfinished submits with `CLOSED`. A running handler finishes, and the client tries
     * once to acknowledge its envelope before `receive` resolves.
     */
    close(): void;
    get [FOR_OUTBOX](): {
        identity: string;
        toRequest: typeof toRequest;
        withBody: typeof withBody;
        isClosed: () => boolean;
        /** @type {(mailbox: string, request: SubmitRequest, ageMillis: number) => Promise<Accepted>} */
        submitOnce: (mailbox: string, request: SubmitRequest, ageMillis: number) => Promise<Accepted>;
        /** @type {() => {earliest: number, latest: number} | undefined} */
        serverTime: () => {
            earliest: number;
            latest: number;
        } | undefined;
        /** @type {() => Promise<unknown>} */
        readServerTime: () => Promise<unknown>;
        /** @type {(handler: Handler, deadline: number) => Promise<boolean>} */
        pull: (handler: Handler, deadline: number) => Promise<boolean>;
        /** @type {(error: RestanteError, earlierFailures: number) => Promise<void>} */
        backOff: (error: RestanteError, earlierFailures: number) => Promise<void>;
        /** @type {(event: Promise<unknown>, millis: number) => Promise<unknown>} */
        waitAtMost: (event: Promise<unknown>, millis: number) => Promise<unknown>;
    };
}
/** Parses server-sent events. A chunk can end anywhere, also inside a character. A comment is a "heartbeat". */
export declare class EventParser {
    #private;
    /**
     * @param {Uint8Array} chunk
     * @returns {StreamEvent[]} the events that this chunk completes
     */
    parse(chunk: Uint8Array): StreamEvent[];
    /** Returns true if the chunks so far end inside an event. */
    isInsideEvent(): boolean;
}
/**
 * Decodes the base64 of a body.
 *
 * @template {{body?: string}} T
 * @param {T} fields
 * @returns {Omit<T, "body"> & {body: Uint8Array, text: () => string}}
 */
declare function withBody<T extends {
    body?: string;
}>(fields: T): Omit<T, "body"> & {
    body: Uint8Array;
    text: () => string;
};
/**
 * Refuses what each server would refuse, because an outbox would learn of it only when it sends.
 *
 * @param {string} mailbox
 * @param {string | Uint8Array | ArrayBuffer} body
 * @param {SubmitFields} fields
 * @returns {SubmitRequest}
 */
declare function toRequest(mailbox: string, body: string | Uint8Array | ArrayBuffer, fields: SubmitFields): SubmitRequest;
export {};
