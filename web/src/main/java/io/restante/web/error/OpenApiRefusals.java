package io.restante.web.error;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import io.restante.error.ErrorCode;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem.HttpMethod;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;

/**
 * Adds the possible error codes to each route of the OpenAPI document. Most codes follow from the
 * path, the method and the parameters. A route declares further codes with the extension {@link
 * #ALSO}. This class also adds the header Idempotency-Key to the routes that accept it.
 */
public final class OpenApiRefusals {
  /** The extension by which a route declares further codes, separated by spaces. */
  public static final String ALSO = "x-refusals";

  /** The name of the component with the response that all errors have. */
  public static final String COMPONENT = "Refusal";

  private static final String API = "/v1/";
  private static final String SELF = "/whoami";
  private static final String PUBLIC = "/v1/operator";
  private static final String DOMAIN = "/domains/{domain}";
  private static final String RECEIVE = "/receive";
  private static final Set<HttpMethod> WRITES =
      EnumSet.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.DELETE);

  private OpenApiRefusals() {}

  public static void addTo(OpenAPI document) {
    Content problem = document.getComponents().getResponses().get(COMPONENT).getContent();
    document
        .getPaths()
        .getPathItems()
        .forEach(
            (path, item) ->
                item.getOperations()
                    .forEach((method, operation) -> add(path, method, operation, problem)));
  }

  private static void add(String path, HttpMethod method, Operation operation, Content problem) {
    if (!path.contains(API)) {
      return;
    }
    Set<ErrorCode> codes = usualCodes(path, method, operation);
    codes.addAll(declaredCodes(operation));
    codes.stream()
        .collect(
            groupingBy(
                ErrorCode::status, TreeMap::new, mapping(code -> "`" + code + "`", joining(", "))))
        .forEach(
            (status, names) ->
                operation
                    .getResponses()
                    .addAPIResponse(status.toString(), response(status, names, problem)));
    if (acceptsKey(path, method)) {
      operation.addParameter(idempotencyKey());
    }
  }

  private static Set<ErrorCode> usualCodes(String path, HttpMethod method, Operation operation) {
    Set<ErrorCode> codes =
        EnumSet.of(
            ErrorCode.VALIDATION_FAILED,
            ErrorCode.UNAUTHENTICATED,
            ErrorCode.NOT_ACCEPTABLE,
            ErrorCode.RATE_LIMITED,
            ErrorCode.UNAVAILABLE,
            ErrorCode.INTERNAL);
    boolean isPublic = path.contains(PUBLIC);
    if (isPublic) {
      codes.remove(ErrorCode.UNAUTHENTICATED);
    } else if (!path.endsWith(SELF)) {
      codes.add(ErrorCode.FORBIDDEN);
    }
    if (path.contains("{") && !path.endsWith(DOMAIN)) {
      codes.add(ErrorCode.NOT_FOUND);
    }
    if (parameters(operation).stream().anyMatch(p -> "cursor".equals(p.getName()))) {
      codes.addAll(List.of(ErrorCode.CURSOR_INVALID, ErrorCode.CURSOR_EXPIRED));
    }
    if (parameters(operation).stream().anyMatch(p -> "If-Match".equals(p.getName()))) {
      codes.add(ErrorCode.REVISION_CONFLICT);
    }
    if (operation.getRequestBody() != null) {
      codes.addAll(List.of(ErrorCode.PAYLOAD_TOO_LARGE, ErrorCode.UNSUPPORTED_MEDIA_TYPE));
    }
    if (WRITES.contains(method) && !isPublic) {
      codes.add(ErrorCode.UNKNOWN_OUTCOME);
      if (isOfCountedResource(path)) {
        codes.addAll(List.of(ErrorCode.OVERLOADED, ErrorCode.RECOVERY_REQUIRED));
      }
    }
    if (acceptsKey(path, method)) {
      codes.addAll(List.of(ErrorCode.IDEMPOTENCY_IN_PROGRESS, ErrorCode.IDEMPOTENCY_KEY_REUSED));
    }
    return codes;
  }

  /** Returns the codes that the route declares. Removes the extension from the document. */
  private static List<ErrorCode> declaredCodes(Operation operation) {
    // WildFly 35 has MicroProfile OpenAPI 4.0, which lacks getExtension.
    Object also = operation.getExtensions() == null ? null : operation.getExtensions().get(ALSO);
    if (also == null) {
      return List.of();
    }
    operation.removeExtension(ALSO);
    operation.getResponses().removeExtension(ALSO);
    operation
        .getResponses()
        .getAPIResponses()
        .values()
        .forEach(response -> response.removeExtension(ALSO));
    if (operation.getRequestBody() != null) {
      operation.getRequestBody().removeExtension(ALSO);
    }
    return Arrays.stream(also.toString().split(" ")).map(ErrorCode::valueOf).toList();
  }

  private static boolean acceptsKey(String path, HttpMethod method) {
    return WRITES.contains(method) && !path.endsWith(RECEIVE) && !path.contains(PUBLIC);
  }

  private static boolean isOfCountedResource(String path) {
    return path.contains("{mailbox}")
        || path.contains("{queue}")
        || path.contains("{topic}")
        || path.contains("{collection}")
        || path.endsWith(DOMAIN + "/envelopes")
        || path.endsWith(DOMAIN + "/messages")
        || path.endsWith(DOMAIN + "/events")
        || path.endsWith(DOMAIN + "/commands")
        || path.endsWith(DOMAIN + RECEIVE);
  }

  private static Collection<Parameter> parameters(Operation operation) {
    return operation.getParameters() == null ? List.of() : operation.getParameters();
  }

  private static APIResponse response(int status, String names, Content problem) {
    APIResponse response = OASFactory.createAPIResponse().description(names).content(problem);
    if (status == ErrorCode.RATE_LIMITED.status() || status == ErrorCode.UNAVAILABLE.status()) {
      response.addHeader(
          "Retry-After",
          OASFactory.createHeader()
              .description("The seconds after which a retry is useful, if they are known")
              .schema(OASFactory.createSchema().addType(SchemaType.INTEGER)));
    }
    return response;
  }

  private static Parameter idempotencyKey() {
    return OASFactory.createParameter()
        .name("Idempotency-Key")
        .in(Parameter.In.HEADER)
        .description(
            "1 to 255 visible ASCII characters. A retry with the same key gets the first response")
        .schema(OASFactory.createSchema().addType(SchemaType.STRING).minLength(1).maxLength(255));
  }
}
