package io.restante.access.service;

import io.restante.access.Caller;
import io.restante.platform.change.CacheSource;
import io.restante.platform.change.Change;
import io.restante.platform.change.ChangeTracker;
import io.restante.platform.change.SharedLoads;
import io.restante.platform.change.TrackedCache;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Caches tokens, subjects, grants and the names of applications. A change of a principal evicts
 * only its own entries.
 */
@ApplicationScoped
class PolicyCache {
  /** This number of grants counts as one more entry for the limit of the cache. */
  private static final int GRANTS_PER_ENTRY = 4;

  @Inject private PolicyReader reader;
  @Inject private ChangeTracker tracker;
  @Inject private SharedLoads loads;

  private TrackedCache<TokenHash, TokenOwner> tokens;
  private TrackedCache<String, SubjectOwner> subjects;
  private TrackedCache<String, List<Grant>> grants;
  private TrackedCache<String, String> applicationIds;
  private TrackedCache<String, String> applicationNames;

  @PostConstruct
  void createCaches() {
    tokens = cache(reader::owners, (hash, owner) -> owner.caller().principalId(), owner -> 1);
    subjects =
        cache(reader::subjectOwners, (subject, owner) -> owner.caller().principalId(), owner -> 1);
    grants =
        cache(
            reader::grants,
            (principalId, held) -> principalId,
            held -> 1 + held.size() / GRANTS_PER_ENTRY);
    applicationIds = cache(reader::applicationIds, (name, principalId) -> principalId, id -> 1);
    applicationNames =
        cache(reader::applicationNames, (principalId, name) -> principalId, name -> 1);
  }

  /** Returns the owner of a token, also if the token has expired. */
  Optional<TokenOwner> owner(TokenHash hash) {
    return tokens.get(hash);
  }

  Optional<SubjectOwner> withSubject(String subject) {
    return subjects.get(subject);
  }

  /** Removes the entry of a subject on this node only. It may say that the subject is unknown. */
  void forgetSubject(String subject) {
    subjects.invalidate(subject);
  }

  List<Grant> grants(Caller caller) {
    return grants.get(caller.principalId()).orElse(List.of());
  }

  /** Remembers no unknown name, so that a new principal works at once. */
  Optional<String> applicationId(String name) {
    Optional<String> id = applicationIds.get(name);
    if (id.isEmpty()) {
      applicationIds.invalidate(name);
    }
    return id;
  }

  Optional<String> applicationName(String principalId) {
    return applicationNames.get(principalId);
  }

  private <K, V> TrackedCache<K, V> cache(
      Function<Collection<K>, Map<K, V>> read,
      BiFunction<K, V, String> principalId,
      ToIntFunction<V> weigher) {
    Function<K, Optional<V>> shared = loads.of(read);
    return tracker.newCache(
        new CacheSource<K, V>() {
          @Override
          public Optional<V> load(K key) {
            return shared.apply(key);
          }

          @Override
          public Map<K, V> reload(Map<K, V> cached) {
            return read.apply(cached.keySet());
          }

          @Override
          public Change evictedBy(K key, V value) {
            return Change.ofPrincipal(principalId.apply(key, value));
          }

          @Override
          public int weight(V value) {
            return weigher.applyAsInt(value);
          }
        });
  }
}
