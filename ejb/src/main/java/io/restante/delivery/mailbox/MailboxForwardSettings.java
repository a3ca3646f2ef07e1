package io.restante.delivery.mailbox;

import io.restante.identifier.Identifiers;

/**
 * The settings of the forward of a mailbox.
 *
 * @param queue a queue in the domain of the mailbox
 * @param deviceNames whether a message has the name of its sender's device. Null for false
 */
public record MailboxForwardSettings(String queue, Boolean deviceNames) {
  public MailboxForwardSettings {
    Identifiers.require("queue", queue);
    deviceNames = Boolean.TRUE.equals(deviceNames);
  }
}
