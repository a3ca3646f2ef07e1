package io.restante.mailbox.device;

import io.restante.access.service.DeviceAccess;
import io.restante.mailbox.MailboxSettings;
import io.restante.platform.precondition.Precondition;
import java.util.function.UnaryOperator;

/**
 * The request to enrol one device.
 *
 * @param settings returns the settings of the mailbox for the current ones, or for the defaults
 */
public record DeviceEnrolment(
    DeviceAccess access, UnaryOperator<MailboxSettings> settings, Precondition precondition) {}
