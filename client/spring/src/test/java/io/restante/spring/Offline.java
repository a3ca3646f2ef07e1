package io.restante.spring;

import io.restante.client.RestanteClient;
import io.restante.client.error.RestanteClientException;
import io.restante.client.json.JsonObject;

/** Creates clients whose requests fail before they open a connection. */
final class Offline {
  private Offline() {}

  static RestanteClient client() {
    return RestanteClient.builder().endpoint("http://localhost:1/v1").token(Offline::fail).build();
  }

  private static String fail() {
    throw RestanteClientException.of(
        JsonObject.of("code", "CONNECT_FAILED").with("detail", "Offline.").with("retryable", true));
  }
}
