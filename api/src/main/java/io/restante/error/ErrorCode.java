package io.restante.error;

/**
 * The reason why Restante refused a request. The list is closed, and a code never changes its
 * meaning. Over REST, the name is the {@code code} of the problem document.
 */
public enum ErrorCode {
  /** A field is malformed or out of bounds. The message names the field and the allowed range. */
  VALIDATION_FAILED(400, false, false),
  /** The cursor is forged or damaged, or belongs to another list or principal. */
  CURSOR_INVALID(400, false, false),
  /** The cursor is older than 24 hours. Start again without a cursor. */
  CURSOR_EXPIRED(410, false, false),
  /** Events after the given position were removed. Start again with the first retained event. */
  HISTORY_UNAVAILABLE(410, false, false),
  /**
   * A confirmation token or delivery token is forged, or belongs to another resource or principal.
   */
  TOKEN_INVALID(400, false, false),
  /** The confirmation token is older than ten minutes. Request a new preview. */
  TOKEN_EXPIRED(410, false, false),
  /**
   * The instance does not call the host of the webhook, or the host has no address that it calls.
   */
  WEBHOOK_REFUSED(400, false, false),
  /** The request has no token, or the token is unknown, revoked or expired. */
  UNAUTHENTICATED(401, false, false),
  /** The caller has a grant on the resource, but not the capability that the request needs. */
  FORBIDDEN(403, false, false),
  /** The resource does not exist, or the caller has no grant on it. */
  NOT_FOUND(404, false, false),
  /** The path does not support the HTTP method. */
  NOT_ALLOWED(405, false, false),
  /** The path has no response in a media type that the caller accepts. */
  NOT_ACCEPTABLE(406, false, false),
  /** The path does not read request bodies of this media type. */
  UNSUPPORTED_MEDIA_TYPE(415, false, false),
  /** The state of the resource does not allow the request: for example, the name is taken. */
  CONFLICT(409, false, true),
  /** The resource has changed since the revision that the request names. */
  REVISION_CONFLICT(409, false, true),
  /**
   * The delivery token belongs to an earlier lease: the message was settled, leased again, redriven
   * or cancelled.
   */
  STALE_LEASE(409, false, true),
  /** The lease has expired. The message may be delivered again. */
  LEASE_EXPIRED(409, false, true),
  /**
   * The sender has already used the message id for another body, or the topic has another event.
   */
  MESSAGE_ID_CONFLICT(409, false, true),
  /**
   * The queue or topic is paused. It delivers no messages and accepts no events until an
   * administrator resumes it.
   */
  DISPATCH_PAUSED(409, true, false),
  /** The first request with this idempotency key is still running. */
  IDEMPOTENCY_IN_PROGRESS(409, true, false),
  /** The idempotency key was used for another request. */
  IDEMPOTENCY_KEY_REUSED(422, false, false),
  /**
   * The resource is not configured for the request: for example, the mailbox sends no
   * acknowledgements.
   */
  UNSUPPORTED_CAPABILITY(422, false, false),
  /** The body is larger than the mailbox allows. */
  ENVELOPE_TOO_LARGE(413, false, false),
  /** The request is larger than its path allows. */
  PAYLOAD_TOO_LARGE(413, false, false),
  /**
   * A quota of the mailbox is used up. The error says neither which quota nor how full the mailbox
   * is.
   */
  MAILBOX_FULL(429, true, false),
  /**
   * The queue or topic is full, the queue has no room for dead letters, or too many event streams
   * are open.
   */
  RESOURCE_EXHAUSTED(429, true, false),
  /** The caller sends requests faster than its rate limit allows. The retry delay is exact. */
  RATE_LIMITED(429, true, false),
  /**
   * Too many requests are waiting, for the node or for the mailbox, queue or topic. Nothing was
   * changed.
   */
  OVERLOADED(503, true, false),
  /**
   * The database did not confirm the commit, so the change may or may not be stored. Repeat the
   * request to learn the outcome, with its idempotency key if it had one.
   */
  UNKNOWN_OUTCOME(503, true, false),
  /**
   * The database cannot be reached or did not accept the change, or the node is starting or lacks
   * an encryption key. Nothing was changed.
   */
  UNAVAILABLE(503, true, false),
  /**
   * The counters of the mailbox, queue or topic are inconsistent with its rows. Nothing was
   * changed. An administrator must repair the resource.
   */
  RECOVERY_REQUIRED(503, true, false),
  /** A stored record cannot be decrypted, or its content does not match its checksum. */
  STORAGE_DAMAGED(500, false, false),
  /** An internal error. The server's log has the cause, with the id of the request. */
  INTERNAL(500, true, false);

  private final int status;
  private final boolean retryable;
  private final boolean decided;

  ErrorCode(int status, boolean retryable, boolean decided) {
    this.status = status;
    this.retryable = retryable;
    this.decided = decided;
  }

  /** Returns the HTTP status of responses with this code. */
  public int status() {
    return status;
  }

  /** Returns true if the same request, unchanged, may succeed later. */
  public boolean retryable() {
    return retryable;
  }

  /**
   * Returns true if the refusal is kept for the idempotency key, so that a retry with the same key
   * gets it again. Other refusals are not kept, so that a retry can succeed once the cause is
   * repaired.
   */
  public boolean decided() {
    return decided;
  }
}
