package io.restante.web.device;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.restante.engine.idempotency.AnswerOwner;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.device.DeviceEnrolment;
import io.restante.platform.precondition.Precondition;
import io.restante.web.idempotency.OwnedRequest;
import io.restante.web.json.BatchItems;
import io.restante.web.mailbox.MailboxRequest;
import io.restante.web.request.Items;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The devices to enrol, up to 100. Each is accepted or refused by itself. */
@Schema(name = "DeviceBatchRequest")
public record DeviceBatchRequest(
    @JsonDeserialize(using = BatchItems.Deserializer.class) List<Item> items)
    implements OwnedRequest {

  /** A {@link DeviceRequest} with the name of its device. */
  @Schema(name = "DeviceItem")
  public record Item(
      String name,
      String subject,
      List<String> submitTo,
      Boolean issueToken,
      MailboxRequest mailbox) {}

  /** Returns the enrolment of each item, or the reason why it is refused. */
  List<RequestDecision<DeviceEnrolment>> toEnrolments(String domain) {
    Identifiers.require("domain", domain);
    Set<String> names = new HashSet<>();
    for (Item item : Items.require(items)) {
      if (Identifiers.isValid(item.name()) && !names.add(item.name())) {
        throw new ValidationFailedException(
            "items", "must not have the name " + Identifiers.quote(item.name()) + " twice");
      }
    }
    return Items.convert(
        items,
        item ->
            new DeviceRequest(item.subject(), item.submitTo(), item.issueToken(), item.mailbox())
                .toEnrolment(
                    new MailboxAddress(domain, Identifiers.require("name", item.name())),
                    Precondition.NONE));
  }

  @Override
  public List<AnswerOwner> ownersIn(String domain) {
    return Items.require(items).stream()
        .map(item -> AnswerOwner.mailbox(domain, item.name()))
        .toList();
  }

  /** Returns the name of an item, or null if it is malformed. */
  String name(int item) {
    String name = items.get(item).name();
    return Identifiers.isValid(name) ? name : null;
  }
}
