package io.restante.web.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Times;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/**
 * The JSON format of times. They are written in UTC, always with milliseconds. They are read as
 * {@link Times#parse} does, never from numbers, and are truncated to milliseconds.
 */
final class MillisecondInstants extends SimpleModule {
  private static final long serialVersionUID = 1L;
  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.").withZone(ZoneOffset.UTC);

  /** The times of a page are in few seconds. Threads share the entries, which never change. */
  private static final Second[] RECENT = new Second[64];

  private record Second(long number, String text) {}

  MillisecondInstants() {
    addSerializer(new Serializer());
    addDeserializer(Instant.class, new Deserializer());
  }

  private static final class Serializer extends StdSerializer<Instant> {
    private static final long serialVersionUID = 1L;

    Serializer() {
      super(Instant.class);
    }

    @Override
    public void serialize(Instant instant, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      long second = instant.getEpochSecond();
      int slot = (int) (second & (RECENT.length - 1));
      Second recent = RECENT[slot];
      if (recent == null || recent.number() != second) {
        recent = new Second(second, FORMAT.format(instant));
        RECENT[slot] = recent;
      }
      String millis = Integer.toString(1_000 + instant.getNano() / 1_000_000);
      json.writeString(recent.text() + millis.substring(1) + "Z");
    }
  }

  private static final class Deserializer extends StdScalarDeserializer<Instant> {
    private static final long serialVersionUID = 1L;

    Deserializer() {
      super(Instant.class);
    }

    @Override
    public Instant deserialize(JsonParser json, DeserializationContext context) throws IOException {
      try {
        String text = json.hasToken(JsonToken.VALUE_STRING) ? json.getText() : "";
        return Times.parse("A time", text).truncatedTo(ChronoUnit.MILLIS);
      } catch (ValidationFailedException malformed) {
        throw new BrokenRule(json, malformed.rule());
      }
    }
  }
}
