package io.restante.ctl.session;

import io.restante.client.json.JsonObject;

/**
 * A named connection. It has either a token or the path of a file with one.
 *
 * @param caFile null for the certificates of Java
 * @param domain null for {@code main}
 */
public record Context(String url, String token, String tokenFile, String caFile, String domain) {
  static Context of(JsonObject saved) {
    return new Context(
        saved.text("url"),
        saved.text("token"),
        saved.text("tokenFile"),
        saved.text("caFile"),
        saved.text("domain"));
  }

  /** Returns the fields that may be shown. */
  public JsonObject withoutToken() {
    return JsonObject.of("url", url)
        .with("tokenFile", tokenFile)
        .with("caFile", caFile)
        .with("domain", domain);
  }

  @Override
  public String toString() {
    return withoutToken().toString();
  }
}
