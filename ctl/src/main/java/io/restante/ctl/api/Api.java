package io.restante.ctl.api;

import io.restante.client.RestanteClient;
import io.restante.client.error.RequestRejectedException;
import io.restante.client.error.RestanteClientException;
import io.restante.client.error.UnknownOutcomeException;
import io.restante.client.http.Request;
import io.restante.client.http.Response;
import io.restante.client.json.JsonObject;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Terminal;
import io.restante.error.ErrorCode;
import io.restante.identifier.Identifiers;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import javax.net.ssl.SSLContext;

/** Calls the routes of one server. */
public final class Api implements AutoCloseable {
  private static final int PAGE = 100;

  /** Enough to share the flushes of the database, and few of a node's connections to it. */
  private static final int MAX_IN_FLIGHT = 8;

  /**
   * These failures pass by themselves. The client would also repeat a request for a full queue or a
   * closed port, but a person wants to learn that at once.
   */
  private static final Set<String> PASSING =
      Set.of(
          "RATE_LIMITED",
          "OVERLOADED",
          "UNAVAILABLE",
          "UNKNOWN_OUTCOME",
          "IDEMPOTENCY_IN_PROGRESS",
          "CONNECTION_FAILED",
          "HTTP_502",
          "HTTP_503",
          "HTTP_504");

  private final Endpoint endpoint;
  private final RestanteClient client;
  private final Terminal terminal;

  /**
   * One call at a time waits for a rate limit. If each retried by itself, concurrent calls would
   * use up the retry budget of the client.
   */
  private final ReentrantLock rateLimit = new ReentrantLock(true);

  /**
   * @param trust null for the certificates of Java
   */
  public Api(Endpoint endpoint, SSLContext trust, Duration timeout, Terminal terminal) {
    HttpClient.Builder http =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout);
    if (endpoint.url().startsWith("http:")) {
      http.sslContext(Trust.none());
    } else if (trust != null) {
      http.sslContext(trust);
    }
    this.endpoint = endpoint;
    this.terminal = terminal;
    this.client =
        RestanteClient.builder()
            .endpoint(endpoint.url())
            .token(endpoint::token)
            .timeout(timeout)
            .http(http)
            .build();
  }

  public Endpoint endpoint() {
    return endpoint;
  }

  /** Sends a request. All its attempts have the same key, so a write happens once. */
  public JsonObject call(Request request) {
    return send(request).body();
  }

  /** Sends a request as {@link #call} does, and also returns the status of its answer. */
  public Response send(Request request) {
    String key = UUID.randomUUID().toString();
    try {
      return client.transport().withoutRetries().withKey(key).send(request);
    } catch (RestanteClientException first) {
      if (!PASSING.contains(first.codeName())) {
        throw first;
      }
      boolean isLimited = first.code() == ErrorCode.RATE_LIMITED;
      if (!isLimited) {
        terminal.note(first.codeName() + ": " + first.detail() + " Trying again.");
      }
      try {
        Supplier<Response> again = () -> client.transport().withKey(key).send(request);
        return isLimited ? afterOtherLimitedCalls(again) : again.get();
      } catch (RestanteClientException last) {
        boolean stillUnknown =
            first instanceof UnknownOutcomeException && !(last instanceof RequestRejectedException);
        throw stillUnknown ? first : last;
      }
    }
  }

  private Response afterOtherLimitedCalls(Supplier<Response> call) {
    rateLimit.lock();
    try {
      return call.get();
    } finally {
      rateLimit.unlock();
    }
  }

  /**
   * Runs a call for each item, several at a time. Passes each item with its result to a handler, on
   * this thread and in the order of the items.
   *
   * @param call runs on another thread
   */
  public <T, R> void concurrently(List<T> items, Function<T, R> call, BiConsumer<T, R> handler) {
    record Answered<T, R>(T item, R result) {}
    items.stream()
        .gather(
            Gatherers.mapConcurrent(MAX_IN_FLIGHT, item -> new Answered<>(item, call.apply(item))))
        .forEachOrdered(each -> handler.accept(each.item(), each.result()));
  }

  /** Sends a read. Returns nothing if the resource does not exist or is hidden. */
  public Optional<JsonObject> find(Request request) {
    try {
      return Optional.of(call(request));
    } catch (RequestRejectedException rejected) {
      if (rejected.code() == ErrorCode.NOT_FOUND) {
        return Optional.empty();
      }
      throw rejected;
    }
  }

  /** Returns the items of all pages, up to a limit. */
  public List<JsonObject> pages(Supplier<Request> list, String field, int limit) {
    return pages(list, field, limit, item -> true);
  }

  /** Returns the wanted items of all pages, up to a limit. */
  public List<JsonObject> pages(
      Supplier<Request> list, String field, int limit, Predicate<JsonObject> wanted) {
    List<JsonObject> items = new ArrayList<>();
    whilePages(
        list,
        page -> {
          page.objects(field).stream().filter(wanted).forEach(items::add);
          if (page.flag("hasMore")) {
            terminal.progress("Read " + items.size() + " " + field + ".");
          }
          return items.size() < limit;
        });
    return items.subList(0, Math.min(limit, items.size()));
  }

  public List<JsonObject> pages(Supplier<Request> list, String field) {
    return pages(list, field, Integer.MAX_VALUE);
  }

  /** Passes on the items of all pages, and holds only one page. */
  public void each(Supplier<Request> list, String field, Consumer<JsonObject> action) {
    whilePages(
        list,
        page -> {
          page.objects(field).forEach(action);
          return true;
        });
  }

  private void whilePages(Supplier<Request> list, Predicate<JsonObject> wantsMore) {
    String cursor = null;
    do {
      JsonObject page = call(list.get().query("limit", PAGE).query("cursor", cursor));
      cursor = wantsMore.test(page) && page.flag("hasMore") ? page.text("nextCursor") : null;
    } while (cursor != null);
  }

  /** Sends a request, and shows the warnings of its answer. */
  public JsonObject callAndWarn(Request request) {
    return warn(call(request));
  }

  /** Shows the warnings of an answer, and returns the answer. */
  public JsonObject warn(JsonObject answer) {
    if (answer.has("warnings")) {
      answer.texts("warnings").forEach(warning -> terminal.note("Warning: " + warning));
    }
    return answer;
  }

  public JsonObject whoami() {
    return call(Request.get("/whoami"));
  }

  /** Returns true if the answer of {@link #whoami} is that of an administrator of the instance. */
  public static boolean isAdministrator(JsonObject caller) {
    return caller.objects("grants").stream()
        .anyMatch(
            grant ->
                grant.text("capability").equals("admin")
                    && grant.text("domain").equals("*")
                    && grant.text("resource").equals("*"));
  }

  public List<JsonObject> domains() {
    return call(Request.get("/domains")).objects("domains");
  }

  /** Returns the principal with this name, or else with this id. */
  public Optional<JsonObject> findPrincipal(String name) {
    // The list is sorted by name, so the name itself comes before all longer ones.
    return pages(() -> Request.get("/principals").query("prefix", name), "principals", 1).stream()
        .filter(principal -> principal.text("name").equals(name))
        .findFirst()
        .or(
            () ->
                name.length() < 32 ? Optional.empty() : find(Request.get("/principals/{}", name)));
  }

  public String principalId(String name) {
    return findPrincipal(Identifiers.require("principal", name))
        .orElseThrow(
            () ->
                new Failure(
                    ExitCode.REFUSED,
                    "There is no principal " + name + ". See: restantectl list principals"))
        .text("principalId");
  }

  /**
   * Returns the id of a sender of envelopes. Each caller may give its own name. An administrator
   * may give that of any principal, or of a device in the domain.
   */
  public String senderId(String domain, String sender) {
    if (sender.matches("(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{32}")) {
      return sender;
    }
    JsonObject caller = whoami();
    if (sender.equals(caller.text("name"))) {
      return caller.text("principalId");
    }
    if (!isAdministrator(caller)) {
      throw Failure.invalid(
          "Only administrators can name a sender. For its id, see: restantectl list senders MAILBOX");
    }
    return findPrincipal(Identifiers.require("principal", sender))
        .or(() -> find(Request.get("/domains/{}/devices/{}", domain, sender)))
        .map(found -> found.text("principalId"))
        .orElseGet(() -> principalId(sender));
  }

  /** Returns the address that the routes take. That of a principal has its id. */
  public Address resolve(Address address) {
    return address.kind() == Kind.PRINCIPAL
        ? Address.of(Kind.PRINCIPAL, principalId(address.name()))
        : address;
  }

  /** Says what a failed call means for the user. */
  public Failure explain(RestanteClientException failure) {
    String code = failure.codeName();
    String advice =
        switch (code) {
          case "CONNECT_FAILED" ->
              " Check that the server runs, and the URL of " + endpoint.origin() + ".";
          case "TLS_FAILED" ->
              " The cause is: %s. For a CA of your own, use --ca-file."
                  .formatted(Failure.reason(failure.getCause()));
          case "UNAUTHENTICATED" ->
              " Check RESTANTE_TOKEN, --token-file or the context. Without them, the token is from"
                  + " the run.json of a development server.";
          case "TIMEOUT" -> " To wait longer, use --timeout.";
          default -> "";
        };
    if (failure instanceof UnknownOutcomeException) {
      advice += " The request may have been done.";
    }
    if (failure.code() == ErrorCode.INTERNAL) {
      advice += " The request id is " + failure.requestId() + ".";
    }
    boolean answered = failure.problem().has("status") || code.equals("HTTP_413");
    boolean unavailable =
        Set.of("UNAVAILABLE", "OVERLOADED", "UNKNOWN_OUTCOME", "INTERNAL").contains(code);
    return new Failure(
        answered && !unavailable ? ExitCode.REFUSED : ExitCode.UNREACHABLE,
        code + ": " + failure.detail() + advice);
  }

  @Override
  public void close() {
    client.close();
  }
}
