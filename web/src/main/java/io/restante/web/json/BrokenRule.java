package io.restante.web.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonMappingException;

/** A field that is well-formed JSON, but not valid. The parser can continue after it. */
final class BrokenRule extends JsonMappingException {
  private static final long serialVersionUID = 1L;

  /**
   * @param rule what the field must be, such as {@code must be a string}
   */
  BrokenRule(JsonParser json, String rule) {
    super(json, rule, json.currentTokenLocation());
  }

  /** Has no stack trace, because a request can break thousands of rules. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
