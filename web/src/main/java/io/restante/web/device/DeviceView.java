package io.restante.web.device;

import io.restante.mailbox.DeviceState;
import io.restante.mailbox.EnrolmentReceipt;
import io.restante.platform.precondition.SettingsTag;
import io.restante.platform.precondition.TaggedSettings;
import io.restante.web.error.Problem;
import io.restante.web.mailbox.MailboxView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A device. Only the response to an enrolment has the fields of a token, and warnings. */
@Schema(name = "Device")
public record DeviceView(
    String domain,
    String name,
    String principalId,
    String subject,
    List<String> submitTo,
    MailboxView mailbox,
    Instant createdAt,
    Instant disabledAt,
    Instant erasingSince,
    String tokenId,
    String token,
    Instant tokenExpiresAt,
    List<String> warnings,
    String etag)
    implements TaggedSettings {

  private static final String TOKEN_NOT_STORED =
      "Only the first response had the token. If it is lost, erase the device and enrol it again,"
          + " or let a caller with mailbox:receive issue a further token with a new request.";

  static DeviceView of(DeviceState device) {
    return of(new EnrolmentReceipt(device, false, null, null, null, List.of()), false);
  }

  /** Returns the first response, or the replay, which has a warning in place of the token. */
  static DeviceView of(EnrolmentReceipt receipt, boolean isReplay) {
    DeviceState device = receipt.device();
    List<String> warnings = new ArrayList<>(receipt.warnings());
    if (isReplay && receipt.token() != null) {
      warnings.add(TOKEN_NOT_STORED);
    }
    return new DeviceView(
        device.address().domain(),
        device.address().mailbox(),
        device.principalId(),
        device.subject(),
        device.submitTo(),
        device.mailbox() == null ? null : MailboxView.of(device.mailbox()),
        device.createdAt(),
        device.disabledAt(),
        device.erasingSince(),
        receipt.tokenId(),
        isReplay ? null : receipt.token(),
        receipt.tokenExpiresAt(),
        warnings.isEmpty() ? null : warnings,
        SettingsTag.of(device));
  }

  static int status(EnrolmentReceipt receipt) {
    return receipt.created() ? 201 : 200;
  }

  @Override
  public String toString() {
    return "DeviceView[" + principalId + "]";
  }

  /** The result for one item of a batch: its device, or the problem. */
  @Schema(name = "DeviceResult")
  public record Item(int status, String name, DeviceView device, Problem problem) {}

  /** The results of a batch, in the order of the request. */
  @Schema(name = "DeviceResults")
  public record Batch(List<Item> items) {}
}
