package io.restante.delivery.push.outcome;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers which messages of a push have failed on this node, and whether others have passed
 * since. {@link OutageRules} needs this to tell a poison message from an outage. The history counts
 * events instead of reading a clock, so that their order is exact. Not thread-safe.
 */
final class CallHistory {
  /** A message that is forgotten counts as one that has not failed yet. */
  private static final int MAX_MESSAGES = 4_096;

  /** By the sequence or position of the message, the oldest failure first. */
  private final Map<Long, Failure> failures = new LinkedHashMap<>();

  private long events;
  private long lastPassBegan;
  private long lastPassEnded;

  /** The begin of the first failed call of a message, and the end of its last one. */
  private record Failure(long firstBegan, long lastEnded) {}

  /** Returns the number of a call that begins. */
  long begin() {
    return ++events;
  }

  /** Records that the endpoint has finished a message. */
  void passed(long message, long call) {
    failures.remove(message);
    lastPassBegan = Math.max(lastPassBegan, call);
    passedElsewhere();
  }

  /** Records that the endpoint has accepted a call whose begin is not known. */
  void passedElsewhere() {
    lastPassEnded = ++events;
  }

  void failed(long message, long call) {
    Failure before = failures.remove(message);
    failures.put(message, new Failure(before == null ? call : before.firstBegan(), ++events));
    if (failures.size() > MAX_MESSAGES) {
      failures.remove(failures.keySet().iterator().next());
    }
  }

  /** Returns true if the message has failed, and another one has passed since its first call. */
  boolean otherPassedSinceFirstFailure(long message) {
    return failures.containsKey(message) && lastPassEnded > failures.get(message).firstBegan();
  }

  /** Returns true if the message has failed, and a call that began after that has passed. */
  boolean otherPassedSinceLastFailure(long message) {
    return failures.containsKey(message) && lastPassBegan > failures.get(message).lastEnded();
  }
}
