package io.restante.topic.group;

import io.restante.topic.group.store.DeadEvent;
import io.restante.topic.group.store.UnfinishedEvent;
import io.restante.topic.group.store.UnfinishedEventRange;
import java.util.ArrayList;
import java.util.List;

/** Collects the changes of unfinished events and dead letters that a transaction has to store. */
record EventChangeSet(
    List<UnfinishedEventRange> added,
    List<UnfinishedEvent> changed,
    List<UnfinishedEvent.Key> removed,
    List<DeadEvent> parked,
    List<UnfinishedEvent.Key> forgotten) {
  EventChangeSet() {
    this(
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>());
  }
}
