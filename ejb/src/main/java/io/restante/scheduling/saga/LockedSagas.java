package io.restante.scheduling.saga;

import io.restante.engine.command.ParticipantFactory;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.UnitOfWorkParticipant;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.resource.ResourceKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Locks the sagas of one transaction, and writes the new and changed ones. Later commands of the
 * transaction see the changes of earlier ones.
 */
final class LockedSagas implements UnitOfWorkParticipant {
  private final SagaStore store;
  private final SortedSet<Long> due = new TreeSet<>();
  private final Map<Long, Long> domainIds = new HashMap<>();
  private final Map<Long, SagaRow> locked = new HashMap<>();
  private final Map<Long, SagaRow> changed = new TreeMap<>();
  private final Map<SagaPart.Key, SagaPart> written = new LinkedHashMap<>();
  private Map<Long, List<SagaPart>> storedSteps = Map.of();

  /** The factory that adds sagas to units of work. */
  @ApplicationScoped
  static class Factory implements ParticipantFactory {
    @Inject private SagaStore store;

    @Override
    public ResourceKind kind() {
      return ResourceKind.SAGA;
    }

    @Override
    public UnitOfWorkParticipant join(UnitOfWork work) {
      return new LockedSagas(store);
    }
  }

  private LockedSagas(SagaStore store) {
    this.store = store;
  }

  static LockedSagas of(UnitOfWork work) {
    return work.participant(ResourceKind.SAGA, LockedSagas.class);
  }

  /** Declares a saga that is locked only if it is free. */
  void expectDue(long id) {
    due.add(id);
  }

  /** Declares a saga that a request begins or changes. */
  void expect(long id, long domainId) {
    domainIds.put(id, domainId);
  }

  @Override
  public Set<Long> lock(SortedSet<Long> ids, boolean waiting) {
    store.lock(ids, waiting).forEach(saga -> locked.put(saga.id(), saga));
    return waiting
        ? Set.of()
        : UnitOfWorkParticipant.skipped(ids, locked.keySet().stream(), store::existing);
  }

  @Override
  public void lockIfFree() {
    if (!due.isEmpty()) {
      store.lock(due, false).forEach(saga -> locked.put(saga.id(), saga));
    }
  }

  @Override
  public void read() {
    storedSteps =
        store.steps(domainIds.keySet().stream().filter(locked::containsKey).toList()).stream()
            .collect(Collectors.groupingBy(step -> step.key().sagaId()));
  }

  Optional<SagaRow> find(long id) {
    return Optional.ofNullable(changed.getOrDefault(id, locked.get(id)));
  }

  /** Returns the steps of a declared saga by their names. */
  Map<String, SagaPart> steps(long id) {
    return Stream.concat(
            storedSteps.getOrDefault(id, List.of()).stream(), written.values().stream())
        .filter(part -> part.key().sagaId() == id && part.step() != null)
        .collect(Collectors.toMap(SagaPart::step, part -> part));
  }

  /** Stores a transition, which removes the item of the earlier deadline. */
  void change(SagaRow saga, List<SagaPart> parts) {
    changed.put(saga.id(), saga);
    written.remove(new SagaPart.Key(saga.id(), SagaPart.DEADLINE));
    parts.forEach(part -> written.put(part.key(), part));
  }

  /** Stores the refusal of a deadline. */
  void postpone(SagaRow saga) {
    changed.put(saga.id(), saga);
  }

  @Override
  public void addToSavepoint(UnitOfWorkSavepoint savepoint, Set<Long> ids) {
    savepoint.keep(changed);
    savepoint.keep(written);
  }

  @Override
  public void write() {
    List<SagaRow> updated =
        changed.values().stream().filter(saga -> locked.containsKey(saga.id())).toList();
    store.deleteDeadlines(
        updated.stream()
            .filter(saga -> !saga.deadline().equals(locked.get(saga.id()).deadline()))
            .map(SagaRow::id)
            .toList());
    store.store(
        changed.values().stream()
            .filter(saga -> !locked.containsKey(saga.id()))
            .map(saga -> new SagaStore.NewSaga(saga, domainIds.get(saga.id())))
            .toList(),
        updated,
        written.values());
  }
}
