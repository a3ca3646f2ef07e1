package io.restante.mailbox.service;

import io.restante.engine.command.ParticipantFactory;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.store.EnvelopeDecryption;
import io.restante.mailbox.store.EnvelopeStore;
import io.restante.mailbox.store.MailboxConfig;
import io.restante.mailbox.store.MailboxStore;
import io.restante.mailbox.store.PendingEnvelopeStore;
import io.restante.mailbox.store.QuarantineStore;
import io.restante.mailbox.store.ReplaceKeyStore;
import io.restante.mailbox.store.ReportQueueStore;
import io.restante.mailbox.store.SenderStore;
import io.restante.mailbox.store.WakeUpStore;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.jboss.logging.Logger;

/**
 * Creates the {@link LockedMailboxes} of each transaction, through which commands read and change
 * the mailboxes that it has locked.
 */
@ApplicationScoped
class LockedMailboxesFactory implements ParticipantFactory {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.mailbox.LockedMailboxesFactory");

  private static final MetricDefinition EXPIRED =
      new MetricDefinition(
          "restante_mailbox_expired_envelopes_total",
          "Envelopes that expired before they were finalized");

  @Inject private MailboxStore mailboxes;
  @Inject private EnvelopeStore envelopes;
  @Inject private PendingEnvelopeStore pending;
  @Inject private QuarantineStore quarantine;
  @Inject private EnvelopeDecryption decryption;
  @Inject private SenderStore senders;
  @Inject private WakeUpStore wakeUps;
  @Inject private ReplaceKeyStore replaceKeys;
  @Inject private ReportQueueStore reportQueues;
  @Inject private ForwardedMailboxes forwards;
  @Inject private MailboxConfig config;
  @Inject private MeterFactory meters;
  private MailboxStores stores;

  @PostConstruct
  void start() {
    stores =
        new MailboxStores(
            mailboxes,
            envelopes,
            pending,
            quarantine,
            decryption,
            senders,
            wakeUps,
            replaceKeys,
            reportQueues,
            forwards,
            config,
            meters.counter(EXPIRED));
    LOG.infof("Settings of mailboxes: %s.", config);
  }

  @Override
  public ResourceKind kind() {
    return ResourceKind.MAILBOX;
  }

  @Override
  public LockedMailboxes join(UnitOfWork work) {
    return new LockedMailboxes(stores, work);
  }
}
