package io.restante.scheduling.schedule;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.due.SendItem;
import io.restante.engine.body.ProtectedContent;
import io.restante.error.NotFoundException;
import io.restante.identifier.Address;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import io.restante.queue.service.QueueDirectory;
import io.restante.schedule.ScheduleAddress;
import io.restante.topic.TopicAddress;
import io.restante.topic.store.TopicDirectory;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

/** Shows the items of schedules. It takes no lock, and commits only an audit record. */
@Stateless
public class ScheduleItems {
  @Inject private ScheduleStore store;
  @Inject private ScheduleContents contents;
  @Inject private AccessControl access;
  @Inject private ProtectedContent protectedContent;
  @Inject private QueueDirectory queues;
  @Inject private TopicDirectory topics;
  @Inject private AuditTrail audit;

  /**
   * Returns the item to a caller that could also read it in its target. Protected parts are not
   * left out, because a caller could store the rest as the whole item.
   *
   * @throws io.restante.error.RestanteException FORBIDDEN without a grant; NOT_FOUND if the queue
   *     or topic is deleted
   */
  public SendItem read(Caller caller, ScheduleAddress address) {
    access.require(caller, Capability.SCHEDULE_MANAGE, address);
    SendItem item = contents.item(store.find(address).orElseThrow(NotFoundException::new).id());
    if (item instanceof SendItem.ToQueue message) {
      QueueAddress queue = new QueueAddress(address.domain(), message.queue());
      require(caller, Capability.QUEUE_READ, queue);
      protectedContent.requireReader(caller, queue, queues.require(queue).protection());
    } else if (item instanceof SendItem.ToTopic event) {
      TopicAddress topic = new TopicAddress(address.domain(), event.topic());
      require(caller, Capability.TOPIC_READ, topic);
      protectedContent.requireReader(caller, topic, topics.require(topic).protection());
    } else {
      String mailbox = ((SendItem.ToMailbox) item).mailbox();
      require(caller, Capability.MAILBOX_RECEIVE, new MailboxAddress(address.domain(), mailbox));
    }
    audit.record(AuditEntry.of(caller.principalId(), "schedule.read").on(address));
    return item;
  }

  private void require(Caller caller, Capability capability, Address target) {
    access.requireAlso(caller, capability, target, "The item is content of its target.");
  }
}
