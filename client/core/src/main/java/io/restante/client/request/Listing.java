package io.restante.client.request;

import io.restante.client.http.Request;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A list at the server. It is immutable, and requests each page only when it is needed: {@code
 * client.queues().list("main").where("state", "PAUSED").stream()}.
 */
public final class Listing<T> implements Iterable<T> {
  private final ResourcePath path;
  private final Map<String, Object> parameters;
  private final Function<Request, Page<T>> pages;

  private Listing(
      ResourcePath path, Map<String, Object> parameters, Function<Request, Page<T>> pages) {
    this.path = path;
    this.parameters = parameters;
    this.pages = pages;
  }

  static <T> Listing<T> of(
      Transport transport, ResourcePath path, String field, Function<JsonObject, T> reader) {
    return new Listing<>(
        path,
        Map.of(),
        request ->
            transport.send(request, answer -> new Page<>(answer.objects(field, reader), answer)));
  }

  /** Returns this list with a query parameter of its route. Null removes the parameter. */
  public Listing<T> where(String parameter, Object value) {
    Map<String, Object> changed = new TreeMap<>(parameters);
    changed.put(parameter, value);
    return new Listing<>(path, changed, pages);
  }

  /** Returns this list with at most this number of items in a page. */
  public Listing<T> pageSize(int items) {
    return where("limit", items);
  }

  /** Returns the rest of this list after a {@link Page#nextCursor}. */
  public Listing<T> after(String cursor) {
    return where("cursor", cursor);
  }

  /** Requests the first page. */
  public Page<T> page() {
    Request request = path.get();
    parameters.forEach(request::query);
    return pages.apply(request);
  }

  /** Returns the items of all pages. */
  public Stream<T> stream() {
    return Stream.iterate(
            page(),
            Objects::nonNull,
            page -> page.hasMore() ? after(page.nextCursor()).page() : null)
        .flatMap(page -> page.items().stream());
  }

  @Override
  public Iterator<T> iterator() {
    return stream().iterator();
  }
}
