package io.restante.web.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import io.restante.content.Payloads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * The text of any JSON value, also of {@code null}. It has no insignificant white space. Numbers
 * are as they were written, and members are in their original order. The text is written into a
 * document unchanged.
 */
@JsonDeserialize(using = RawJson.Deserializer.class)
@JsonSerialize(using = RawJson.Serializer.class)
public record RawJson(String text) {
  public RawJson {
    Objects.requireNonNull(text);
  }

  /**
   * Returns a payload that has the hash of its standard form. See {@link
   * Payloads#withStandardBase64}.
   */
  public static RawJson withStandardBase64(String contentType, RawJson payload) {
    return payload == null
        ? null
        : new RawJson(Payloads.withStandardBase64(contentType, payload.text));
  }

  static final class Serializer extends StdSerializer<RawJson> {
    private static final long serialVersionUID = 1L;

    Serializer() {
      super(RawJson.class);
    }

    @Override
    public void serialize(RawJson value, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeRawValue(new Encoded(value.text()));
    }
  }

  /** Text that the JDK has encoded at once. Jackson would encode it character by character. */
  private static final class Encoded extends SerializedString {
    private static final long serialVersionUID = 1L;

    Encoded(String text) {
      super(text);
      _unquotedUTF8Ref = text.getBytes(StandardCharsets.UTF_8);
    }
  }

  static final class Deserializer extends StdDeserializer<RawJson> {
    private static final long serialVersionUID = 1L;

    Deserializer() {
      super(RawJson.class);
    }

    @Override
    public RawJson deserialize(JsonParser json, DeserializationContext context) throws IOException {
      return new RawJson(JsonCopier.ofPayload(json));
    }

    /** Returns the value of a field that is {@code null}. */
    @Override
    public RawJson getNullValue(DeserializationContext context) {
      return new RawJson("null");
    }

    /** Returns null for a field that is absent. */
    @Override
    public Object getAbsentValue(DeserializationContext context) {
      return null;
    }
  }
}
