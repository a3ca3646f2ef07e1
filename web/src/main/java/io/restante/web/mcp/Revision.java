package io.restante.web.mcp;

import io.restante.web.json.UnreadJson;
import jakarta.ws.rs.core.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The supported revisions of the protocol, newest first. */
enum Revision {
  JULY_2026("2026-07-28"),
  NOVEMBER_2025("2025-11-25"),
  JUNE_2025("2025-06-18");

  private static final String HEADER = "MCP-Protocol-Version";
  private static final Pattern ENCODED = Pattern.compile("=\\?base64\\?(.*)\\?=");

  private final String date;

  Revision(String date) {
    this.date = date;
  }

  String date() {
    return date;
  }

  /** Returns true if a client of this revision begins with {@code initialize}. */
  boolean hasHandshake() {
    return this != JULY_2026;
  }

  static List<String> dates() {
    return Stream.of(values()).map(Revision::date).toList();
  }

  /**
   * Returns the revision of a request. For {@code initialize}, it is the one that the server
   * offers.
   *
   * @throws RpcError if the revision is not supported, or the headers differ from the body
   */
  static Revision of(RpcRequest request, HttpHeaders headers) {
    UnreadJson inBody = request.meta("protocolVersion");
    Revision revision =
        inBody == null && request.method().equals("initialize")
            ? offered(request.text("protocolVersion"))
            : declared(headers.getHeaderString(HEADER), inBody);
    boolean mirrored = !revision.hasHandshake() && request.id() != null;
    requireEqual("Mcp-Method", headers.getHeaderString("Mcp-Method"), request.method(), mirrored);
    if (request.callsTool()) {
      String name = decoded(headers.getHeaderString("Mcp-Name"));
      requireEqual("Mcp-Name", name, request.text("name"), mirrored);
    }
    if (mirrored && (inBody == null || request.meta("clientCapabilities") == null)) {
      throw new RpcError(
          RpcError.INVALID_PARAMS,
          "params._meta must have io.modelcontextprotocol/protocolVersion and"
              + " io.modelcontextprotocol/clientCapabilities.");
    }
    return revision;
  }

  private static Revision offered(String wanted) {
    return find(wanted).filter(Revision::hasHandshake).orElse(NOVEMBER_2025);
  }

  private static Revision declared(String inHeader, UnreadJson inBody) {
    requireEqual(HEADER, inHeader, inBody == null ? inHeader : inBody.plain(), true);
    return find(inHeader)
        .orElseThrow(
            () ->
                new RpcError(
                    400,
                    new RpcError.Document(
                        RpcError.UNSUPPORTED_REVISION,
                        "This revision of MCP is not supported. Use one of " + dates() + ".",
                        Map.of("requested", inHeader, "supported", dates()))));
  }

  private static Optional<Revision> find(String date) {
    return Stream.of(values()).filter(revision -> revision.date.equals(date)).findFirst();
  }

  private static void requireEqual(String header, String value, String inBody, boolean required) {
    if (value == null ? required : !value.equals(inBody)) {
      throw new RpcError(
          RpcError.HEADER_MISMATCH,
          "The header " + header + (value == null ? " is missing." : " differs from the body."));
    }
  }

  private static String decoded(String value) {
    Matcher encoded = ENCODED.matcher(Objects.requireNonNullElse(value, ""));
    try {
      return encoded.matches()
          ? new String(Base64.getDecoder().decode(encoded.group(1)), StandardCharsets.UTF_8)
          : value;
    } catch (IllegalArgumentException malformed) {
      throw new RpcError(RpcError.HEADER_MISMATCH, "The header Mcp-Name has malformed base64.");
    }
  }
}
