package io.restante.inbox.service;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.engine.resource.DomainService;
import io.restante.error.NotFoundException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;

/**
 * Checks that the domain of a scope exists. Reads each domain once a minute, without a lock. If it
 * is deleted in that time, the inbox still recognizes its messages.
 */
@ApplicationScoped
class InboxDomains {
  @Inject private DomainService domains;

  private final Set<String> known =
      Collections.newSetFromMap(
          Caffeine.newBuilder()
              .expireAfterWrite(Duration.ofMinutes(1))
              .<String, Boolean>build()
              .asMap());

  /** Returns true if {@link #require} would pass without a read. */
  boolean isKnown(String domain) {
    return known.contains(domain);
  }

  /**
   * Requires that the domain exists.
   *
   * @throws NotFoundException if there is no such domain
   */
  void require(String domain) {
    if (!isKnown(domain)) {
      domains.requireId(domain);
      known.add(domain);
    }
  }
}
