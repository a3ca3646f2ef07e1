package io.restante.web.json;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import io.restante.error.ValidationFailedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A parser that limits the tokens of a request, and refuses repeated fields. Without the limit,
 * millions of empty items would become objects before their number is checked. Jackson's own check
 * of repeated fields would leave a parser that cannot continue with the next item of a batch.
 */
final class BoundedParser extends JsonParserDelegate {
  /** A batch of 100 items with all their headers has about 10,000 tokens. */
  private static final int MAX_TOKENS = 100_000;

  /** The names that were read in each open object, by its depth. */
  private final Map<Integer, Set<String>> names = new HashMap<>();

  private final boolean hasPlaces;

  private int tokens;

  /** While a payload is read, the depth of the object that has it. */
  private int shownDepth = Integer.MAX_VALUE;

  /**
   * @param hasPlaces false if errors shall name no line and no column
   */
  BoundedParser(JsonParser parser, boolean hasPlaces) {
    super(parser);
    this.hasPlaces = hasPlaces;
  }

  /** Reads a value with a parser that checks nothing. */
  interface Reader {
    void read(JsonParser unchecked) throws IOException;
  }

  /** Reads a value that is only copied or skipped. An error does not name the fields in it. */
  void readPayload(Reader reader) throws IOException {
    shownDepth = depth() - (currentToken().isStructStart() ? 1 : 0);
    reader.read(delegate);
    shownDepth = Integer.MAX_VALUE;
  }

  /** Skips the rest of a field or element of the object or array with this depth. */
  void skipTo(int depth) throws IOException {
    shownDepth = depth;
    if (hasToken(JsonToken.FIELD_NAME)) {
      delegate.nextToken();
    }
    while (depth() > depth) {
      delegate.nextToken();
    }
    shownDepth = Integer.MAX_VALUE;
  }

  /** Returns the number of open objects and arrays. */
  int depth() {
    return getParsingContext().getNestingDepth();
  }

  /** Returns the last field that was begun, such as {@code .items[1].payload}. */
  String path() {
    StringBuilder path = new StringBuilder();
    for (JsonStreamContext at = getParsingContext(); at != null; at = at.getParent()) {
      if (at.getNestingDepth() <= shownDepth && at.hasPathSegment()) {
        path.insert(0, at.inArray() ? "[" + at.getCurrentIndex() + "]" : "." + at.getCurrentName());
      }
    }
    return path.toString();
  }

  @Override
  public JsonLocation currentLocation() {
    return hasPlaces ? super.currentLocation() : JsonLocation.NA;
  }

  @Override
  public JsonLocation currentTokenLocation() {
    return hasPlaces ? super.currentTokenLocation() : JsonLocation.NA;
  }

  @Override
  public JsonToken nextToken() throws IOException {
    if (++tokens > MAX_TOKENS) {
      throw new ValidationFailedException("The request body", "has too many items or fields");
    }
    JsonToken token = super.nextToken();
    if (token == JsonToken.START_OBJECT) {
      names.put(depth(), new HashSet<>());
    } else if (token == JsonToken.FIELD_NAME && !names.get(depth()).add(currentName())) {
      BrokenRule repeated = new BrokenRule(this, "must not be repeated");
      repeated.prependPath(null, currentName());
      throw repeated;
    }
    return token;
  }
}
