package io.restante.scheduling.due;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DueBatchesTest {
  private static final int SAGAS = 5_000;
  private static final Send TO_LOCKED = new Send(List.of(ResourceKind.QUEUE.resource(1)));
  private static final Send TO_FREE = new Send(List.of(ResourceKind.QUEUE.resource(2)));

  @Test
  void cancellationsDoNotPileUpAtALockedQueue() throws InterruptedException {
    List<Command<Boolean>> started = new ArrayList<>();
    DueBatches batches =
        new DueBatches(
            new Cancellations(),
            command -> {
              started.add(command);
              return new CompletableFuture<>();
            },
            () -> {});

    batches.run(
        LongStream.rangeClosed(1, SAGAS)
            .mapToObj(
                id ->
                    new DueRows.DueEntry(
                        new DueRows.Position(Instant.EPOCH, id), "saga" + id, 1, null))
            .toList());

    assertThat(started).hasSize(501).endsWith(TO_FREE);
  }

  private static final class Cancellations implements DueWork {
    @Override
    public ResourceKind kind() {
      return ResourceKind.SAGA;
    }

    @Override
    public List<Command<Boolean>> plan(List<Long> ids) {
      return List.of(ids.get(0) < SAGAS ? TO_LOCKED : TO_FREE);
    }
  }

  private record Send(List<ResourceId> resources) implements Command<Boolean> {
    @Override
    public RequestSize size() {
      return new RequestSize(1, 1);
    }

    @Override
    public void declare(UnitOfWork work) {}

    @Override
    public Boolean execute(UnitOfWork work) {
      return false;
    }
  }
}
