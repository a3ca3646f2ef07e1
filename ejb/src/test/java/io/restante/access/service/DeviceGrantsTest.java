package io.restante.access.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Capability;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.MailboxAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeviceGrantsTest {
  private static final MailboxAddress ANN = MailboxAddress.of("ann");
  private static final Grant RECEIVE =
      new Grant("main", Capability.MAILBOX_RECEIVE, "mailboxes/ann");

  @ParameterizedTest
  @CsvSource({
    "a, a, true",
    "a, a*, false",
    "a*, a*, true",
    "a*, ab*, true",
    "ab*, a*, false",
    "a*, *, false",
    "*, *, true"
  })
  void callerGivesOnlyPatternsWithinItsOwn(String own, String wanted, boolean allowed) {
    Grant submit = DeviceGrants.toSubmit(submitTo(wanted)).get(0);

    assertThat(caller(enrol(own)).mayGive(submit)).isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({
    "main, MAILBOX_SUBMIT, mailboxes/al*, true",
    "main, MAILBOX_SUBMIT, mailboxes/bob, false",
    "*, MAILBOX_SUBMIT, mailboxes/al, false",
    "main, MAILBOX_RECEIVE, mailboxes/ann*, false",
    "*, MAILBOX_RECEIVE, mailboxes/ann, false",
    "main, ADMIN, mailboxes/ann, false",
    "main, PROTECTED_READ, *, false"
  })
  void callerActsAsADeviceOnlyIfItGainsNoGrant(
      String domain, Capability capability, String resource, boolean allowed) {
    List<Grant> held = List.of(new Grant(domain, capability, resource));

    assertThat(caller(enrol("a*"), RECEIVE).mayActAsDevice(held)).isEqualTo(allowed);
    assertThat(caller(enrol("*")).mayActAsDevice(held)).isFalse();
    assertThat(caller(Grant.administrator()).mayActAsDevice(held)).isTrue();
  }

  @Test
  void repetitionDoesNotRestoreARemovedGrantToReceive() {
    assertThat(caller(enrol("*")).after(submitTo("bob"), List.of()))
        .extracting(Grant::capability)
        .containsExactly(Capability.MAILBOX_SUBMIT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "**", "*a", "a*b", "a*\n", "mailboxes/a"})
  void malformedPatternIsRefused(String pattern) {
    assertThatThrownBy(() -> submitTo(pattern)).hasMessageStartingWith("submitTo[0] must be");
  }

  @Test
  void differentDevicesGetDifferentValidNames() {
    List<String> parts = List.of("a", "a:", ":a", "a:a", "a".repeat(127), "a".repeat(128));

    assertThat(
            parts.stream()
                .flatMap(domain -> parts.stream().map(name -> new MailboxAddress(domain, name)))
                .map(address -> new DeviceAccess(address, null, null, false).principalName()))
        .doesNotHaveDuplicates()
        .allMatch(Identifiers::isValid)
        .contains("device:a:a");
  }

  private static DeviceAccess submitTo(String pattern) {
    return new DeviceAccess(ANN, null, List.of(pattern), false);
  }

  private static Grant enrol(String pattern) {
    return new Grant("main", Capability.DEVICE_ENROL, "mailboxes/" + pattern);
  }

  private static DeviceGrants caller(Grant... grants) {
    return new DeviceGrants(ANN, List.of(grants));
  }
}
