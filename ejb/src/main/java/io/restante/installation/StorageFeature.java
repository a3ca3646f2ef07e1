package io.restante.installation;

import io.restante.platform.change.NotificationSwitch;

/**
 * A feature flag for a storage format that earlier builds cannot read, and that no request asks
 * for. So an operator switches it on after an upgrade. New installations have all features.
 */
public enum StorageFeature {
  /** A group has one row for the events of a receive. */
  EVENT_RANGES("event-ranges", 21),

  /** Transactions of applications mark messages and send to an intake, and lock no queue. */
  QUEUE_INTAKE("queue-intake", 27),

  /** The commit of an application's own datasource decides about its messages. */
  PREPARED_COMMITS("prepared-commits", 32),

  /** Nodes report their changes and arrivals, so that caches and waiting consumers do not poll. */
  CHANGE_NOTIFICATIONS(NotificationSwitch.FEATURE, NotificationSwitch.MIGRATION),

  /** The commit of an application's own datasource completes messages of the inbox. */
  INBOX_RESERVATIONS("inbox-reservations", 44);

  private final String label;
  private final int migration;

  StorageFeature(String label, int migration) {
    this.label = label;
    this.migration = migration;
  }

  /** Returns the name in paths and in the table. */
  public String label() {
    return label;
  }

  /** Returns the migration that each node needs. */
  int migration() {
    return migration;
  }
}
