package io.restante.client.request;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.http.Response;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.mailbox.DeviceState;
import io.restante.mailbox.EnrolmentReceipt;
import io.restante.mailbox.MailboxAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The requests for devices. A device is a mailbox, and the principal that receives from it. */
public final class DeviceRequests {
  private static final JsonObject TOKEN_LOST =
      JsonObject.of("code", "TOKEN_LOST")
          .with(
              "detail",
              "The device is enrolled, but only an earlier answer had its token. Erase the device"
                  + " and enrol another name. With mailbox:receive, a new enrolment issues a token.");

  private final Transport transport;

  public DeviceRequests(Transport transport) {
    this.transport = transport;
  }

  /**
   * Enrols a device, or changes an enrolled one. The receipt of a new device has the token that was
   * asked for. For a device that existed, it may have a warning instead.
   *
   * @throws RequestRejectedException with the code name {@code TOKEN_LOST} if the device was
   *     created, but the answer with its token was lost. The server never repeats a token
   */
  public EnrolmentReceipt enrol(Enrolment enrolment) {
    Response answer = transport.send(path(enrolment.device()).put(enrolment.json()));
    return result(enrolment, answer.status(), answer.body()).orThrow();
  }

  /**
   * Enrols up to 100 devices of one domain. Each succeeds or fails by itself, as in {@link
   * #enrol(Enrolment)}.
   */
  public List<ItemResult<EnrolmentReceipt>> enrol(List<Enrolment> enrolments) {
    if (enrolments.isEmpty()) {
      return List.of();
    }
    String domain = ItemJson.domainOf(enrolments.stream().map(each -> each.device().domain()));
    List<JsonObject> items =
        enrolments.stream().map(each -> each.json().with("name", each.device().mailbox())).toList();
    List<JsonObject> answers =
        transport.send(
            Request.post("/domains/{}/devices", domain).body(JsonObject.of("items", items)),
            answer -> answer.objects("items"));
    return IntStream.range(0, answers.size())
        .mapToObj(i -> resultOfItem(enrolments.get(i), answers.get(i)))
        .toList();
  }

  /** Returns a device, also while it is being erased. */
  public Optional<DeviceState> find(MailboxAddress device) {
    return transport.find(path(device).get(), DeviceRequests::state);
  }

  /**
   * Lists the devices whose mailboxes the caller may manage, each with its {@code name} and {@code
   * state}. Parameters: {@code prefix}, {@code seenBefore}.
   */
  public Listing<JsonObject> list(String domain) {
    return Listing.of(
        transport,
        ResourcePath.path("/domains/{}/devices", domain),
        "devices",
        Function.identity());
  }

  /**
   * Disables a device, and starts its erasure on the server. The name is free when {@link #find}
   * returns nothing.
   */
  public void erase(MailboxAddress device) {
    transport.send(path(device).delete());
  }

  /**
   * Does {@link #erase(MailboxAddress)} for up to 100 devices of one domain, in one transaction.
   *
   * @return the devices that are being erased. The others are not enrolled
   */
  public List<MailboxAddress> erase(List<MailboxAddress> devices) {
    if (devices.isEmpty()) {
      return List.of();
    }
    String domain = ItemJson.domainOf(devices.stream().map(MailboxAddress::domain));
    List<String> names = devices.stream().map(MailboxAddress::mailbox).toList();
    List<JsonObject> answers =
        transport.send(
            Request.post("/domains/{}/device-erasures", domain).body(JsonObject.of("names", names)),
            answer -> answer.objects("items"));
    return IntStream.range(0, answers.size())
        .filter(i -> answers.get(i).integer("status") == 202)
        .mapToObj(devices::get)
        .toList();
  }

  private static ItemResult<EnrolmentReceipt> resultOfItem(Enrolment asked, JsonObject item) {
    return item.has("problem")
        ? new ItemResult<>(null, RestanteClientException.of(item.object("problem")))
        : result(asked, item.integer("status"), item.object("device"));
  }

  private static ItemResult<EnrolmentReceipt> result(Enrolment asked, int status, JsonObject json) {
    boolean created = status == 201;
    if (created && asked.issueToken() && !json.has("token")) {
      return new ItemResult<>(null, new RequestRejectedException(TOKEN_LOST));
    }
    return new ItemResult<>(
        new EnrolmentReceipt(
            state(json),
            created,
            json.text("tokenId"),
            json.text("token"),
            json.instant("tokenExpiresAt"),
            json.texts("warnings")),
        null);
  }

  private static DeviceState state(JsonObject json) {
    return new DeviceState(
        new MailboxAddress(json.text("domain"), json.text("name")),
        json.text("principalId"),
        json.text("subject"),
        json.texts("submitTo"),
        json.object("mailbox", StateJson::mailbox),
        json.instant("createdAt"),
        json.instant("disabledAt"),
        json.instant("erasingSince"));
  }

  private static ResourcePath path(MailboxAddress device) {
    return ResourcePath.path("/domains/{}/devices/{}", device.domain(), device.mailbox());
  }
}
