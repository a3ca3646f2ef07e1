package io.restante.web.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import java.io.IOException;
import java.io.Writer;
import java.nio.CharBuffer;

/** A string that has the JSON of a value. It is written without building the text in memory. */
@JsonSerialize(using = QuotedJson.Serializer.class)
public record QuotedJson(Object value) {

  static final class Serializer extends JsonSerializer<QuotedJson> {
    @Override
    public void serialize(QuotedJson quoted, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeRawValue("\"");
      // Only ASCII, because a buffer could end inside a surrogate pair.
      ((ObjectMapper) json.getCodec())
          .writer()
          .with(JsonWriteFeature.ESCAPE_NON_ASCII)
          .writeValue(escapingTo(json), quoted.value());
      json.writeRaw('"');
    }
  }

  /** Returns a writer of the content of a string, whose quotes the caller writes. */
  static Writer escapingTo(JsonGenerator json) {
    return new Writer() {
      @Override
      public void write(char[] text, int offset, int length) throws IOException {
        char[] escaped =
            JsonStringEncoder.getInstance().quoteAsString(CharBuffer.wrap(text, offset, length));
        json.writeRaw(escaped, 0, escaped.length);
      }

      @Override
      public void flush() {}

      @Override
      public void close() {}
    };
  }
}
