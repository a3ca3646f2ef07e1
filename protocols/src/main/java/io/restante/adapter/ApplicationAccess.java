package io.restante.adapter;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.access.service.Grant;
import io.restante.access.service.PrincipalNames;
import io.restante.access.service.PrincipalService;
import io.restante.engine.command.ForeignThreads;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;
import io.restante.platform.database.StartupGate;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.protocol.ErrorConditions;
import io.restante.transaction.lastresource.PreparedCommits;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Maps the JMS user of an application on the server to a principal, and checks its grants. Refuses
 * calls before the start of the node, and while the dispatch state is {@code RESTORED}.
 */
@ApplicationScoped
class ApplicationAccess {

  private static final Logger LOG = Logger.getLogger("io.restante.adapter.Applications");
  private static final String DEFAULT_PRINCIPAL = "applications";

  private static final List<Grant> DEFAULT_GRANTS =
      List.of(
          grant(Capability.QUEUE_ENQUEUE, "queues/*"),
          grant(Capability.QUEUE_CONSUME, "queues/*"),
          grant(Capability.QUEUE_READ, "queues/*"),
          grant(Capability.QUEUE_MANAGE, "queues/*"),
          grant(Capability.TOPIC_PUBLISH, "topics/*"),
          grant(Capability.TOPIC_READ, "topics/*"),
          grant(Capability.TOPIC_MANAGE, "topics/*"),
          grant(Capability.GROUP_CONSUME, "topics/*"),
          grant(Capability.GROUP_MANAGE, "topics/*"));

  @Inject private ForeignThreads foreignThreads;
  @Inject private StartupGate start;
  @Inject private DispatchGate gate;
  @Inject private PrincipalService principals;
  @Inject private PrincipalNames names;
  @Inject private AccessControl access;
  @Inject private TransactionRetry retry;
  @Inject private PreparedCommits commits;

  /** A name keeps its principal, except in a restore or an erasure. */
  private final Cache<String, Caller> callers =
      Caffeine.newBuilder().maximumSize(1_000).expireAfterWrite(Duration.ofSeconds(10)).build();

  /** Creates this bean. */
  void prepare() {}

  /**
   * Runs work for a principal, outside the thread's transaction.
   *
   * @param user the name of the principal, or null for the default
   * @throws RestanteException for each failure
   */
  <T> T call(String user, Function<Caller, T> work) {
    RequestDecision<T> outcome;
    try {
      outcome = foreignThreads.call(() -> decide(() -> work.apply(caller(user))));
    } catch (RuntimeException stopped) {
      LOG.debug("The container has refused the call of an application.", stopped);
      throw stopping();
    }
    return outcome.require();
  }

  /** Returns a principal. The first use creates the default one. */
  Caller caller(String user) {
    requireStart();
    commits.load();
    String name = user == null ? DEFAULT_PRINCIPAL : user;
    Caller caller = callers.getIfPresent(name);
    if (caller == null) {
      caller =
          name.equals(DEFAULT_PRINCIPAL)
              ? retry.call(() -> principals.ensureApplication(DEFAULT_PRINCIPAL, DEFAULT_GRANTS))
              : Optional.of(name)
                  .filter(Identifiers::isValid)
                  .flatMap(principals::named)
                  .orElseThrow(ApplicationAccess::unknown);
      callers.put(name, caller);
    }
    return caller;
  }

  void requireStart() {
    start.require();
    if (gate.isRestored()) {
      throw DispatchGate.restored();
    }
  }

  boolean allows(Caller caller, Capability wanted, Address resource) {
    return access.allows(caller, wanted, resource);
  }

  /** Requires a capability. An application is trusted, so it learns which one is missing. */
  void require(Caller caller, Capability wanted, Address resource) {
    try {
      access.require(caller, wanted, resource);
    } catch (RestanteException audited) {
      if (audited.code() == ErrorCode.UNAVAILABLE
          || (audited.code() == ErrorCode.FORBIDDEN
              && AccessControl.isOnlyForCreator(caller, wanted, resource.resource()))) {
        throw audited;
      }
      throw new RestanteException(
          ErrorCode.FORBIDDEN,
          "The principal %s lacks the capability %s on %s in the domain %s. Ask an administrator for a grant."
              .formatted(describe(caller), wanted.text(), resource.resource(), resource.domain()));
    }
  }

  /** Returns the principal for an error: its id, and its name if it is an application. */
  String describe(Caller caller) {
    return names.describe(caller);
  }

  static RestanteException stopping() {
    return new RestanteException(
        ErrorCode.UNAVAILABLE, "Restante is stopping. Nothing was changed. Try again.");
  }

  /** An exception must not leave the session bean, because the container would log it. */
  private static <T> RequestDecision<T> decide(Supplier<T> work) {
    try {
      return RequestDecision.of(work.get());
    } catch (RuntimeException failure) {
      return RequestDecision.refused(ErrorConditions.refusal(failure));
    }
  }

  private static RestanteException unknown() {
    return new RestanteException(
        ErrorCode.UNAUTHENTICATED,
        "No principal has the name that the application gives as its user. Create this principal, or name no user.");
  }

  private static Grant grant(Capability capability, String resource) {
    return new Grant(Identifiers.MAIN_DOMAIN, capability, resource);
  }
}
