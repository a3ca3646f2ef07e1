package io.restante.web.openapi;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;

/** Completes the parameters and request bodies of routes. */
final class Operations {
  /** Routes read numbers as text, to word their errors. The description has the range. */
  private static final Pattern RANGE = Pattern.compile("(\\d+) to (\\d+)\\. Default: \\d+");

  private static final Set<String> NUMBERS =
      Set.of(
          "position",
          "sequence",
          "event",
          "expectedGeneration",
          "through",
          "throughGroup",
          "maxLostEvents",
          "maxLostDeadLetters");
  private static final Set<String> TIMES = Set.of("from", "to", "before", "since", "seenBefore");

  /** The routes whose request has a schema of its own. */
  private static final Map<String, String> REQUESTS =
      Map.of(
          "sendMessage", "SendRequest",
          "publishEvent", "PublishRequest",
          "submitEnvelope", "SubmitRequest",
          "cancelMessage", "MessageVersion",
          "parkMessage", "MessageVersion");

  /** The parameter that a route got after its release. It must not move the released ones. */
  private static final Map<String, String> ADDED = Map.of("getDomainSamples", "of");

  /** The routes that were released with preconditions. On others, they are added parameters. */
  private static final Pattern RELEASED_WITH_PRECONDITIONS =
      Pattern.compile(".*(Record|Saga)|putSchedule|replaceGrants");

  private Operations() {}

  static void complete(String path, Operation operation) {
    if (operation.getParameters() != null) {
      operation.setParameters(inOrderOf(path, operation));
      operation.getParameters().forEach(parameter -> type(parameter, operation.getOperationId()));
    }
    String request = REQUESTS.get(operation.getOperationId());
    if (request != null) {
      operation
          .getRequestBody()
          .getContent()
          .getMediaType("application/json")
          .setSchema(Schemas.reference(request));
    }
  }

  /** Generated methods take the parameters in this order: those of the path, then the others. */
  private static List<Parameter> inOrderOf(String path, Operation operation) {
    return operation.getParameters().stream()
        .sorted(
            Comparator.comparingInt(
                parameter ->
                    parameter.getIn() == Parameter.In.PATH
                        ? path.indexOf('{' + parameter.getName() + '}')
                        : path.length() + rank(parameter.getName(), operation.getOperationId())))
        .toList();
  }

  /**
   * Returns 0 for a parameter that its route was released with, and more for each later addition.
   */
  private static int rank(String parameter, String operation) {
    if (parameter.startsWith("maxLost")) {
      return 2;
    }
    return isAdded(parameter, operation) ? 1 : 0;
  }

  private static boolean isAdded(String parameter, String operation) {
    return switch (parameter) {
      case "If-Match", "If-None-Match" -> !RELEASED_WITH_PRECONDITIONS.matcher(operation).matches();
      case "through", "throughGroup" -> operation.startsWith("delete");
      default -> parameter.equals(ADDED.get(operation));
    };
  }

  private static void type(Parameter parameter, String operation) {
    String name = parameter.getName();
    Matcher range = RANGE.matcher(Objects.requireNonNullElse(parameter.getDescription(), ""));
    if (range.matches()) {
      parameter.setSchema(
          integer("int32")
              .minimum(new BigDecimal(range.group(1)))
              .maximum(new BigDecimal(range.group(2))));
    } else if (TIMES.contains(name)
        || (name.equals("after") && operation.equals("listNextOccurrences"))) {
      parameter.setSchema(OASFactory.createSchema().addType(SchemaType.STRING).format("date-time"));
    } else if (NUMBERS.contains(name) || name.equals("after")) {
      parameter.setSchema(
          integer("int64")
              .minimum(parameter.getIn() == Parameter.In.PATH ? BigDecimal.ONE : BigDecimal.ZERO));
    }
  }

  private static Schema integer(String format) {
    return OASFactory.createSchema().addType(SchemaType.INTEGER).format(format);
  }
}
