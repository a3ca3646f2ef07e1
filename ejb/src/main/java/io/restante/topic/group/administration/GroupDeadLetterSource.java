package io.restante.topic.group.administration;

import io.restante.access.Capability;
import io.restante.monitoring.deadletter.DeadLetterResourceQuery;
import io.restante.monitoring.deadletter.DeadLetterSource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;

/**
 * Supplies the queries by which the dead letters of consumer groups are counted by reason. The time
 * of such a dead letter is its first delivery.
 */
@ApplicationScoped
class GroupDeadLetterSource implements DeadLetterSource {
  @PersistenceContext private EntityManager entities;

  @Override
  public String collection() {
    return "topics";
  }

  @Override
  public Capability reader() {
    return Capability.DEADLETTER_READ;
  }

  @Override
  public List<RankedResource> resources(DeadLetterResourceQuery search) {
    return search.byCounter(
        entities, GroupDiagnosisSql.TABLES, "g.id", GroupDiagnosisSql.NAME, "p.dead_letters");
  }

  @Override
  public String newest() {
    return "SELECT x.reason, x.first_at AS sent_at, x.last_at FROM topic_dead_letter x"
        + " FORCE INDEX (topic_dead_letter_group) WHERE x.group_id = ? ORDER BY x.position DESC";
  }

  @Override
  public String lastSeen() {
    return "n.last_at";
  }
}
