package io.restante.testkit;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state that one side has about its peer.
 *
 * @param initiation the positive number of the initiation that began the session, or 0 without a
 *     session
 * @param awaitsReply whether this side began the session and has received nothing on it
 * @param retired the initiations that cannot begin a session any more, because their one-time keys
 *     are used up
 */
record ModelSession(int initiation, boolean awaitsReply, Set<Integer> retired) {
  static final ModelSession NONE = new ModelSession(0, false, Set.of());

  /** The part of a message that selects its session. Only an initiating message can begin one. */
  record Header(int initiation, boolean initiating) {
    @Override
    public String toString() {
      return (initiating ? "initiation " : "a message of session ") + initiation;
    }
  }

  enum Outcome {
    DECRYPTED("decrypts it"),
    ACCEPTED("changes to this session"),
    COLLISION("retires it, because its own initiation wins"),
    STALE_INITIATION("rejects it as retired"),
    UNKNOWN_SESSION("cannot decrypt it");

    final String description;

    Outcome(String description) {
      this.description = description;
    }
  }

  boolean exists() {
    return initiation != 0;
  }

  /** Returns the header of the next message. A side repeats its initiation until it has a reply. */
  Header header() {
    return new Header(initiation, awaitsReply);
  }

  ModelSession begin(int number) {
    return new ModelSession(number, true, retiring(initiation));
  }

  ModelSession lose() {
    return new ModelSession(0, false, retiring(initiation));
  }

  Outcome outcomeOf(Header message) {
    if (message.initiation() == initiation) {
      return Outcome.DECRYPTED;
    }
    if (!message.initiating()) {
      return Outcome.UNKNOWN_SESSION;
    }
    if (retired.contains(message.initiation())) {
      return Outcome.STALE_INITIATION;
    }
    return awaitsReply && initiation < message.initiation() ? Outcome.COLLISION : Outcome.ACCEPTED;
  }

  ModelSession receive(Header message) {
    return switch (outcomeOf(message)) {
      case DECRYPTED -> new ModelSession(initiation, false, retired);
      case ACCEPTED -> new ModelSession(message.initiation(), false, retiring(initiation));
      case COLLISION -> new ModelSession(initiation, awaitsReply, retiring(message.initiation()));
      case STALE_INITIATION, UNKNOWN_SESSION -> this;
    };
  }

  /** Returns true if neither side can decrypt the next message of the other. */
  boolean isSplitFrom(ModelSession peer) {
    return exists() && peer.exists() && !decrypts(peer) && !peer.decrypts(this);
  }

  private boolean decrypts(ModelSession peer) {
    return receive(peer.header()).initiation == peer.initiation;
  }

  private Set<Integer> retiring(int number) {
    return number == 0
        ? retired
        : Stream.concat(retired.stream(), Stream.of(number))
            .collect(Collectors.toUnmodifiableSet());
  }
}
