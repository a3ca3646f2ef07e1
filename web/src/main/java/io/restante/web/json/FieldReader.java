package io.restante.web.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonMappingException;
import io.restante.error.ValidationFailedException;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * Reads the fields of one object. It remembers the first field that is not valid, and continues
 * with the next one. So a bad item of a batch fails alone, and its other fields still say which
 * later items must not overtake it. Malformed JSON fails the whole request.
 */
public final class FieldReader {
  private final BoundedParser json;
  private ValidationFailedException refusal;

  public FieldReader(JsonParser json) {
    this.json = (BoundedParser) json;
  }

  /** Reads the value of a field. The parser is at its first token. */
  public interface Field {
    void read(String name) throws IOException;
  }

  /**
   * Reads the object at which the parser is.
   *
   * @param subject names the object if it is none, such as {@code An item}
   * @return the refusal of the first field that is not valid, or null
   */
  public ValidationFailedException read(String subject, Field field) throws IOException {
    if (!json.hasToken(JsonToken.START_OBJECT)) {
      json.readPayload(JsonParser::skipChildren);
      return new ValidationFailedException(subject, "must be an object");
    }
    int depth = json.depth();
    while (true) {
      String name = null;
      try {
        if (json.nextToken() == JsonToken.END_OBJECT) {
          return refusal;
        }
        name = json.currentName();
        json.nextToken();
        field.read(name);
      } catch (JsonMappingException failure) {
        if (!JsonErrors.isOfOneField(failure)) {
          throw failure;
        }
        if (name != null) {
          failure.prependPath(null, name);
        }
        refuse(() -> JsonErrors.ofField(failure));
        json.skipTo(depth);
      }
    }
  }

  /** Skips the value of a field. */
  void skip() throws IOException {
    json.readPayload(JsonParser::skipChildren);
  }

  /** Refuses the object, unless an earlier field has. */
  void refuse(Supplier<ValidationFailedException> reason) {
    refusal = refusal == null ? reason.get() : refusal;
  }
}
