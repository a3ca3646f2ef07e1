package io.restante.topic.service;

import io.restante.engine.command.ParticipantFactory;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceKind;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.TopicStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/**
 * Creates the {@link LockedTopics} of each transaction, through which commands read and change the
 * topics that it has locked.
 */
@ApplicationScoped
class LockedTopicsFactory implements ParticipantFactory {
  @Inject private TopicStore topics;
  @Inject private EventStore events;
  @Inject private TopicTruncation truncation;
  @Inject private EventEncryption encryption;

  @Override
  public ResourceKind kind() {
    return ResourceKind.TOPIC;
  }

  @Override
  public LockedTopics join(UnitOfWork work) {
    return new LockedTopics(topics, events, truncation, encryption, work);
  }
}
