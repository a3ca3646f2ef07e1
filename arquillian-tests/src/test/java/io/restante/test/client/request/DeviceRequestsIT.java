package io.restante.test.client.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.Enrolment;
import io.restante.client.request.ItemResult;
import io.restante.client.request.PrincipalRequests;
import io.restante.error.ErrorCode;
import io.restante.mailbox.DeviceState;
import io.restante.mailbox.EnrolmentReceipt;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.proxy.Fault;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sign-up service that uses the Java client, and has only the grants for devices. */
@Tag("slow")
class DeviceRequestsIT extends ProxiedCase {
  private PrincipalRequests principals;
  private RestanteClient client;
  private MailboxAddress phone;

  @BeforeEach
  void createTheService() {
    principals = client().principals();
    JsonObject service = JsonObject.of("name", TestDomain.unique("sign-up"));
    String id = principals.create(service.with("kind", "APPLICATION")).text("principalId");
    JsonObject mailboxes = JsonObject.of("domain", queue.domain()).with("resource", "mailboxes/*");
    List<JsonObject> grants =
        Stream.of("device:enrol", "device:bind", "device:erase")
            .map(capability -> mailboxes.with("capability", capability))
            .toList();
    assertThat(principals.putGrants(id, 1, grants).objects("grants"))
        .containsExactlyInAnyOrderElementsOf(grants);
    String token = principals.issueToken(id, JsonObject.EMPTY).text("token");
    client = client(builder -> builder.token(() -> token));
    phone = address("phone");
  }

  @Test
  void onlyTheFirstEnrolmentHasAToken() {
    proxy.next(Fault.CUT_BEFORE_REQUEST);
    Enrolment enrolment = Enrolment.of(phone).withSubmitTo(List.of("team-*")).withToken();
    EnrolmentReceipt receipt = client.devices().enrol(enrolment);

    EnrolmentReceipt repeat = client.devices().enrol(Enrolment.of(phone).withToken());

    assertThat(RestClient.as(receipt.token()).get("/whoami").text("principalId"))
        .isEqualTo(receipt.device().principalId());
    assertThat(repeat.created()).isFalse();
    assertThat(repeat.token()).isNull();
    assertThat(repeat.warnings()).isNotEmpty();
    assertThat(repeat.device().submitTo()).containsExactly("team-*");
  }

  @Test
  void aLostTokenFailsTheCallAndTheRetryIssuesNoSecondOne() {
    proxy.next(Fault.CUT_AFTER_ANSWER);

    assertThatThrownBy(() -> client.devices().enrol(Enrolment.of(phone).withToken()))
        .hasMessageContainingAll("TOKEN_LOST", "Erase the device");

    DeviceState device = client.devices().find(phone).orElseThrow();
    assertThat(principals.tokens(device.principalId())).hasSize(1);
    proxy.next(Fault.CUT_AFTER_ANSWER);
    client.devices().erase(phone);
    assertThat(client.devices().find(phone).filter(each -> each.erasingSince() == null)).isEmpty();
  }

  @Test
  void eachItemOfARetriedBatchHasItsOwnResult() {
    String subject = TestDomain.unique("auth0|Zoë +&=%");
    client().mailboxes().put(address("support"));
    proxy.next(Fault.CUT_AFTER_ANSWER);

    List<ItemResult<EnrolmentReceipt>> results =
        client
            .devices()
            .enrol(
                List.of(
                    Enrolment.of(address("tablet")).withToken(),
                    Enrolment.of(address("support")),
                    Enrolment.of(phone)
                        .withSubject(subject)
                        .withMailbox(MailboxSettings.defaults().withSharePerSender(7, 0))));

    assertThat(results.get(0).failure().codeName()).isEqualTo("TOKEN_LOST");
    assertThat(results.get(1).failure().code()).isEqualTo(ErrorCode.CONFLICT);
    DeviceState device = results.get(2).orThrow().device();
    assertThat(device.mailbox().settings().maxPendingCountPerSender()).isEqualTo(7);
    assertThat(client.devices().find(phone)).contains(device);
    assertThat(principals.findBySubject(subject).orElseThrow().object("device").text("name"))
        .isEqualTo("phone");
  }

  private MailboxAddress address(String name) {
    return new MailboxAddress(queue.domain(), name);
  }
}
