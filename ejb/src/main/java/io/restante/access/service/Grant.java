package io.restante.access.service;

import io.restante.access.Capability;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.JmsNames;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A capability on all resources that match a pattern.
 *
 * @param domain the domain, or {@code *} for all domains
 * @param resource a resource such as {@code mailboxes/bob}, or a prefix such as {@code mailboxes/*}
 */
public record Grant(String domain, Capability capability, String resource) {
  private static final String ANY = "*";
  private static final int MAX_RESOURCE = 160;

  public Grant {
    Objects.requireNonNull(capability);
    if (!ANY.equals(domain)) {
      Identifiers.require("domain", domain);
    }
    requirePattern(resource);
  }

  /** Returns the grant of an administrator of the whole instance. */
  static Grant administrator() {
    return new Grant(ANY, Capability.ADMIN, ANY);
  }

  boolean administers() {
    return capability == Capability.ADMIN;
  }

  boolean coversInstance() {
    return administers() && isUnrestricted();
  }

  /** Returns true if the grant is for all resources of all domains. */
  boolean isUnrestricted() {
    return ANY.equals(domain) && ANY.equals(resource);
  }

  /** Returns true if the grant is for the domain. */
  boolean isIn(String aDomain) {
    return ANY.equals(domain) || domain.equals(aDomain);
  }

  /** Returns true for the capability of the grant, and for those that {@code admin} includes. */
  boolean includes(Capability wanted) {
    return capability == wanted || (capability == Capability.ADMIN && !isOfProtectedParts(wanted));
  }

  static boolean isOfProtectedParts(Capability capability) {
    return capability == Capability.PROTECTED_READ || capability == Capability.PROTECTED_WRITE;
  }

  /** Returns true if the grant is for the resource, whatever its capability. */
  boolean concerns(String aDomain, String aResource) {
    return isIn(aDomain) && matches(aResource);
  }

  boolean allows(Capability wanted, String aDomain, String aResource) {
    return concerns(aDomain, aResource) && includes(wanted) && !isWithheld(wanted, aResource);
  }

  /** Returns true for the content of delayed events, which only the grants of their topics open. */
  static boolean isWithheld(Capability wanted, String resource) {
    return resource.equals("queues/" + JmsNames.DELAYED_EVENTS)
        && (wanted == Capability.QUEUE_ENQUEUE
            || wanted == Capability.QUEUE_CONSUME
            || wanted == Capability.QUEUE_READ);
  }

  /** Returns true if the grant has this capability itself, and not only by {@code admin}. */
  boolean hasExactly(Capability wanted, String aDomain, String aResource) {
    return capability == wanted && concerns(aDomain, aResource);
  }

  private boolean matches(String aResource) {
    return resource.endsWith(ANY)
        ? aResource.startsWith(resource.substring(0, resource.length() - 1))
        : resource.equals(aResource);
  }

  /** Returns all patterns that match a resource. */
  static List<String> patternsOf(String resource) {
    return Stream.concat(
            Stream.of(resource),
            IntStream.rangeClosed(0, resource.length())
                .mapToObj(end -> resource.substring(0, end) + ANY))
        .toList();
  }

  static void requirePattern(String pattern) {
    String stem =
        pattern != null && pattern.endsWith(ANY)
            ? pattern.substring(0, pattern.length() - 1)
            : pattern;
    boolean valid =
        stem != null
            && pattern.length() <= MAX_RESOURCE
            && !pattern.isEmpty()
            && stem.chars().allMatch(c -> c == '/' || Identifiers.isValid(Character.toString(c)));
    if (!valid) {
      throw new ValidationFailedException(
          "resource", "must be a resource such as mailboxes/bob, or a prefix such as mailboxes/*");
    }
  }
}
