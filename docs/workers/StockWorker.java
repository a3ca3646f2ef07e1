import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Ships orders and keeps the stock of each item in a record. docs/guides/commands.md has the steps. */
record StockWorker(String domainUrl, String accessToken) {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public static void main(String[] arguments) throws InterruptedException {
    String accessToken = System.getenv("RESTANTE_TOKEN");
    if (arguments.length != 1 || accessToken == null) {
      System.err.println("Usage: RESTANTE_TOKEN=<token> java StockWorker.java <URL of the domain>");
      System.exit(1);
    }
    new StockWorker(arguments[0], accessToken).run();
  }

  private void run() throws InterruptedException {
    // A missing collection or grant is NOT_FOUND too, and would later look like a missing item.
    call("/collections/stock/records?limit=1", null);
    while (true) {
      Json response = call("/queues/orders/receive", "{\"leaseSeconds\":5,\"waitSeconds\":20}");
      for (Json delivery : response.get("deliveries").children().values()) {
        System.out.println(delivery.text("messageId") + " " + process(delivery));
      }
    }
  }

  /** Completes or nacks a delivery. Returns the outcome. */
  private String process(Json delivery) throws InterruptedException {
    Json order = delivery.get("payload");
    String item = order.text("item");
    if (!item.matches("[\\w-]{1,128}") || !order.text("quantity").matches("[1-9]\\d{0,17}")) {
      return nack(delivery, "INVALID_ORDER");
    }
    long quantity = order.number("quantity");
    while (true) {
      Json stock = call("/collections/stock/records/" + item, null, "NOT_FOUND");
      if (stock.has("code") || stock.get("value").number("left") < quantity) {
        return nack(delivery, "NO_STOCK");
      }
      String command =
          """
          {"acks":     [{"queue":"orders","token":"%s"}],
           "records":  [{"collection":"stock","key":"%s","ifRevision":%s,"value":{"left":%s}}],
           "messages": [{"queue":"shipping","messageId":"%s","payload":{"item":"%s","quantity":%s}}]}
          """
              .formatted(
                  delivery.text("token"),
                  item,
                  stock.number("revision"),
                  stock.get("value").number("left") - quantity,
                  delivery.text("messageId"),
                  item,
                  quantity);
      Json result = call("/commands", command, "REVISION_CONFLICT", "LEASE_EXPIRED", "STALE_LEASE");
      String outcome = result.has("code") ? result.text("code") : "SHIPPED";
      // After a conflict, the lease is still valid. After a lost lease, the order comes again.
      if (!outcome.equals("REVISION_CONFLICT")) {
        return outcome;
      }
    }
  }

  private String nack(Json delivery, String reason) throws InterruptedException {
    String item = "{\"token\":\"%s\",\"reason\":\"%s\"}".formatted(delivery.text("token"), reason);
    call("/queues/orders/deliveries/nack", "{\"items\":[" + item + "]}");
    return reason;
  }

  /**
   * Repeats the same request until it has an outcome. Returns the response, or an error with an
   * expected code.
   */
  private Json call(String path, String body, String... expected) throws InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(domainUrl + path))
            .timeout(Duration.ofSeconds(30))
            .headers("Authorization", "Bearer " + accessToken, "Content-Type", "application/json");
    if (body != null) {
      request.POST(BodyPublishers.ofString(body));
    }
    while (true) {
      long pause = 1;
      try {
        Json response = send(request.build());
        String code = response.text("code");
        if (code.isEmpty() || List.of(expected).contains(code)) {
          return response;
        }
        if (!response.text("retryable").equals("true")) {
          throw new IllegalStateException(
              "%s was refused: %s. %s".formatted(path, code, response.text("detail")));
        }
        pause = response.has("retryAfterSeconds") ? response.number("retryAfterSeconds") : pause;
        System.err.println("Retrying after " + code);
      } catch (IOException e) {
        System.err.println("Retrying after " + e);
      }
      TimeUnit.SECONDS.sleep(pause);
    }
  }

  private static Json send(HttpRequest request) throws IOException, InterruptedException {
    HttpResponse<String> response = HTTP.send(request, BodyHandlers.ofString());
    String type = response.headers().firstValue("Content-Type").orElse("");
    // An error without a problem document is from a proxy, or from a server that starts or stops.
    if (response.statusCode() != 200 && !type.startsWith("application/problem+json")) {
      throw new IOException("HTTP status " + response.statusCode());
    }
    return Json.parse(response.body());
  }

  /**
   * A JSON value. The JDK has no parser, so use a library in your own worker. This one expects
   * valid JSON, and does not decode the escapes in strings.
   */
  private record Json(String scalar, Map<String, Json> children) {

    private static final Pattern TOKEN =
        Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|[{}\\[\\]]|[\\w.+-]+");

    static Json parse(String text) {
      return read(new ArrayDeque<>(TOKEN.matcher(text).results().map(MatchResult::group).toList()));
    }

    private static Json read(Queue<String> tokens) {
      String first = tokens.remove();
      if (!List.of("{", "[").contains(first)) {
        return new Json(first.replaceAll("^\"|\"$", ""), Map.of());
      }
      Map<String, Json> children = new HashMap<>();
      while (!List.of("}", "]").contains(tokens.element())) {
        String name = first.equals("{") ? read(tokens).scalar : String.valueOf(children.size());
        children.put(name, read(tokens));
      }
      tokens.remove();
      return new Json("", children);
    }

    boolean has(String field) {
      return children.containsKey(field);
    }

    Json get(String field) {
      return children.getOrDefault(field, new Json("", Map.of()));
    }

    String text(String field) {
      return get(field).scalar;
    }

    long number(String field) {
      return Long.parseLong(text(field));
    }
  }
}
