package io.restante.access.service;

import io.restante.access.Capability;
import io.restante.mailbox.MailboxAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which grants a caller may give a device, take from it, or gain through its token.
 *
 * <p>A pattern is checked like a resource. So {@code a*} covers {@code ab*}, but neither {@code a}
 * nor {@code ab*} covers {@code a*}.
 */
record DeviceGrants(MailboxAddress device, List<Grant> ofCaller) {

  private static final String MAILBOXES = "mailboxes/";

  /** Returns the grants that {@code submitTo} stands for. */
  static List<Grant> toSubmit(DeviceAccess wanted) {
    return Stream.ofNullable(wanted.submitTo())
        .flatMap(List::stream)
        .map(to -> new Grant(wanted.address().domain(), Capability.MAILBOX_SUBMIT, MAILBOXES + to))
        .toList();
  }

  static List<Grant> ofNewDevice(DeviceAccess wanted) {
    return Stream.concat(Stream.of(toReceive(wanted.address())), toSubmit(wanted).stream())
        .toList();
  }

  /** Returns the sorted {@code submitTo} of a device with these grants. */
  static List<String> patterns(String domain, List<Grant> grants) {
    return grants.stream()
        .filter(grant -> isOfSubmitTo(domain, grant))
        .map(grant -> grant.resource().substring(MAILBOXES.length()))
        .sorted()
        .toList();
  }

  /** Returns true for the grants that an enrolment of a device can give. */
  static boolean isOfEnrolment(MailboxAddress device, Grant grant) {
    return grant.equals(toReceive(device)) || isOfSubmitTo(device.domain(), grant);
  }

  boolean mayGive(Grant grant) {
    return isOfSubmitTo(device.domain(), grant) && has(Capability.DEVICE_ENROL, grant);
  }

  /** Returns the grants after a repeated enrolment. Those that the caller may not give stay. */
  List<Grant> after(DeviceAccess wanted, List<Grant> held) {
    return wanted.submitTo() == null
        ? held
        : Stream.concat(held.stream().filter(grant -> !mayGive(grant)), toSubmit(wanted).stream())
            .distinct()
            .toList();
  }

  /** Returns true if the caller gains no grant by a login of a device that has these grants. */
  boolean mayActAsDevice(List<Grant> held) {
    return ofCaller.stream().anyMatch(Grant::coversInstance)
        || Stream.concat(Stream.of(toReceive(device)), held.stream())
            .allMatch(grant -> mayGive(grant) || has(grant.capability(), grant));
  }

  private boolean has(Capability capability, Grant on) {
    return ofCaller.stream().anyMatch(own -> own.allows(capability, on.domain(), on.resource()));
  }

  private static Grant toReceive(MailboxAddress address) {
    return new Grant(address.domain(), Capability.MAILBOX_RECEIVE, address.resource());
  }

  private static boolean isOfSubmitTo(String domain, Grant grant) {
    return grant.capability() == Capability.MAILBOX_SUBMIT
        && grant.domain().equals(domain)
        && grant.resource().startsWith(MAILBOXES);
  }
}
