package io.restante.engine.command.prepared;

import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.engine.prepared.ReservedIdException;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.keys.KeyedDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Runs the first phase of a {@link PreparedCommit}: checks all writes, reserves quota for the
 * sends, keeps the leases from expiring, and stores the rows. If one write is refused, it changes
 * nothing.
 *
 * @param writer the commits of one writer finish in their order
 * @param numbers gives the commit its place among those of this node
 */
public record PrepareCommand(
    PreparedCommit commit, String writer, List<? extends Write> writes, LongSupplier numbers)
    implements Command<PreparedParts> {
  /** A write of the transaction. As a command, it does the same without a preparation. */
  public interface Write extends Command<Void> {
    PendingWrite pending();

    /** Throws the error for the application, unless the write no longer matters. */
    void refuse(RestanteException refusal, Instant now);
  }

  @Override
  public List<ResourceId> resources() {
    return writes.stream().flatMap(write -> write.resources().stream()).distinct().toList();
  }

  @Override
  public RequestSize size() {
    return writes.stream().map(Write::size).reduce(RequestSize.NONE, RequestSize::plus);
  }

  @Override
  public boolean isLarge() {
    return size().bytes() > LargeMessageMemory.THRESHOLD_BYTES;
  }

  @Override
  public void declare(UnitOfWork work) {
    writes.forEach(write -> write.pending().declare(work));
  }

  @Override
  public PreparedParts execute(UnitOfWork work) {
    commit.requireRecent(work.now());
    Map<ResourceId, SendReservations> targets = new HashMap<>();
    List<CommitPart> checked;
    try {
      checked = checkAndReserve(work, targets);
    } catch (RestanteException refusal) {
      targets.values().forEach(reservations -> reservations.remove(commit.id()));
      throw refusal;
    }
    List<CommitPart> parts = checked.stream().map(part -> part.hold(work)).toList();
    work.prepared().add(commit, parts.stream().map(CommitPart::row).toList(), targets);
    return new PreparedParts(
        commit.id(),
        parts.stream().map(CommitPart::resource).distinct().toList(),
        parts,
        parts.size(),
        numbers.getAsLong());
  }

  private List<CommitPart> checkAndReserve(
      UnitOfWork work, Map<ResourceId, SendReservations> targets) {
    Map<List<?>, KeyedDigest> sent = new HashMap<>();
    List<CommitPart> parts = new ArrayList<>();
    for (Write write : writes) {
      try {
        CommitPart part = write.pending().check(work, parts).orElse(null);
        if (part instanceof CommitPart.Pinned) {
          parts.add(part);
        } else if (part instanceof CommitPart.Send send && isFirstWithItsId(send, sent)) {
          targets
              .computeIfAbsent(send.resource(), same -> send.reservations(work))
              .add(commit.id(), writer, send.claim().key(), send.claim().bytes());
          parts.add(send);
        }
      } catch (ReservedIdException undecided) {
        throw undecided;
      } catch (RestanteException refusal) {
        write.refuse(refusal, work.now());
      }
    }
    return parts;
  }

  private static boolean isFirstWithItsId(CommitPart.Send send, Map<List<?>, KeyedDigest> sent) {
    KeyedDigest earlier =
        sent.putIfAbsent(List.of(send.resource(), send.claim().itemId()), send.claim().digest());
    if (earlier != null && !send.claim().digest().recognizes(earlier.toBytes())) {
      throw new RestanteException(
          send.resource().kind() == ResourceKind.QUEUE
              ? ErrorCode.CONFLICT
              : ErrorCode.MESSAGE_ID_CONFLICT,
          "The transaction sends two different messages with one id. Give each its own.");
    }
    return earlier == null;
  }
}
