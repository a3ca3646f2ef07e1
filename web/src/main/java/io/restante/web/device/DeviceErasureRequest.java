package io.restante.web.device;

import io.restante.engine.idempotency.AnswerOwner;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.MailboxAddress;
import io.restante.web.idempotency.OwnedRequest;
import io.restante.web.request.Items;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The devices to erase, up to 100. The stored answer has no names, and outlives the erasures. So a
 * late retry does not erase new devices with these names.
 */
@Schema(name = "DeviceErasureRequest")
public record DeviceErasureRequest(List<String> names) implements OwnedRequest {

  List<MailboxAddress> devicesIn(String domain) {
    if (names == null || names.isEmpty() || names.size() > Items.MAX) {
      throw new ValidationFailedException("names", "must have 1 to " + Items.MAX + " names");
    }
    return names.stream()
        .map(name -> new MailboxAddress(domain, Identifiers.require("names", name)))
        .toList();
  }

  @Override
  public List<AnswerOwner> ownersIn(String domain) {
    return List.of();
  }

  /** The result for one name, with the status of a single erasure. */
  @Schema(name = "DeviceErasureResult")
  public record Result(int status) {}

  /** The results, in the order of the request. */
  @Schema(name = "DeviceErasureResults")
  public record Results(List<Result> items) {}
}
