package io.restante.web.device;

import io.restante.access.service.DeviceAccess;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.device.DeviceEnrolment;
import io.restante.platform.precondition.Precondition;
import io.restante.web.mailbox.MailboxRequest;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A device to enrol. If the device exists, an absent field keeps its value. */
@Schema(name = "DeviceRequest")
public record DeviceRequest(
    String subject, List<String> submitTo, Boolean issueToken, MailboxRequest mailbox) {

  DeviceEnrolment toEnrolment(MailboxAddress address, Precondition precondition) {
    return new DeviceEnrolment(
        new DeviceAccess(address, subject, submitTo, Boolean.TRUE.equals(issueToken)),
        current -> mailbox == null ? current : mailbox.applyTo(current),
        precondition);
  }
}
