package io.restante.inbox;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;

/**
 * The scope in which message ids are unique, usually one for each consumer. The same id in two
 * scopes stands for two messages.
 *
 * <p>Choose a name that stays the same when the server restarts and when the application is
 * replaced. If the name changes, every message is new.
 *
 * @param domain the domain whose operators see the scope. It must exist
 * @param name the name, such as {@code orders}: 1 to 128 bytes of UTF-8 without control characters,
 *     compared byte by byte
 */
public record InboxScope(String domain, String name) implements Address {
  /** The domain of {@link #of}. */
  public static final String DEFAULT_DOMAIN = "main";

  /** The greatest length of a name, in bytes. */
  public static final int MAX_BYTES = 128;

  private static final String RESOURCES = "inbox/";

  /**
   * @throws ValidationFailedException if a field is out of bounds
   */
  public InboxScope {
    Identifiers.require("domain", domain);
    InboxText.requirePrintable("scope", name, MAX_BYTES);
  }

  /** Returns a scope of the domain {@code main}. */
  public static InboxScope of(String name) {
    return new InboxScope(DEFAULT_DOMAIN, name);
  }

  /**
   * Returns the name of the scope in grants, such as {@code inbox/orders}. Characters that are not
   * allowed in identifiers are written as {@code %} and two hexadecimal digits for each byte.
   */
  @Override
  public String resource() {
    return RESOURCES + InboxText.encode(name);
  }

  /**
   * Returns the scope with this name in grants.
   *
   * @throws ValidationFailedException if the name is not that of a scope
   */
  public static InboxScope ofResource(String domain, String resource) {
    if (!resource.startsWith(RESOURCES)) {
      throw new ValidationFailedException("resource", "must begin with " + RESOURCES);
    }
    return new InboxScope(domain, InboxText.decode(resource.substring(RESOURCES.length())));
  }
}
