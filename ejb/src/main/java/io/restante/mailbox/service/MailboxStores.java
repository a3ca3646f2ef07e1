package io.restante.mailbox.service;

import io.micrometer.core.instrument.Counter;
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

/** The stores and other beans that a transaction needs for its mailboxes. */
record MailboxStores(
    MailboxStore mailboxes,
    EnvelopeStore envelopes,
    PendingEnvelopeStore pending,
    QuarantineStore quarantine,
    EnvelopeDecryption decryption,
    SenderStore senders,
    WakeUpStore wakeUps,
    ReplaceKeyStore replaceKeys,
    ReportQueueStore reportQueues,
    ForwardedMailboxes forwards,
    MailboxConfig config,
    Counter expired) {}
