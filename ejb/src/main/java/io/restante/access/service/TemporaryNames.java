package io.restante.access.service;

import io.restante.access.Caller;
import io.restante.platform.keys.Sha256;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of temporary queues and topics, which show their creator. So a check of access needs no
 * row, and also holds after the resource is deleted, when replies may still be on their way.
 *
 * <p>A name is {@code tmp.} and a UUID of version 8. Its first half is a hash of the creator's id,
 * and its second half is random. Earlier releases have used version 4.
 */
public final class TemporaryNames {
  /** The beginning of the names, and of those of temporary groups. */
  public static final String PREFIX = "tmp.";

  /** The pattern of {@code LIKE} for such a name, and for the groups of such a topic. */
  public static final String SQL_PATTERN = PREFIX + "________-____-8___-____-____________%";

  private static final Pattern RESOURCE =
      Pattern.compile(
          "(?:queues|topics)/(%s)"
              .formatted(SQL_PATTERN.replace(".", "[.]").replace('_', '.').replace("%", ".*")));
  private static final long VERSION_BITS = 0xf000;
  private static final long VERSION_8 = 0x8000;
  private static final int FIRST_HALF = "00000000-0000-0000-".length();

  private TemporaryNames() {}

  /** Returns a new name. */
  public static String create(Caller creator) {
    return PREFIX + new UUID(hash(creator), UUID.randomUUID().getLeastSignificantBits());
  }

  /** Returns the beginning of all names of a creator. */
  public static String prefixOf(Caller creator) {
    return PREFIX + new UUID(hash(creator), 0).toString().substring(0, FIRST_HALF);
  }

  /** Returns true for a temporary queue or topic of another principal, and for its groups. */
  static boolean isOfAnother(Caller caller, String resource) {
    if (!resource.contains(PREFIX)) {
      return false;
    }
    Matcher temporary = RESOURCE.matcher(resource);
    return temporary.matches() && !temporary.group(1).startsWith(prefixOf(caller));
  }

  private static long hash(Caller creator) {
    long hash = ByteBuffer.wrap(Sha256.of(creator.principalId())).getLong();
    return (hash & ~VERSION_BITS) | VERSION_8;
  }
}
