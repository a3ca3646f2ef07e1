package io.restante.client.request;

import io.restante.client.error.RestanteClientException;
import io.restante.client.json.JsonObject;
import io.restante.error.ErrorCode;
import io.restante.queue.MessageState;
import java.util.List;
import java.util.function.Function;

/**
 * The result for one item of a batch.
 *
 * @param value null if the item was refused, or if the value is a state that is newer than this
 *     client
 * @param failure null if the item has succeeded
 */
public record ItemResult<T>(T value, RestanteClientException failure) {
  /** Returns the value, or throws the failure. */
  public T orThrow() {
    if (failure != null) {
      throw failure;
    }
    return value;
  }

  /** Returns a reader for the answer to a batch of messages, events or envelopes. */
  public static <T> Function<JsonObject, List<ItemResult<T>>> ofBatch(
      Function<JsonObject, T> receipt) {
    return answer ->
        answer.objects(
            "items",
            item ->
                item.has("problem")
                    ? new ItemResult<>(null, RestanteClientException.of(item.object("problem")))
                    : new ItemResult<>(receipt.apply(item), null));
  }

  /** Reads the result of a settlement, which is a state or an error code. */
  public static ItemResult<MessageState> ofSettlement(JsonObject item) {
    if (!item.has("detail")) {
      return new ItemResult<>(item.constant("result", MessageState.class), null);
    }
    ErrorCode code = item.constant("result", ErrorCode.class);
    JsonObject problem =
        item.with("code", item.text("result")).with("retryable", code != null && code.retryable());
    return new ItemResult<>(null, RestanteClientException.of(problem));
  }
}
