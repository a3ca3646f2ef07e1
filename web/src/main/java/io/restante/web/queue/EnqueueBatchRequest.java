package io.restante.web.queue;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Ids;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.web.json.BatchItems;
import io.restante.web.json.ProtectedParts;
import io.restante.web.request.Items;
import java.util.Arrays;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The messages to send, up to 100. Each is stored or refused by itself.
 *
 * @param ordered if true, a refused item also refuses all later items of its queue
 * @param sourceProtection only for forwards: the parts that each target must protect
 */
@Schema(name = "SendBatchRequest")
public record EnqueueBatchRequest(
    @JsonDeserialize(using = BatchItems.Deserializer.class) List<EnqueueRequest> items,
    Boolean ordered,
    ProtectedParts sourceProtection) {
  /**
   * Returns the message of each item, or the reason why it is refused. If a message is refused,
   * later ones with its ordering key are refused, too.
   */
  public List<RequestDecision<OutgoingMessage>> toMessages(String domain) {
    Identifiers.require("domain", domain);
    return Items.convert(
        Items.require(items),
        item -> item.orderingKey() == null ? null : Arrays.asList(item.queue(), item.orderingKey()),
        item -> item.toMessage(new QueueAddress(domain, item.queue())));
  }

  ItemOrder order() {
    return ItemOrder.of(ordered, items, EnqueueRequest::queue, EnqueueRequest::replaceKey);
  }

  /** Returns the message id of an item, or null if it is malformed. */
  String messageId(int item) {
    String messageId = items.get(item).messageId();
    return Ids.isValid(messageId) ? messageId : null;
  }
}
