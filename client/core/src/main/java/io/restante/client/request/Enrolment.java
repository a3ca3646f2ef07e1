package io.restante.client.request;

import io.restante.client.json.JsonObject;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import java.util.List;
import java.util.Objects;

/**
 * A device to enrol: {@code Enrolment.of(address).withSubmitTo(List.of("team-*")).withToken()}. If
 * the device exists, each component that is null keeps its value.
 *
 * @param device the domain and the name of the device, which are also those of its mailbox
 * @param subject the subject in its tokens of the identity provider. It needs {@code device:bind}
 * @param submitTo the mailboxes to which it may submit: names, or prefixes such as {@code team-*}
 * @param issueToken whether to issue a token of Restante for it
 * @param mailbox settings of its mailbox, with the fields of the REST API
 */
public record Enrolment(
    MailboxAddress device,
    String subject,
    List<String> submitTo,
    boolean issueToken,
    JsonObject mailbox) {
  /** Copies the list. */
  public Enrolment {
    Objects.requireNonNull(device, "device");
    submitTo = submitTo == null ? null : List.copyOf(submitTo);
  }

  /** Returns the enrolment of a device with a default mailbox, and no subject or token. */
  public static Enrolment of(MailboxAddress device) {
    return new Enrolment(device, null, null, false, null);
  }

  public Enrolment withSubject(String subject) {
    return new Enrolment(device, subject, submitTo, issueToken, mailbox);
  }

  public Enrolment withSubmitTo(List<String> patterns) {
    return new Enrolment(device, subject, patterns, issueToken, mailbox);
  }

  public Enrolment withToken() {
    return new Enrolment(device, subject, submitTo, true, mailbox);
  }

  /** Returns this enrolment with all settings of the mailbox. */
  public Enrolment withMailbox(MailboxSettings settings) {
    return withMailbox(SettingsJson.json(settings));
  }

  /** Returns this enrolment with some settings of the mailbox. */
  public Enrolment withMailbox(JsonObject settings) {
    return new Enrolment(device, subject, submitTo, issueToken, settings);
  }

  JsonObject json() {
    return JsonObject.of("subject", subject)
        .with("submitTo", submitTo)
        .with("issueToken", issueToken)
        .with("mailbox", mailbox);
  }
}
