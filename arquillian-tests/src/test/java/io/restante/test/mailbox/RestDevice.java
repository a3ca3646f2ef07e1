package io.restante.test.mailbox;

import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import java.util.List;
import java.util.Map;

/** A device, as one caller uses it over REST. {@link #put} enrols it. */
public final class RestDevice extends RestResource<RestDevice> {

  private RestDevice(RestClient caller, String domain, String name) {
    super(caller, domain, name);
  }

  /** Returns the device with this name, which need not exist. Its caller is the administrator. */
  public static RestDevice named(TestDomain domain, String name) {
    return new RestDevice(domain.admin(), domain.domain(), name);
  }

  @Override
  public RestDevice as(RestClient other) {
    return new RestDevice(other, domain, name);
  }

  @Override
  public String resource() {
    return "devices/" + name;
  }

  /** Enrols a new device with a token. */
  public TestPrincipal enrol(String... submitTo) {
    Reply device = put(Map.of("submitTo", List.of(submitTo), "issueToken", true)).expect(201);
    String token = device.text("token");
    return new TestPrincipal(
        device.text("principalId"), device.text("tokenId"), token, caller.withToken(token));
  }
}
