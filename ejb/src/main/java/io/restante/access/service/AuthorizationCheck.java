package io.restante.access.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;

/**
 * Checks the grant that a write needs. The check runs before the stored answer of an earlier
 * request is read. So a caller that has lost the grant does not get this answer again.
 */
@FunctionalInterface
public interface AuthorizationCheck {
  /** Fails as {@link AccessControl} does if the caller does not have the grant. */
  void check(AccessControl access, Caller caller);

  /** Requires a capability on a resource. */
  static AuthorizationCheck on(Address address, Capability wanted) {
    return (access, caller) -> access.require(caller, wanted, address);
  }

  /** Requires {@code admin} on all resources of a domain. */
  static AuthorizationCheck administratorOf(String domain) {
    Identifiers.require("domain", domain);
    return (access, caller) -> access.require(caller, Capability.ADMIN, domain, "*");
  }

  /**
   * Requires an administrator of the whole instance.
   *
   * @param action the name of the write in the audit of a refusal
   */
  static AuthorizationCheck administrator(String action) {
    return (access, caller) -> access.requireAdministrator(caller, action);
  }
}
