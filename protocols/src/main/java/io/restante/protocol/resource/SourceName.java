package io.restante.protocol.resource;

/**
 * The name by which a consumer asks for a source. A consumer that acknowledges a message without
 * its protected parts destroys them. So it gets only complete messages, unless its name ends with
 * {@code ?complete=false}. The wish is in the name, because JMS has no other place for it.
 *
 * @param address a name or an address, or null
 */
public record SourceName(String address, boolean complete) {
  private static final String ACCEPTS_REDACTED = "?complete=false";

  /** Reads a name, which may be null. */
  public static SourceName of(String name) {
    return name != null && name.endsWith(ACCEPTS_REDACTED)
        ? new SourceName(name.substring(0, name.length() - ACCEPTS_REDACTED.length()), false)
        : new SourceName(name, true);
  }
}
