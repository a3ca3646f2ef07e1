package io.restante.platform.config;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The names that a release had for settings, metrics and audit actions. They keep working. */
public final class FormerNames {
  /** The former names, by the present ones. */
  private static final Map<String, String> FORMER =
      Map.ofEntries(
          // Settings
          entry("restante.webhook.allowed-hosts", "restante.wake.allowed-hosts"),
          entry("restante.stream.heartbeat", "restante.wake.stream.heartbeat"),
          entry("restante.stream.maximum", "restante.wake.stream.most"),
          entry("restante.stream.maximum-per-principal", "restante.wake.stream.most-per-principal"),
          // Metrics
          entry("restante_mailbox_inconsistent", "restante_mailbox_drifted"),
          entry("restante_queue_inconsistent", "restante_queue_drifted"),
          entry("restante_webhook_calls_total", "restante_wake_callbacks_total"),
          entry("restante_webhook_waiting", "restante_wake_waiting"),
          // Audit actions
          entry("webhook.register", "wake.register"),
          entry("webhook.remove", "wake.remove"),
          entry("mailbox.inconsistent", "mailbox.drift"),
          entry("queue.inconsistent", "queue.drift"),
          entry("encryption.read", "sealing.read"),
          // The purpose of keys, in the key file and on the command line
          entry("encryption", "sealing"));

  private FormerNames() {}

  public static Optional<String> of(String name) {
    return Optional.ofNullable(FORMER.get(name));
  }

  /** Returns the present name and then the former one, or only the name if it has never changed. */
  public static List<String> all(String presentOrFormer) {
    return FORMER.entrySet().stream()
        .map(names -> List.of(names.getKey(), names.getValue()))
        .filter(names -> names.contains(presentOrFormer))
        .findFirst()
        .orElse(List.of(presentOrFormer));
  }
}
