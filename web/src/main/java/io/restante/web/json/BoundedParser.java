package io.restante.web.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import io.restante.error.ValidationFailedException;
import java.io.IOException;

/**
 * A parser that limits the tokens of a request. Without it, millions of empty items would become
 * objects before their number is checked.
 */
final class BoundedParser extends JsonParserDelegate {

  /** A batch of 100 items with all their headers has about 10,000 tokens. */
  private static final int MAX_TOKENS = 100_000;

  private int tokens;

  BoundedParser(JsonParser parser) {
    super(parser);
  }

  /** Returns the parser without this limit, for a payload that is only copied as text. */
  static JsonParser unbounded(JsonParser json) {
    return json instanceof BoundedParser bounded ? bounded.delegate() : json;
  }

  @Override
  public JsonToken nextToken() throws IOException {
    if (++tokens > MAX_TOKENS) {
      throw new ValidationFailedException("The request body", "has too many items or fields");
    }
    return super.nextToken();
  }
}
