package io.restante.access;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Spelling;
import java.util.Arrays;
import java.util.List;

/**
 * An action that a grant allows on certain resources. Administrators grant capabilities to
 * principals.
 */
public enum Capability {
  /**
   * Includes all other capabilities except {@link #PROTECTED_READ} and {@link #PROTECTED_WRITE},
   * and deletes resources that are not empty. On all resources of all domains, it also includes the
   * administration of the instance: domains, principals, audit.
   */
  ADMIN("admin"),
  /** Submits envelopes. */
  MAILBOX_SUBMIT("mailbox:submit"),
  /** Reads and finalizes the envelopes of a mailbox, and registers its webhook. */
  MAILBOX_RECEIVE("mailbox:receive"),
  /** Shows mailboxes, their senders, and what became of their envelopes, without the bodies. */
  MAILBOX_INSPECT("mailbox:inspect"),
  /** Creates, changes, shows and deletes mailboxes. */
  MAILBOX_MANAGE("mailbox:manage"),
  /** Sends messages to a queue. */
  QUEUE_ENQUEUE("queue:enqueue"),
  /** Receives messages of a queue and settles them. */
  QUEUE_CONSUME("queue:consume"),
  /** Shows queues, and their messages without the bodies. */
  QUEUE_INSPECT("queue:inspect"),
  /** Cancels messages of a queue. */
  QUEUE_CANCEL("queue:cancel"),
  /** Creates, changes, shows, pauses, purges and deletes queues. */
  QUEUE_MANAGE("queue:manage"),
  /** Publishes events to a topic. */
  TOPIC_PUBLISH("topic:publish"),
  /** Reads the events of a topic. */
  TOPIC_READ("topic:read"),
  /** Creates, changes, shows, pauses, purges and deletes topics. */
  TOPIC_MANAGE("topic:manage"),
  /** Receives events of a consumer group and settles them. */
  GROUP_CONSUME("group:consume"),
  /**
   * Creates, changes, shows, pauses and deletes consumer groups. Also needs {@link #TOPIC_READ}.
   */
  GROUP_MANAGE("group:manage"),
  /** Reads and lists the records of a collection. */
  RECORD_READ("record:read"),
  /** Writes and deletes the records of a collection, and uses it as an inbox. */
  RECORD_WRITE("record:write"),
  /** Creates, changes, shows and deletes collections. */
  RECORD_MANAGE("record:manage"),
  /** Creates, changes, shows, pauses, runs and deletes schedules. */
  SCHEDULE_MANAGE("schedule:manage"),
  /** Begins, changes, shows and ends sagas. */
  SAGA_MANAGE("saga:manage"),
  /** Sets, shows and deletes the forward of a queue. */
  TRANSFER_OPERATE("transfer:operate"),
  /** Lists the dead letters of a queue or a consumer group. */
  DEADLETTER_READ("deadletter:read"),
  /** Parks and redrives the dead letters of a queue or a consumer group. */
  DEADLETTER_REDRIVE("deadletter:redrive"),
  /** Lists, retries and purges what the inbox has recorded of a scope. */
  INBOX_OPERATE("inbox:operate"),
  /** Reads the payload and the headers of a message of a queue, without a lease. */
  QUEUE_READ("queue:read"),
  /** Reads the protected fields and headers of a queue, a topic or a collection. */
  PROTECTED_READ("protected:read"),
  /** Sends content with protected fields or headers, and writes to a protected collection. */
  PROTECTED_WRITE("protected:write"),
  /** Enrols and shows the devices with these mailboxes, and lets devices submit to them. */
  DEVICE_ENROL("device:enrol"),
  /** Gives a device a subject of the identity provider. Also needs {@link #DEVICE_ENROL}. */
  DEVICE_BIND("device:bind"),
  /** Erases the devices with these mailboxes. */
  DEVICE_ERASE("device:erase"),
  /** Reads the metrics of a node. Its grant is for all resources of all domains. */
  METRICS_READ("metrics:read");

  private final String text;

  Capability(String text) {
    this.text = text;
  }

  /** Returns the name of the capability in grants, such as {@code mailbox:submit}. */
  public String text() {
    return text;
  }

  /**
   * Returns the capability with a name.
   *
   * @param field the name of the field, for the error
   * @param text the name of the capability in grants
   * @throws ValidationFailedException if no capability has the name
   */
  public static Capability parse(String field, String text) {
    return Arrays.stream(values())
        .filter(capability -> capability.text.equals(text))
        .findFirst()
        .orElseThrow(() -> unknown(field, text));
  }

  private static ValidationFailedException unknown(String field, String text) {
    List<String> names = Arrays.stream(values()).map(Capability::text).toList();
    String rule = "must be one of " + String.join(", ", names);
    if (text != null) {
      rule += ". It is " + Identifiers.quote(text);
      rule += Spelling.meant(text, names).map(name -> ". Did you mean " + name + "?").orElse("");
    }
    return new ValidationFailedException(field, rule);
  }
}
