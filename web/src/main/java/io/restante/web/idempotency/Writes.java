package io.restante.web.idempotency;

import io.restante.access.service.AccessControl;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.idempotency.AnswerOwner;
import io.restante.engine.idempotency.IdempotentWrite;
import io.restante.engine.idempotency.IdempotentWriteRunner;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The writes of administrators and other rare writes, which need no pipeline. One transaction makes
 * the change and stores the response for the idempotency key. The grant of the caller is checked
 * before a stored response is read.
 */
@ApplicationScoped
public class Writes {

  @Inject private Idempotency idempotency;
  @Inject private IdempotentWriteRunner writes;
  @Inject private AccessControl access;

  /**
   * Runs a write.
   *
   * @param body the request body, or an empty record if there is none
   */
  public Response run(
      RequestFacts request,
      Record body,
      AuthorizationCheck authorization,
      Supplier<StoredAnswer> work) {
    return run(request, write(request, body, authorization, false), work);
  }

  /** Runs a write without a request body. Responds with 204. */
  public Response run(RequestFacts request, AuthorizationCheck authorization, Runnable work) {
    return run(
        request,
        new Nothing(),
        authorization,
        () -> {
          work.run();
          return Responses.NO_CONTENT;
        });
  }

  /** Runs a write whose response has a secret. The response is stored encrypted. */
  public Response runSecret(
      RequestFacts request,
      Record body,
      AuthorizationCheck authorization,
      Supplier<StoredAnswer> work) {
    return run(request, write(request, body, authorization, true), work);
  }

  /** The response to a write, and the response without its secrets that a retry gets. */
  public record ShownOnce(StoredAnswer first, StoredAnswer replay) {}

  /** Runs a write whose secrets are never stored. The replay is stored encrypted. */
  public Response runShownOnce(
      RequestFacts request,
      Record body,
      AuthorizationCheck authorization,
      Supplier<ShownOnce> work) {
    AtomicReference<ShownOnce> lastRun = new AtomicReference<>();
    WriteAnswer<StoredAnswer> answer =
        writes.run(
            write(request, body, authorization, true),
            refusal -> Responses.problem(refusal, request.requestId()),
            () -> {
              lastRun.set(null);
              lastRun.set(work.get());
              return lastRun.get().replay();
            });
    return Responses.of(
        answer.replayed() || lastRun.get() == null
            ? answer
            : WriteAnswer.<StoredAnswer>fresh(null, lastRun.get().first()));
  }

  /**
   * Runs a write as {@link #runSecret} does, after a step that must not hold a transaction, such as
   * a DNS lookup. If a response is stored for the idempotency key, the step is skipped.
   */
  public Response runSecretAfter(
      RequestFacts request,
      Record body,
      AuthorizationCheck authorization,
      Runnable before,
      Supplier<StoredAnswer> work) {
    return Responses.of(
        writes.runInBatches(
            write(request, body, authorization, true),
            () -> {
              before.run();
              return null;
            },
            nothing -> work.get()));
  }

  /**
   * Runs a write that is too long for one transaction.
   *
   * @param batches does the work in its own transactions. It must be safe to repeat
   * @param end returns the response, in the transaction that stores it
   */
  public <T> Response runInBatches(
      RequestFacts request,
      Record body,
      AuthorizationCheck authorization,
      Supplier<T> batches,
      Function<T, StoredAnswer> end) {
    return Responses.of(
        writes.runInBatches(write(request, body, authorization, false), batches, end));
  }

  /**
   * Runs a write without a request body, outside of a transaction. Responds with 204.
   *
   * @param work must be safe to repeat
   */
  public Response runWithoutTransaction(
      RequestFacts request, AuthorizationCheck authorization, Runnable work) {
    return runInBatches(
        request,
        new Nothing(),
        authorization,
        () -> {
          work.run();
          return null;
        },
        nothing -> Responses.NO_CONTENT);
  }

  private Response run(RequestFacts request, IdempotentWrite write, Supplier<StoredAnswer> work) {
    WriteAnswer<StoredAnswer> answer =
        writes.run(write, refusal -> Responses.problem(refusal, request.requestId()), work);
    return Responses.of(answer);
  }

  private IdempotentWrite write(
      RequestFacts request, Record body, AuthorizationCheck authorization, boolean secret) {
    authorization.check(access, request.caller());
    return new IdempotentWrite(
        idempotency.key(request, body).map(key -> key.alsoOwnedBy(owners(request, body))),
        secret,
        null);
  }

  /** Returns the principals and mailboxes whose names or secrets the answer may contain. */
  private static List<AnswerOwner> owners(RequestFacts request, Record body) {
    Map<String, String> path = request.parameters();
    if (body instanceof OwnedRequest owned) {
      return owned.ownersIn(path.get("domain"));
    }
    if (path.containsKey("principal")) {
      return List.of(AnswerOwner.principal(path.get("principal")));
    }
    String mailbox = path.getOrDefault("mailbox", path.get("device"));
    return mailbox == null ? List.of() : List.of(AnswerOwner.mailbox(path.get("domain"), mailbox));
  }

  private record Nothing() {}
}
