package io.restante.web.openapi;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.media.MediaType;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;

/** Adds the examples with which a viewer fills in a request. */
final class RequestExamples {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Properties BODIES = Fields.read("examples.properties");

  /** Only the main requests get these names, so that no click deletes something by chance. */
  private static final Map<String, String> NAMES =
      Map.of(
          "domain", "main", "mailbox", "hello", "device", "phone", "queue", "hello", "topic",
          "orders", "group", "billing");

  private RequestExamples() {}

  static void add(PathItem.HttpMethod method, Operation operation, Map<String, Schema> schemas) {
    String example = BODIES.getProperty(operation.getOperationId());
    if (example != null) {
      operation.getParameters().stream()
          .filter(parameter -> parameter.getIn() == Parameter.In.PATH)
          .forEach(parameter -> parameter.setExample(NAMES.get(parameter.getName())));
    }
    if (operation.getRequestBody() == null) {
      return;
    }
    MediaType body = operation.getRequestBody().getContent().getMediaType("application/json");
    if (example != null) {
      body.setExample(parse(example));
    } else if (method == PathItem.HttpMethod.PUT && requiresNoField(body, schemas)) {
      // A viewer would make up a value for each setting.
      body.setExample(Map.of());
    }
  }

  private static boolean requiresNoField(MediaType body, Map<String, Schema> schemas) {
    String reference = body.getSchema().getRef();
    return schemas.get(reference.substring(reference.lastIndexOf('/') + 1)).getRequired() == null;
  }

  private static Object parse(String example) {
    try {
      return JSON.readValue(example, Object.class);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
