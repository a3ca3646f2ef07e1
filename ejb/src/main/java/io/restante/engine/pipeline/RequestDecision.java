package io.restante.engine.pipeline;

import io.restante.engine.resource.ResourceId;
import io.restante.error.RestanteException;
import io.restante.platform.keys.MissingKeyException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The decision of a batch on one of its requests: a result, a refusal, or none yet.
 *
 * @param result the result, or null
 * @param refusal the refusal, or null
 * @param lockedByOthers null, or the resource that another transaction has locked. Then there is no
 *     decision yet
 */
public record RequestDecision<R>(R result, RestanteException refusal, ResourceId lockedByOthers) {
  public static <R> RequestDecision<R> of(R result) {
    return new RequestDecision<>(result, null, null);
  }

  public static <R> RequestDecision<R> refused(RestanteException refusal) {
    return new RequestDecision<>(null, refusal, null);
  }

  /** Returns no decision yet: the request is tried again when it can wait for the lock. */
  public static <R> RequestDecision<R> contended(ResourceId lockedByOthers) {
    return new RequestDecision<>(null, null, lockedByOthers);
  }

  /** Returns the result of a request, or its refusal if it throws one. */
  public static <R> RequestDecision<R> from(Supplier<R> decider) {
    try {
      return of(decider.get());
    } catch (RestanteException refusal) {
      return refused(refusal);
    }
  }

  /**
   * Returns an item of a page, or its refusal.
   *
   * @throws MissingKeyException if this node lacks the key of the item. The whole request fails,
   *     because its repetition may reach a node that has the key
   */
  public static <R> RequestDecision<R> ofRead(Supplier<R> reader) {
    RequestDecision<R> read = from(reader);
    if (read.refusal instanceof MissingKeyException missing) {
      throw missing;
    }
    return read;
  }

  /** Returns this refusal, or else the decision of the next step on this result. */
  public <T> RequestDecision<T> then(Function<R, T> step) {
    return refusal == null ? from(() -> step.apply(result)) : refused(refusal);
  }

  /** Returns the result, or throws the refusal. */
  public R require() {
    if (refusal != null) {
      throw refusal;
    }
    return result;
  }

  boolean isContended() {
    return lockedByOthers != null;
  }

  /** Returns true if a retry may get the same decision again. */
  public boolean isFinal() {
    return refusal == null || refusal.code().decided();
  }
}
