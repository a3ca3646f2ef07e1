package io.restante.access.service;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.platform.change.Change;
import io.restante.platform.change.ChangeLog;
import io.restante.platform.precondition.Precondition;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Lets administrators manage principals. Each change and its audit record share a transaction. */
@Stateless
public class PrincipalService {
  static final int MAX_GRANTS = 1_000;
  private static final int MAX_LABEL = 128;

  @Inject private PrincipalStore store;
  @Inject private FirstTokenStore firstTokens;
  @Inject private DeviceStore devices;
  @Inject private LastAdministratorGuard lastAdministrator;
  @Inject private AccessControl access;
  @Inject private DeviceSubjectCheck deviceSubjects;
  @Inject private AuditTrail audit;
  @Inject private ChangeLog changes;
  @Inject private TokenConfig tokens;
  @Inject private Clock clock;

  /**
   * Creates a principal.
   *
   * @param subject the subject in its tokens of the identity provider, or null
   * @throws RestanteException CONFLICT if another principal has the name or the subject
   */
  public PrincipalState create(Caller caller, String name, PrincipalKind kind, String subject) {
    access.requireAdministrator(caller, "principal.create");
    Identifiers.requireConfidential("name", name);
    if (kind == null) {
      throw new ValidationFailedException("kind", "must be DEVICE, APPLICATION or OPERATOR");
    }
    if (store.findByName(name).isPresent()) {
      throw new RestanteException(
          ErrorCode.CONFLICT, "Another principal has this name. Choose a different name.");
    }
    Principal principal = new Principal(newId(), name, kind, clock.instant());
    if (subject != null) {
      assign(subject, principal);
    }
    store.add(principal);
    record(caller, "principal.create", principal);
    return principal.state();
  }

  /**
   * Disables a principal for good. Its tokens stop working within two seconds on every node.
   *
   * @throws RestanteException CONFLICT if the principal is the last administrator
   */
  public void disable(Caller caller, String principalId) {
    access.requireAdministrator(caller, "principal.disable");
    Principal principal = store.lock(principalId);
    lastAdministrator.run(principal, () -> principal.disable(clock.instant()));
    record(caller, "principal.disable", principal);
    changed(principalId);
  }

  /**
   * Disables a principal, and marks it for erasure. Checks no grant.
   *
   * @return false if its erasure has begun before
   * @throws RestanteException CONFLICT if the principal is the last administrator
   */
  public boolean beginErasure(String principalId) {
    return beginErasures(List.of(store.lock(principalId))).get(principalId);
  }

  /**
   * Does {@link #beginErasure} for those principals that exist, and locks them by ascending id.
   *
   * @param ids the keys of their rows
   * @return the result for each principal id
   */
  public Map<String, Boolean> beginErasures(SortedSet<Long> ids) {
    return ids.isEmpty() ? Map.of() : beginErasures(store.lockAll(ids));
  }

  private Map<String, Boolean> beginErasures(List<Principal> locked) {
    Instant now = clock.instant();
    Map<String, Boolean> isNew = new HashMap<>();
    lastAdministrator.run(
        locked,
        () -> locked.forEach(each -> isNew.put(each.principalId(), each.beginErasure(now))));
    isNew.keySet().forEach(this::changed);
    return isNew;
  }

  /**
   * Deletes marked principals, and so frees their names and subjects. Checks no grant. A principal
   * with many tokens must be alone, and loses a batch of them.
   *
   * @param ids the keys of the rows of principals that the transaction has locked
   * @return true for each principal that is gone, and false for one with many tokens or grants.
   *     Principals for which the transaction has no room are absent
   */
  public Map<Long, Boolean> eraseBatch(SortedSet<Long> ids) {
    List<Principal> principals = store.lockAll(ids);
    principals.stream()
        .filter(principal -> principal.state().kind() == PrincipalKind.OPERATOR)
        .forEach(firstTokens::addOf);
    Map<Long, Boolean> results = store.prepareDeletion(ids);
    List<Principal> deleted =
        principals.stream().filter(each -> results.getOrDefault(each.id(), false)).toList();
    store.deleteWithTokensAndGrants(new TreeSet<>(deleted.stream().map(Principal::id).toList()));
    audit.recordAll(
        deleted.stream()
            .map(each -> AuditEntry.of(null, "principal.erased").on(resourceOf(each)))
            .toList());
    return results;
  }

  /**
   * Sets the subject in the principal's tokens of the identity provider. Tokens with its earlier
   * subject stop working.
   *
   * @throws RestanteException CONFLICT if another principal has the subject, or if the earlier
   *     subject is the access of the last administrator
   */
  public PrincipalState setSubject(
      Caller caller, String principalId, String subject, Precondition precondition) {
    access.requireAdministrator(caller, "principal.subject");
    Principal principal = store.lock(principalId);
    precondition.require("principal", () -> Optional.of(principal.state().etag()));
    Principal.requireSubject(subject);
    if (!subject.equals(principal.state().subject())) {
      // The new subject may be mistyped, so it is no successor.
      lastAdministrator.run(principal, () -> principal.setSubject(null));
    }
    assign(subject, principal);
    record(caller, "principal.subject", principal);
    changed(principalId);
    return state(principal);
  }

  /** Removes the subject, so that no token of the identity provider works for the principal. */
  public void removeSubject(Caller caller, String principalId, Precondition precondition) {
    access.requireAdministrator(caller, "principal.subject.remove");
    Principal principal = store.lock(principalId);
    precondition.require("principal", () -> Optional.of(principal.state().etag()));
    lastAdministrator.run(principal, () -> principal.setSubject(null));
    record(caller, "principal.subject.remove", principal);
    changed(principalId);
  }

  /**
   * Returns principals, oldest first.
   *
   * @param after the last id of the batch before, or null
   */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public List<PrincipalState> list(Caller caller, String after, int limit) {
    access.requireAdministrator(caller, "principal.list");
    return devices.states(store.oldest(after, limit));
  }

  /**
   * A page that a caller asks for.
   *
   * @param after the last name of the page before, or {@code ""}
   * @param total the total of the page before, or null to count the principals
   */
  public record PageQuery(
      PrincipalFilter filter, String after, Long total, int limit, boolean withGrants) {}

  /**
   * A principal in a page.
   *
   * @param grants null unless the caller has asked for them. Null for an enrolled device, so that a
   *     fleet does not make the pages large
   */
  public record Listed(PrincipalState principal, List<Grant> grants) {}

  /** A page of principals, and how many the filter selects. */
  public record Page(List<Listed> principals, long total, boolean hasMore) {}

  /**
   * Returns principals in the order of their names. Reads the grants after their principals. So if
   * they change meanwhile, the policy epoch is outdated, and a change that names it is refused.
   */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public Page page(Caller caller, PageQuery query) {
    access.requireAdministrator(caller, "principal.list");
    PrincipalSearch search = store.search(query.filter());
    long total = query.total() == null ? search.count() : query.total();
    List<Principal> found = search.page(query.after(), query.limit() + 1, total);
    return new Page(
        listed(found.stream().limit(query.limit()).toList(), query.withGrants()),
        total,
        found.size() > query.limit());
  }

  private List<Listed> listed(List<Principal> principals, boolean withGrants) {
    List<PrincipalState> states = devices.states(principals);
    List<Principal> shown =
        IntStream.range(0, principals.size())
            .filter(i -> withGrants && states.get(i).device() == null)
            .mapToObj(principals::get)
            .toList();
    Map<Long, List<GrantRecord>> stored = store.grantsOf(shown);
    Map<String, List<Grant>> grants = new HashMap<>();
    for (Principal principal : shown) {
      grants.put(
          principal.state().principalId(),
          stored.getOrDefault(principal.id(), List.of()).stream().map(GrantRecord::grant).toList());
    }
    return states.stream().map(each -> new Listed(each, grants.get(each.principalId()))).toList();
  }

  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public PrincipalPolicy policy(Caller caller, String principalId) {
    if (!caller.principalId().equals(principalId)) {
      access.requireAdministrator(caller, "principal.show");
    }
    Principal principal = store.require(principalId);
    return new PrincipalPolicy(state(principal), store.grantsOf(principal));
  }

  /**
   * Replaces all grants of a principal.
   *
   * @throws RestanteException REVISION_CONFLICT if the current policy epoch is not the expected
   *     one; CONFLICT if this would leave the instance without an administrator
   */
  public PrincipalPolicy replaceGrants(
      Caller caller, String principalId, long expectedEpoch, List<Grant> grants) {
    access.requireAdministrator(caller, "principal.grants");
    if (grants.size() > MAX_GRANTS) {
      throw new ValidationFailedException("grants", "must have at most " + MAX_GRANTS + " items");
    }
    List<String> ofProtected =
        grants.stream()
            .map(Grant::capability)
            .filter(Grant::isOfProtectedParts)
            .distinct()
            .map(Capability::text)
            .toList();
    grants.stream()
        .filter(grant -> grant.capability() == Capability.METRICS_READ)
        .forEach(this::checkMetricsGrant);
    Principal principal = store.lock(principalId);
    principal.changePolicy(expectedEpoch);
    List<Grant> before = store.grantsOf(principal);
    lastAdministrator.run(principal, () -> store.replaceGrants(principal, grants));
    GrantChanges.entries(
            entry(caller, "principal.grants", principal)
                .withDetail(
                    ofProtected.isEmpty() ? null : "with " + String.join(", ", ofProtected)),
            before,
            grants)
        .forEach(audit::record);
    changed(principalId);
    return new PrincipalPolicy(state(principal), store.grantsOf(principal));
  }

  private void checkMetricsGrant(Grant grant) {
    if (!grant.isUnrestricted()) {
      throw new ValidationFailedException(
          "grants",
          "must give metrics:read on the domain * (restantectl: --all-domains) and the resource *, because the metrics cover all domains");
    }
  }

  /**
   * Issues a token.
   *
   * @param expiresAt null for the latest time that {@link TokenConfig} allows
   */
  public IssuedToken issueToken(
      Caller caller, String principalId, String label, Instant expiresAt) {
    access.requireAdministrator(caller, "token.issue");
    if (label != null && (label.isBlank() || label.length() > MAX_LABEL)) {
      throw new ValidationFailedException("label", "must be 1 to " + MAX_LABEL + " characters");
    }
    Instant now = clock.instant();
    Instant end = tokens.end(now, expiresAt);
    Principal principal = store.require(principalId);
    principal.requireNotErasing();
    IssuedToken issued = new IssuedToken(newId(), SecretToken.generate());
    store.add(
        new AccessToken(
            issued.tokenId(), principal, SecretToken.hash(issued.token()), label, now, end));
    record(caller, "token.issue", principal);
    return issued;
  }

  /**
   * Returns tokens of a principal, oldest first.
   *
   * @param after the last id of the batch before, or null
   */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public List<TokenState> tokens(Caller caller, String principalId, String after, int limit) {
    access.requireAdministrator(caller, "token.list");
    return store.tokensOf(store.require(principalId), after, limit).stream()
        .map(AccessToken::state)
        .toList();
  }

  /**
   * Revokes a token.
   *
   * @throws RestanteException CONFLICT if the token is the access of the last administrator
   */
  public void revokeToken(Caller caller, String principalId, String tokenId) {
    access.requireAdministrator(caller, "token.revoke");
    Principal principal = store.lock(principalId);
    AccessToken token = store.requireToken(principal, tokenId);
    lastAdministrator.run(principal, () -> token.revoke(clock.instant()));
    record(caller, "token.revoke", principal);
    changed(principalId);
  }

  /**
   * Creates an administrator with this token, unless the token exists or has existed. Locks the row
   * in {@code first_token} first. A crash leaves this row with the administrator, or neither.
   *
   * @return false if the token gives no access any more
   */
  public boolean ensureAdministrator(String token) {
    byte[] hash = SecretToken.hash(token);
    boolean isNew = firstTokens.add(hash);
    Optional<AccessToken> stored = store.findToken(hash);
    Instant now = clock.instant();
    if (stored.isPresent() || !isNew) {
      return stored.filter(known -> known.isUsable(now)).isPresent();
    }
    String id = newId();
    Principal principal = new Principal(id, "administrator-" + id, PrincipalKind.OPERATOR, now);
    store.add(principal);
    store.replaceGrants(principal, List.of(Grant.administrator()));
    store.add(new AccessToken(newId(), principal, hash, FirstTokenStore.LABEL, now, null));
    audit.record(AuditEntry.of(null, "administrator.create").on("principals/" + id));
    return true;
  }

  /** Returns the principal with a name, for an application on the server. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public Optional<Caller> named(String name) {
    return store.findByName(name).map(principal -> new Caller(principal.principalId()));
  }

  /**
   * Creates the principal of an application, without a token. If it exists, it keeps its grants.
   * The second of two simultaneous transactions fails with a duplicate name, and its retry finds
   * the principal.
   */
  public Caller ensureApplication(String name, List<Grant> grants) {
    return named(name)
        .orElseGet(
            () -> {
              Principal principal =
                  new Principal(newId(), name, PrincipalKind.APPLICATION, clock.instant());
              store.add(principal);
              store.replaceGrants(principal, grants);
              audit.record(
                  AuditEntry.of(null, "principal.create")
                      .on("principals/" + principal.principalId()));
              return new Caller(principal.principalId());
            });
  }

  /**
   * Sets the subject of a principal. If two principals get the same subject at the same time, the
   * second transaction fails with a duplicate key, and its retry is refused.
   */
  private void assign(String subject, Principal principal) {
    Principal.requireSubject(subject);
    deviceSubjects.require(subject);
    if (store
        .findBySubject(subject)
        .filter(other -> !other.principalId().equals(principal.principalId()))
        .isPresent()) {
      throw new RestanteException(
          ErrorCode.CONFLICT, "Another principal has this subject. Remove it there first.");
    }
    principal.setSubject(subject);
  }

  private PrincipalState state(Principal principal) {
    return devices.states(List.of(principal)).get(0);
  }

  /** Lets all nodes evict the principal from their caches after the commit. */
  private void changed(String principalId) {
    changes.record(Change.ofPrincipal(principalId), access::principalChanged);
  }

  private void record(Caller caller, String action, Principal principal) {
    audit.record(entry(caller, action, principal));
  }

  private static AuditEntry entry(Caller caller, String action, Principal principal) {
    return AuditEntry.of(caller.principalId(), action).on(resourceOf(principal));
  }

  private static String resourceOf(Principal principal) {
    return "principals/" + principal.principalId();
  }

  static String newId() {
    return UuidCreator.getTimeOrderedEpoch().toString();
  }
}
