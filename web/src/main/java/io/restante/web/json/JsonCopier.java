package io.restante.web.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.restante.engine.body.JsonText;
import io.restante.engine.body.NameTable;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Copies the value at which a parser is, as text without white space. Stored hashes cover this
 * text. The memory of a copy is about twice its size, whatever the shape of the value is.
 */
final class JsonCopier {
  /** The generator would first join the parts in which the parser has a longer string. */
  private static final int SHORT_STRING = 64 << 10;

  private final JsonParser request;
  private final boolean isPayload;
  private final TextParts text = new TextParts();
  private final Deque<NameTable> openObjects = new ArrayDeque<>();

  private JsonCopier(JsonParser request, boolean isPayload) {
    this.request = request;
    this.isPayload = isPayload;
  }

  /** Refuses a payload as soon as it is too deep, or too large for any target. */
  static String ofPayload(JsonParser json) throws IOException {
    return new JsonCopier(json, true).copy();
  }

  static String ofAnyValue(JsonParser json) throws IOException {
    return new JsonCopier(json, false).copy();
  }

  private String copy() throws IOException {
    try (JsonGenerator copy = request.getCodec().getFactory().createGenerator(text)) {
      ((BoundedParser) request).readPayload(unchecked -> copyValue(unchecked, copy));
    }
    return WellFormedText.require(request, text.join());
  }

  private void copyValue(JsonParser json, JsonGenerator copy) throws IOException {
    int depth = 0;
    for (JsonToken token = json.currentToken(); ; token = json.nextToken()) {
      depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      if (isPayload) {
        requireLimits(json, depth);
      }
      requireNewName(json);
      if (token.isNumeric()) {
        copy.writeNumber(json.getText());
      } else if (token == JsonToken.VALUE_STRING && json.getTextLength() > SHORT_STRING) {
        copy.writeRawValue("\"");
        json.getText(QuotedJson.escapingTo(copy));
        copy.writeRaw('"');
      } else {
        copy.copyCurrentEvent(json);
      }
      if (depth == 0) {
        return;
      }
    }
  }

  private void requireLimits(JsonParser json, int depth) throws IOException {
    if (depth > JsonText.MAX_DEPTH) {
      throw new BrokenRule(json, "must have at most " + JsonText.MAX_DEPTH + " levels");
    }
    int string = json.hasToken(JsonToken.VALUE_STRING) ? json.getTextLength() : 0;
    if (text.length + string > (depth == 0 ? JsonText.MAX_STRING_LENGTH : JsonText.MAX_LENGTH)) {
      throw new BrokenRule(json, JsonText.LENGTH_RULE);
    }
  }

  private void requireNewName(JsonParser json) throws IOException {
    if (json.hasToken(JsonToken.START_OBJECT)) {
      openObjects.push(new NameTable());
    } else if (json.hasToken(JsonToken.END_OBJECT)) {
      openObjects.pop();
    } else if (json.hasToken(JsonToken.FIELD_NAME)
        && !openObjects.element().add(json.currentName())) {
      throw new BrokenRule(request, "must not have a name twice in one object");
    }
  }

  /** A {@code StringWriter} would double its buffer again and again. */
  private static final class TextParts extends Writer {
    private final List<String> parts = new ArrayList<>();
    private long length;

    @Override
    public void write(char[] characters, int offset, int count) {
      parts.add(new String(characters, offset, count));
      length += count;
    }

    String join() {
      return parts.size() == 1 ? parts.get(0) : String.join("", parts);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
