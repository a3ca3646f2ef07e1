package io.restante.web.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.time.Ticker;
import io.restante.queue.QueuePolicy;
import io.restante.topic.WhenFull;
import io.restante.web.json.Json;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Shows the Java clients of earlier releases the nearest settings that they accept. They check each
 * answer against the ranges of their own release, and would refuse a whole list for one resource.
 * They send the {@code User-Agent} of the JDK. Stored settings and stored answers do not change.
 */
@Provider
@HasSettings
@ApplicationScoped
public class EarlierClients implements ContainerResponseFilter {
  private static final String OF_THE_JDK = "Java-http-client/";
  private static final Pattern WHOLE_LIST = Pattern.compile("limit=100(&cursor=[^&]*)?");

  @Inject private SettingsReader settings;
  @Inject private Ticker ticker;

  private LiveConfig<Config> config;

  private record Config(boolean showsNearestSettings) {}

  @PostConstruct
  void start() {
    config =
        new LiveConfig<>(
            () -> new Config(settings.flag("restante.earlier-clients", false)), ticker::nanos);
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response)
      throws IOException {
    if (config.get().showsNearestSettings()
        && response.hasEntity()
        && response.getStatusInfo().getFamily() == Response.Status.Family.SUCCESSFUL
        && isOfTheJdk(request.getHeaderString(HttpHeaders.USER_AGENT))) {
      JsonNode answer =
          Json.tree(
              response.getEntity() instanceof byte[] json
                  ? json
                  : Json.write(response.getEntity()));
      narrow(answer);
      List.of("queues", "topics", "groups")
          .forEach(list -> answer.path(list).forEach(EarlierClients::narrow));
      response.setEntity(
          Json.write(answer), response.getEntityAnnotations(), response.getMediaType());
    }
  }

  /**
   * Returns true if a request for a list has the form that {@code restantectl} of releases 3 and 4
   * gives it. That tool would prune a queue of Restante's own. This needs no setting.
   */
  public static boolean mayPrune(HttpServletRequest request) {
    return isOfTheJdk(request.getHeader(HttpHeaders.USER_AGENT))
        && request.getContentType() == null
        && WHOLE_LIST.matcher(Objects.toString(request.getQueryString(), "")).matches();
  }

  private static boolean isOfTheJdk(String userAgent) {
    return userAgent != null && userAgent.startsWith(OF_THE_JDK);
  }

  private static void narrow(JsonNode state) {
    if (!(state instanceof ObjectNode resource)) {
      return;
    }
    for (String delay : List.of("retryBaseMillis", "retryMaxMillis")) {
      if (resource.path(delay).asLong(1) == 0) {
        resource.put(delay, 1);
      }
    }
    if (resource.path("payloadLimitBytes").asInt() > QueuePolicy.LARGEST_PAYLOAD) {
      resource.put("payloadLimitBytes", QueuePolicy.LARGEST_PAYLOAD);
    }
    // Like DROP_FINISHED, this value drops no event that a group needs.
    if (resource.path("whenFull").asText().equals(WhenFull.DROP_FINISHED.name())) {
      resource.put("whenFull", WhenFull.REFUSE.name());
    }
  }
}
