package io.restante.platform.precondition;

import io.restante.mailbox.DeviceState;
import io.restante.mailbox.MailboxState;
import io.restante.platform.keys.Sha256;
import io.restante.queue.QueueState;
import io.restante.topic.GroupState;
import io.restante.topic.TopicState;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Computes the ETag of settings, which is not stored. It includes the time of the creation, so a
 * new resource with the same name and settings has another tag. It includes no counter, so traffic
 * does not change it.
 */
public final class SettingsTag {

  /** The number of hexadecimal digits. No revision has as many. */
  public static final int LENGTH = 20;

  private SettingsTag() {}

  /**
   * Returns the tag of these values.
   *
   * @param values records, lists and sorted maps, whose text is the same on each node
   */
  public static String hash(Object... values) {
    return HexFormat.of().formatHex(Sha256.of(Arrays.deepToString(values)), 0, LENGTH / 2);
  }

  public static String of(QueueState queue) {
    return hash(queue.createdAt(), queue.policy(), queue.protection());
  }

  public static String of(MailboxState mailbox) {
    return hash(mailbox.createdAt(), mailbox.settings());
  }

  public static String of(TopicState topic) {
    return hash(topic.createdAt(), topic.settings(), topic.protection());
  }

  public static String of(GroupState group) {
    return hash(group.createdAt(), group.settings());
  }

  public static String of(DeviceState device) {
    return hash(
        device.principalId(),
        device.subject(),
        device.submitTo().stream().sorted().toList(),
        device.mailbox() == null ? null : of(device.mailbox()));
  }
}
