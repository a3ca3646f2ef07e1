package io.restante.mailbox.device;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxConfig;
import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.time.Ticker;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/**
 * Decides which changes of an enrolled device's mailbox need {@code mailbox:manage}: switching off
 * the encryption, or with {@code restante.mailbox.protect-enrolled} each change.
 */
@ApplicationScoped
public class DeviceMailboxGuard {
  @Inject private AccessControl access;
  @Inject private MailboxConfig limits;
  @Inject private SettingsReader settings;
  @Inject private Ticker ticker;

  private LiveConfig<Config> config;

  private record Config(boolean protectsEnrolledMailboxes) {}

  @PostConstruct
  void start() {
    config =
        new LiveConfig<>(
            () -> new Config(settings.flag("restante.mailbox.protect-enrolled", false)),
            ticker::nanos);
  }

  /** Creates this bean, so that a wrong setting fails the start. */
  public void prepare() {}

  /** Requires the grant for a repeated enrolment that gives a locked mailbox other settings. */
  void requireChange(
      Caller caller, MailboxAddress address, Mailbox mailbox, MailboxSettings wanted) {
    if (mailbox.settings().encrypted() && !wanted.encrypted()) {
      access.requireAlso(
          caller,
          Capability.MAILBOX_MANAGE,
          address,
          "This would switch off the encryption of an enrolled device's mailbox.");
    }
    // A lower maximum of the instance shortens the time to live without the caller's request.
    if (config.get().protectsEnrolledMailboxes()
        && !wanted.equals(limits.within(mailbox.settings()))) {
      access.requireAlso(
          caller,
          Capability.MAILBOX_MANAGE,
          address,
          "This would change the mailbox of an enrolled device, and restante.mailbox.protect-enrolled is set.");
    }
  }
}
