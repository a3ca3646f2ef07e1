package io.restante.ctl.api;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.error.ErrorCode;

/**
 * A resource as a command has read it. Makes the write that follows fail if the resource has
 * changed since then. A damaged resource has no {@code etag}, so its write gets no precondition.
 *
 * @param state null if the resource did not exist
 */
public record SeenResource(JsonObject state) {

  /** Reads a resource that need not exist. A damaged one can be replaced or deleted unseen. */
  public static SeenResource read(Api api, Request read) {
    try {
      return new SeenResource(api.find(read).orElse(null));
    } catch (RequestRejectedException refused) {
      if (refused.code() != ErrorCode.STORAGE_DAMAGED) {
        throw refused;
      }
      return new SeenResource(JsonObject.EMPTY);
    }
  }

  /** Adds {@code If-Match} or {@code If-None-Match} to a write. */
  public Request guard(Request write) {
    if (state == null) {
      return write.header("If-None-Match", "*");
    }
    return state.has("etag") ? write.header("If-Match", '"' + state.text("etag") + '"') : write;
  }

  /**
   * Also makes a deletion fail if there is an item above the number in a field of the state, or if
   * a topic has a newer group.
   */
  public Request guard(Request deletion, String newest) {
    boolean isKnown = state != null && state.has("etag");
    boolean hasGroups = isKnown && state.has("lastGroup");
    return guard(deletion)
        .query("through", isKnown ? state.number(newest) : null)
        .query("throughGroup", hasGroups ? state.number("lastGroup") : null);
  }
}
