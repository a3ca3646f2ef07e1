package io.restante.identifier;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Names and ids for the texts of JMS, which may be longer and have any characters. Such a text
 * becomes its readable beginning, a tilde and its hash. The results are stored, so they must never
 * change.
 */
public final class JmsNames {

  /** The queue of each domain in which events wait for the end of their delivery delay. */
  public static final String DELAYED_EVENTS = "restante~delayed-events";

  private static final int HASH_BYTES = 10;
  private static final Pattern UNREADABLE = Pattern.compile("[^A-Za-z0-9._-]");

  private JmsNames() {}

  /** Returns a message id or a key. A valid one stays as it is. */
  public static String id(String text) {
    return Ids.isValid(text) ? text : hashed(text, sha256(text), Identifiers.MAX_LENGTH);
  }

  /** Returns the name of a queue or a topic. A valid one stays as it is. */
  public static String name(String text) {
    return Identifiers.isValid(text) ? text : hashed(text, sha256(text), Identifiers.MAX_LENGTH);
  }

  /** Returns a name of at most {@code longest} characters, which the hash makes unique. */
  public static String hashed(String text, byte[] hash, int longest) {
    String readable = UNREADABLE.matcher(text).replaceAll("_");
    String end = "~" + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    return readable.substring(0, Math.min(readable.length(), longest - end.length())) + end;
  }

  private static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK has SHA-256.", e);
    }
  }
}
