package io.restante.engine.body;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.service.AccessControl;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/**
 * Checks the grants for protected fields and headers. The services call it for all content that
 * enters or leaves. If a resource has no protection, each method returns at once.
 */
@ApplicationScoped
public class ProtectedContent {
  private static final String HAS_PARTS = "The resource has protected fields or headers.";

  @Inject private AccessControl access;

  /** Returns the parts that a caller must not get: all protected ones, or none. */
  public Protection hiddenFrom(Caller caller, Address resource, Protection protection) {
    return mayRead(caller, resource, protection) ? Protection.NONE : protection;
  }

  /** Returns the parts to hide from a receive, or refuses it if it needs complete content. */
  public Protection hiddenFrom(
      Caller caller, Address resource, Protection protection, boolean complete) {
    if (complete) {
      requireReader(caller, resource, protection);
      return Protection.NONE;
    }
    return hiddenFrom(caller, resource, protection);
  }

  public boolean mayRead(Caller caller, Address resource, Protection protection) {
    return protection.isEmpty() || access.allows(caller, Capability.PROTECTED_READ, resource);
  }

  public boolean mayRedrive(Caller caller, Address resource, Protection protection) {
    return mayRead(caller, resource, protection)
        && (protection.isEmpty() || access.allows(caller, Capability.PROTECTED_WRITE, resource));
  }

  public void requireReader(Caller caller, Address resource, Protection protection) {
    if (!protection.isEmpty()) {
      access.requireAlso(caller, Capability.PROTECTED_READ, resource, HAS_PARTS);
    }
  }

  /** Requires the grant for a write that may replace protected parts. */
  public void requireWriter(Caller caller, Address resource, Protection protection) {
    if (!protection.isEmpty()) {
      access.requireAlso(caller, Capability.PROTECTED_WRITE, resource, HAS_PARTS);
    }
  }

  /** Requires the grants for a redrive, which sends content that the caller has not written. */
  public void requireRedriver(Caller caller, Address resource, Protection protection) {
    requireReader(caller, resource, protection);
    requireWriter(caller, resource, protection);
  }

  /**
   * Requires that messages keep their protection when Restante moves them to another queue.
   *
   * @throws RestanteException CONFLICT if the target lacks a protected part of the source
   */
  public static void requireKept(
      Address source, Protection ofSource, Address target, Protection ofTarget) {
    if (!ofTarget.includes(ofSource)) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "%s does not protect all fields and headers that %s protects. Protect them there first."
              .formatted(target.resource(), source.resource()));
    }
  }

  /** Requires that content can be redacted, and that the caller may send its protected parts. */
  public void requireSender(
      Caller caller, Address resource, Protection protection, MessageBody content) {
    if (protection.isEmpty()) {
      return;
    }
    if (ContentRedactor.isOpaque(protection, content)) {
      throw new ValidationFailedException(
          "payload",
          "must be JSON, and not text or bytes of another media type, because fields are protected");
    }
    if (!access.allows(caller, Capability.PROTECTED_WRITE, resource)
        && ContentRedactor.finds(protection, content)) {
      access.requireAlso(
          caller,
          Capability.PROTECTED_WRITE,
          resource,
          "The content has a protected field or header.");
    }
  }

  /**
   * Returns the protection of a resource after a request.
   *
   * @param wanted null to keep the present one
   * @throws RestanteException FORBIDDEN if the caller would uncover parts that it may not read
   */
  public Protection change(Caller caller, Address resource, Protection present, Protection wanted) {
    if (wanted == null) {
      return present;
    }
    if (!wanted.includes(present)) {
      access.requireAlso(
          caller,
          Capability.PROTECTED_READ,
          resource,
          "The request removes a protected field or header.");
    }
    return wanted;
  }

  /** Returns the detail for the audit record of a request, or null if it keeps the protection. */
  public static String describe(Protection present, Protection wanted) {
    return wanted.equals(present)
        ? null
        : "protected: %d fields, %d headers"
            .formatted(wanted.fields().size(), wanted.headers().size());
  }
}
