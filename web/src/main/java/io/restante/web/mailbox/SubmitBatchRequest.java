package io.restante.web.mailbox;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Ids;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.web.json.BatchItems;
import io.restante.web.request.Items;
import java.util.List;

/**
 * The envelopes to submit, up to 100. Each is accepted or refused by itself.
 *
 * @param ordered if true, a refused item also refuses all later items of its mailbox
 */
public record SubmitBatchRequest(
    @JsonDeserialize(using = BatchItems.Deserializer.class) List<SubmitRequest> items,
    Boolean ordered) {
  /** Returns the submission of each item, or the reason why it is refused. */
  public List<RequestDecision<Submission>> toSubmissions(String domain) {
    Identifiers.require("domain", domain);
    return Items.convert(
        Items.require(items),
        item -> item.toSubmission(new MailboxAddress(domain, item.mailbox())));
  }

  ItemOrder order() {
    return ItemOrder.of(ordered, items, SubmitRequest::mailbox, SubmitRequest::replaceKey);
  }

  /** Returns the message id of an item, or null if it is malformed. */
  String messageId(int item) {
    String messageId = items.get(item).messageId();
    return Ids.isValid(messageId) ? messageId : null;
  }
}
