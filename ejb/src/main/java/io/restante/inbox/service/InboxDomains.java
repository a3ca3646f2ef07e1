package io.restante.inbox.service;

import io.restante.error.NotFoundException;
import io.restante.resource.DomainService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks that the domain of a scope exists. Reads each domain once, without a lock, because domains
 * are never deleted.
 */
@ApplicationScoped
class InboxDomains {
  @Inject private DomainService domains;

  private final Set<String> known = ConcurrentHashMap.newKeySet();

  /**
   * Requires that the domain exists.
   *
   * @throws NotFoundException if there is no such domain
   */
  void require(String domain) {
    if (!known.contains(domain)) {
      domains.requireId(domain);
      known.add(domain);
    }
  }
}
