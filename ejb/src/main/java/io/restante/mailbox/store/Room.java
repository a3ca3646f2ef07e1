package io.restante.mailbox.store;

/** The room that envelopes take in a mailbox, or a change of it. */
public record Room(long envelopes, long bytes) {
  public static final Room NONE = new Room(0, 0);

  public Room plus(Room other) {
    return new Room(envelopes + other.envelopes, bytes + other.bytes);
  }

  /** Returns false if no envelopes can have these numbers. */
  public boolean isPossible() {
    return envelopes > 0 ? bytes >= 0 : equals(NONE);
  }
}
