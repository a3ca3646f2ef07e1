package io.restante.engine.outbox;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.stream.Stream;

/** Redrives dead outbox events of all types. */
@ApplicationScoped
class OutboxRedriver implements DeadLetterRedriver {
  @Inject private OutboxStore store;
  @Inject private Clock clock;

  @Override
  public boolean handles(String kind) {
    return Stream.of(OutboxEventType.values())
        .flatMap(type -> type.kind().stream())
        .anyMatch(kind::equals);
  }

  @Override
  public boolean redrive(DeadLetterReference reference) {
    Optional<OutboxEvent> dead =
        store.lock(reference.id()).filter(event -> event.isDead(reference.generation()));
    dead.ifPresent(event -> event.retry(clock.instant()));
    store.save(dead.stream().toList());
    return dead.isPresent();
  }

  @Override
  public boolean isCurrent(DeadLetterReference reference) {
    return store
        .find(reference.id())
        .filter(event -> event.isDead(reference.generation()))
        .isPresent();
  }
}
