package io.restante.topic.store;

import io.restante.topic.TopicAddress;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Reads the entries of topics, outside the caller's transaction and without locks. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class TopicEntries {
  @Inject private TopicStore topics;

  public Optional<TopicEntry> find(TopicAddress address) {
    return topics.find(address);
  }

  /** Returns the entries of those topics that exist. */
  public List<TopicEntry> entries(Collection<Long> ids) {
    return ids.isEmpty() ? List.of() : topics.entries(ids);
  }
}
