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

  /** Reads a resource on which the caller may act without the grant to see it. */
  public static SeenResource ifVisible(Api api, Request read) {
    try {
      return new SeenResource(api.find(read).orElse(JsonObject.EMPTY));
    } catch (RequestRejectedException refused) {
      if (refused.code() != ErrorCode.FORBIDDEN) {
        throw refused;
      }
      return new SeenResource(JsonObject.EMPTY);
    }
  }

  /** Returns null if the resource does not exist, or shows none. */
  public String etag() {
    return state == null ? null : state.text("etag");
  }

  /** Returns a counter, which is 0 if it is absent. */
  public long count(String field) {
    return state != null && state.has(field) ? state.number(field) : 0;
  }

  /** Adds {@code If-Match} or {@code If-None-Match} to a write. */
  public Request guard(Request write) {
    if (state == null) {
      return write.header("If-None-Match", "*");
    }
    return state.has("etag") ? write.header("If-Match", '"' + state.text("etag") + '"') : write;
  }
}
