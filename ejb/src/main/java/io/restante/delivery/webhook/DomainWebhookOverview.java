package io.restante.delivery.webhook;

import io.restante.mailbox.administration.MailboxDescription;
import io.restante.monitoring.overview.Attention;
import io.restante.monitoring.overview.AttentionReason;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Reports a failing webhook of a domain to the callers who may read all its mailboxes. */
@ApplicationScoped
class DomainWebhookOverview implements OverviewPart {
  @Inject private WebhookStore store;
  @Inject private MailboxDescription mailboxes;

  @Override
  public void addTo(OverviewBuilder overview) {
    if (overview.mayReadAll(mailboxes)) {
      store
          .read(WebhookScope.DOMAIN, overview.domainId())
          .filter(webhook -> webhook.failingSince() != null)
          .map(DomainWebhookOverview::failing)
          .ifPresent(overview::add);
    }
  }

  private static Attention failing(StoredWebhook webhook) {
    return new Attention(
        AttentionReason.FAILING,
        "mailboxes/*",
        null,
        webhook.failingSince(),
        webhook.lastError(),
        "webhook",
        null,
        null);
  }
}
