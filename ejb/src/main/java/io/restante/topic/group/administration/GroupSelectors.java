package io.restante.topic.group.administration;

import io.restante.access.Caller;
import io.restante.access.Protection;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.selector.Selector;
import io.restante.error.NotFoundException;
import io.restante.error.ValidationFailedException;
import io.restante.topic.EventFilter;
import io.restante.topic.TopicAddress;
import io.restante.topic.store.EventFilterEvaluator;
import io.restante.topic.store.TopicStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Validates the selector of a consumer group, and checks that the caller may use it. */
@ApplicationScoped
class GroupSelectors {
  @Inject private TopicStore topics;
  @Inject private ProtectedContent protectedContent;

  /** Requires that a filter has a valid selector, or none. */
  static void requireWellFormed(EventFilter filter) {
    try {
      var unused = Selector.parseForNewFilter(filter.selector());
    } catch (ValidationFailedException malformed) {
      throw malformed.in("filter");
    }
  }

  /** Requires that the caller may learn which events match a filter. */
  void requireVisible(Caller caller, TopicAddress topic, EventFilter filter) {
    if (filter.selector() != null) {
      Protection parts = topics.find(topic).orElseThrow(NotFoundException::new).protection();
      if (EventFilterEvaluator.reads(filter, parts)) {
        protectedContent.requireReader(caller, topic, parts);
      }
    }
  }
}
