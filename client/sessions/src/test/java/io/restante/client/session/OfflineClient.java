package io.restante.client.session;

import io.restante.client.RestanteClient;
import io.restante.client.error.RestanteClientException;
import io.restante.client.json.JsonObject;

/** A client whose requests fail before it opens a connection. */
final class OfflineClient {
  static final RestanteClient INSTANCE =
      RestanteClient.builder().endpoint("http://localhost:1").token(OfflineClient::fail).build();

  private OfflineClient() {}

  private static String fail() {
    throw RestanteClientException.of(
        JsonObject.of("code", "CONNECT_FAILED").with("detail", "Offline.").with("retryable", true));
  }
}
