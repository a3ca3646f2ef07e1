package io.restante.web.mcp;

/** An error of the protocol. The refusal of a route is none: it is the result of its tool. */
final class RpcError extends RuntimeException {

  static final int PARSE_ERROR = -32700;
  static final int INVALID_REQUEST = -32600;
  static final int METHOD_NOT_FOUND = -32601;
  static final int INVALID_PARAMS = -32602;
  static final int HEADER_MISMATCH = -32020;
  static final int UNSUPPORTED_REVISION = -32022;

  private static final long serialVersionUID = 1L;

  private final int status;
  private final transient Document document;

  /** The member {@code error} of a response. */
  record Document(int code, String message, Object data) {}

  /** Creates an error with the HTTP status 400. */
  RpcError(int code, String message) {
    this(400, new Document(code, message, null));
  }

  RpcError(int status, Document document) {
    super(document.message(), null, false, false);
    this.status = status;
    this.document = document;
  }

  int status() {
    return status;
  }

  Document document() {
    return document;
  }
}
