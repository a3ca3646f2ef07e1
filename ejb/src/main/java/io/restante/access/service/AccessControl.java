package io.restante.access.service;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.jwt.JwtCache;
import io.restante.access.jwt.VerifiedSubject;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.platform.database.FailureLog;
import io.restante.platform.job.RetrySignals;
import io.restante.platform.time.ForExpiry;
import jakarta.ejb.EJBException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Authenticates tokens and checks grants. Both are cached. A revoked token or grant stops working
 * within two seconds on every node, and at once on this node.
 *
 * <p>If a grant is missing, the refusal is audited in its own transaction before the caller gets
 * the answer. Answer and audit record do not depend on whether the resource exists. A caller that
 * is refused too often gets {@code RATE_LIMITED} instead, without an audit record.
 *
 * <p>On a temporary queue or topic of another principal, only {@code admin} and the grants to send
 * count. So one pattern serves all requesters, and none of them gets the replies of another.
 *
 * <p>Two other kinds of access are audited, but only once a minute: messages that a caller may
 * receive only because of an {@code admin} grant, and requests without a valid token.
 */
@ApplicationScoped
public class AccessControl {
  private static final Duration PROVEN_TOKEN_TTL = Duration.ofMinutes(10);
  private static final int MAX_ENTRIES = 100_000;
  private static final int MAX_ID_LENGTH = 36;
  private static final Set<Capability> RECEIVING =
      EnumSet.of(
          Capability.MAILBOX_RECEIVE,
          Capability.QUEUE_CONSUME,
          Capability.TOPIC_READ,
          Capability.RECORD_READ,
          Capability.GROUP_CONSUME);

  /** The grants for protected parts open nothing by themselves, and {@code admin} lacks them. */
  private static final Set<Capability> OPEN_ON_TEMPORARY =
      EnumSet.of(
          Capability.QUEUE_ENQUEUE,
          Capability.TOPIC_PUBLISH,
          Capability.PROTECTED_READ,
          Capability.PROTECTED_WRITE);

  /** All requests without a valid token share one bucket, however many addresses they come from. */
  private static final String UNAUTHENTICATED = "";

  @Inject private PolicyCache policies;
  @Inject private TokenUseTracker uses;
  @Inject private AuditTrail audit;
  @Inject private RequestRateLimiter limits;
  @Inject private JwtCache jwts;
  @Inject private SubjectAuthenticator subjects;
  @Inject private RetrySignals retries;
  @Inject @ForExpiry private Clock clock;

  private final AtomicLong changes = new AtomicLong();

  private final Cache<TokenHash, Boolean> proven =
      Caffeine.newBuilder().maximumSize(MAX_ENTRIES).expireAfterWrite(PROVEN_TOKEN_TTL).build();

  /** The audit entries of the last minute, without their request ids. */
  private final Cache<AuditEntry, Boolean> recorded =
      Caffeine.newBuilder().maximumSize(10_000).expireAfterWrite(Duration.ofMinutes(1)).build();

  /**
   * Returns the principal of a token, which Restante or the identity provider has issued. Returns
   * nothing if the token is unknown, revoked or expired, or if the principal is disabled.
   */
  public Optional<Caller> authenticate(String token) {
    TokenHash hash = TokenHash.of(token);
    Optional<Caller> caller =
        token.startsWith(SecretToken.PREFIX)
            ? use(hash)
            : jwts.verify(token, hash).flatMap(subjects::callerOf);
    if (caller.isEmpty()) {
      proven.invalidate(hash);
    } else if (proven.getIfPresent(hash) == null) {
      proven.put(hash, true);
    }
    return caller;
  }

  /** Returns the principal of a token of Restante, and notes the use. */
  private Optional<Caller> use(TokenHash hash) {
    Instant now = clock.instant();
    Optional<TokenOwner> usable = policies.owner(hash).filter(owner -> owner.isUsable(now));
    usable.ifPresent(owner -> uses.note(owner, now));
    return usable.map(TokenOwner::caller);
  }

  Optional<Instant> expiry(String token) {
    TokenHash hash = TokenHash.of(token);
    if (token.startsWith(SecretToken.PREFIX)) {
      Optional<TokenOwner> owner = policies.owner(hash);
      return owner.isEmpty() ? Optional.of(clock.instant()) : owner.map(TokenOwner::expiresAt);
    }
    return Optional.of(
        jwts.verify(token, hash).map(VerifiedSubject::expiresAt).orElseGet(clock::instant));
  }

  /**
   * Returns true if the token was valid within the last ten minutes. It may be revoked now, but it
   * is not guessed. So it is looked up even if others have sent too many invalid tokens from the
   * same address.
   */
  public boolean isProven(String token) {
    return proven.getIfPresent(TokenHash.of(token)) != null;
  }

  /**
   * Requires a further capability, such as one for the protected parts of a resource. A refusal is
   * audited once a minute, because the items of a batch and background work repeat it.
   *
   * @param why the sentence before the advice
   */
  public void requireAlso(Caller caller, Capability wanted, Address address, String why) {
    if (!allows(caller, wanted, address)) {
      recordOnceAMinute(
          entry(caller, wanted).on(address).withOutcome(ErrorCode.FORBIDDEN.name()),
          audit::recordAlone);
      throw new RestanteException(
          ErrorCode.FORBIDDEN,
          "%s You need the capability %s on %s%s. Ask an administrator for a grant."
              .formatted(
                  why,
                  wanted.text(),
                  address.resource(),
                  Grant.isOfProtectedParts(wanted) ? ", which admin does not include" : ""));
    }
  }

  /** Requires a capability, as {@link #require(Caller, Capability, String, String)} does. */
  public void require(Caller caller, Capability wanted, Address address) {
    require(caller, wanted, address.domain(), address.resource());
  }

  /** Requires that the caller has one of the capabilities. A refusal names the first one. */
  public void requireAny(Caller caller, List<Capability> capabilities, Address address) {
    if (capabilities.stream().skip(1).noneMatch(other -> allows(caller, other, address))) {
      require(caller, capabilities.get(0), address);
    }
  }

  /**
   * Requires that the caller has the capability on the resource.
   *
   * @throws NotFoundException if the caller has no grant on the resource, so that it does not learn
   *     whether the resource exists
   * @throws RestanteException FORBIDDEN if the caller has only other capabilities on the resource;
   *     RATE_LIMITED if the caller was refused too often
   */
  public void require(Caller caller, Capability wanted, String domain, String resource) {
    List<Grant> held = grantsFor(caller, wanted, resource);
    if (held.stream().anyMatch(grant -> grant.allows(wanted, domain, resource))) {
      if (RECEIVING.contains(wanted)
          && held.stream().noneMatch(grant -> grant.hasExactly(wanted, domain, resource))) {
        recordOnceAMinute(
            entry(caller, wanted).in(domain).on(resource).withDetail("admin grant"),
            audit::recordAlone);
      }
      return;
    }
    boolean isVisible =
        policies.grants(caller).stream().anyMatch(grant -> grant.concerns(domain, resource));
    RestanteException refusal =
        isVisible
            ? new RestanteException(ErrorCode.FORBIDDEN, whyForbidden(caller, wanted, resource))
            : new NotFoundException();
    throw refused(entry(caller, wanted).in(domain).on(resource), caller, refusal);
  }

  private static String whyForbidden(Caller caller, Capability wanted, String resource) {
    if (Grant.isWithheld(wanted, resource)) {
      return "Only Restante sends to this queue and reads its messages. They are the delayed events of topics.";
    }
    return isOnlyForCreator(caller, wanted, resource)
        ? "A temporary queue or topic is only for its creator and for administrators. Others can only send to it."
        : "You need the capability %s on this resource. Ask an administrator for a grant."
            .formatted(wanted.text());
  }

  /**
   * Returns the patterns of the resources in a domain on which the caller has one of the
   * capabilities. There are none if the caller has only other capabilities in the domain.
   *
   * @param wanted the capabilities. The audit of a refusal names the first one
   * @param resources the resources that the caller asks for, for the audit of a refusal
   * @throws NotFoundException if the caller has no grant in the domain, so that it does not learn
   *     whether the domain exists
   */
  public GrantedPatterns patterns(
      Caller caller, List<Capability> wanted, String domain, String resources) {
    List<Grant> held =
        policies.grants(caller).stream().filter(grant -> grant.isIn(domain)).toList();
    if (held.isEmpty()) {
      AuditEntry entry = entry(caller, wanted.get(0)).in(domain).on(resources);
      throw refused(entry, caller, new NotFoundException());
    }
    List<Grant> useful =
        held.stream().filter(grant -> wanted.stream().anyMatch(grant::includes)).toList();
    return new GrantedPatterns(
        caller,
        useful.stream().map(Grant::resource).toList(),
        useful.stream().filter(Grant::administers).map(Grant::resource).toList());
  }

  public boolean allows(Caller caller, Capability wanted, Address address) {
    return allows(caller, wanted, address.domain(), address.resource());
  }

  /** Returns true if the caller has the capability on the resource. Audits nothing. */
  public boolean allows(Caller caller, Capability wanted, String domain, String resource) {
    return grantsFor(caller, wanted, resource).stream()
        .anyMatch(grant -> grant.allows(wanted, domain, resource));
  }

  /** Returns the grants of a caller that can give it a capability on a resource. */
  private List<Grant> grantsFor(Caller caller, Capability wanted, String resource) {
    List<Grant> held = policies.grants(caller);
    return isOnlyForCreator(caller, wanted, resource)
        ? held.stream().filter(Grant::administers).toList()
        : held;
  }

  /** Returns true if a capability needs {@code admin}, because the resource has another creator. */
  public static boolean isOnlyForCreator(Caller caller, Capability wanted, String resource) {
    return !OPEN_ON_TEMPORARY.contains(wanted) && TemporaryNames.isOfAnother(caller, resource);
  }

  /**
   * Returns a check that fails if the caller has lost one of its current grants. The check does not
   * know which grant a request needs, so its code is UNAVAILABLE: the repeated request finds out.
   */
  public Runnable grantsCheck(Caller caller) {
    List<Grant> before = policies.grants(caller);
    return () -> {
      List<Grant> held = policies.grants(caller);
      if (!held.equals(before) && !new HashSet<>(held).containsAll(before)) {
        throw new RestanteException(
            ErrorCode.UNAVAILABLE,
            "Your grants have changed during the request. Repeat it.",
            Duration.ofSeconds(1));
      }
    };
  }

  /** Returns a number that rises when this node changes a principal. */
  public long changes() {
    return changes.get();
  }

  /** Returns true if the caller is an administrator of the whole instance. Audits nothing. */
  public boolean isAdministrator(Caller caller) {
    return policies.grants(caller).stream().anyMatch(Grant::coversInstance);
  }

  /**
   * Requires that the caller is an administrator of the whole instance.
   *
   * @param action the name of the request in the audit of a refusal
   */
  public void requireAdministrator(Caller caller, String action) {
    if (!isAdministrator(caller)) {
      throw refused(
          entry(caller, action),
          caller,
          new RestanteException(
              ErrorCode.FORBIDDEN, "Only administrators of the whole instance may do this."));
    }
  }

  boolean mayReadMetrics(Caller caller) {
    return policies.grants(caller).stream()
        .anyMatch(grant -> grant.isUnrestricted() && grant.includes(Capability.METRICS_READ));
  }

  /** Audits and returns the refusal of a caller that may know the resource. */
  RestanteException forbidden(Caller caller, AuditEntry entry, String detail) {
    return refused(entry, caller, new RestanteException(ErrorCode.FORBIDDEN, detail));
  }

  /**
   * Audits a refusal and returns it.
   *
   * @throws RestanteException RATE_LIMITED if the caller was refused too often
   */
  private RestanteException refused(AuditEntry entry, Caller caller, RestanteException refusal) {
    limits.take(RateLimit.REFUSED, caller.principalId());
    audit.recordAlone(entry.withOutcome(refusal.code().name()));
    return refusal;
  }

  /** Applications on the server may pass callers with longer ids than those of principals. */
  private static AuditEntry entry(Caller caller, String action) {
    String id = caller.principalId();
    return AuditEntry.of(id.length() > MAX_ID_LENGTH ? id.substring(0, MAX_ID_LENGTH) : id, action);
  }

  private static AuditEntry entry(Caller caller, Capability used) {
    return entry(caller, used.text().replace(':', '.'));
  }

  /**
   * Audits a request without a valid token. The record has neither the token nor a name. If the
   * database cannot store it, the failure is logged, and the request is refused as usual.
   *
   * @param address the address of the client, as the rate limits count it
   */
  public void recordUnauthenticated(String address) {
    recordOnceAMinute(
        AuditEntry.of(null, "authenticate")
            .withOutcome(ErrorCode.UNAUTHENTICATED.name())
            .withDetail("address " + address),
        entry -> {
          if (limits.spend(RateLimit.REFUSED, UNAUTHENTICATED)) {
            try {
              audit.recordAlone(entry);
            } catch (EJBException e) {
              FailureLog.failed("The audit of requests without a valid token", e);
            }
          }
        });
  }

  /**
   * Stores an entry, unless an equal one was stored within the last minute. This happens before the
   * caller gets its answer, so that no access remains without a record.
   */
  private void recordOnceAMinute(AuditEntry entry, Consumer<AuditEntry> storing) {
    recorded
        .asMap()
        .computeIfAbsent(
            entry.during(null),
            first -> {
              storing.accept(entry);
              return true;
            });
  }

  /** Lets refused work try again, after this node has changed and evicted a principal. */
  void principalChanged() {
    changes.incrementAndGet();
    retries.signal(ErrorCode.FORBIDDEN);
  }
}
