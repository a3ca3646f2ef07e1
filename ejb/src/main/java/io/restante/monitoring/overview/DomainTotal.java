package io.restante.monitoring.overview;

/** A sum over the resources of a domain. */
public enum DomainTotal {
  STORED_MESSAGES,
  IN_FLIGHT_MESSAGES,
  DEAD_LETTER_MESSAGES,
  PENDING_ENVELOPES,
  GROUP_LAG,
  GROUP_DEAD_LETTERS,

  /** Is counted only for a caller who may read all mailboxes. */
  CONNECTED_DEVICES
}
