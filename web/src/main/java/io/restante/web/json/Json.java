package io.restante.web.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.restante.body.JsonText;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.UnicodeText;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * The JSON format of all requests and responses. A request is refused if it has
 *
 * <ul>
 *   <li>unknown or repeated fields
 *   <li>numbers in strings, or strings in numbers
 *   <li>malformed UTF-8, or text with lone surrogates
 *   <li>content after the end of the document
 *   <li>a payload or value with more than 16 levels
 *   <li>more than 100,000 tokens outside its payloads
 * </ul>
 *
 * <p>The error names the field and never repeats its value.
 */
public final class Json {
  /** The levels of a payload, and those of the request around it. */
  private static final int MAX_DEPTH = JsonText.MAX_DEPTH + 8;

  private static final int MAX_TEXT = 8 << 20;

  /** The characters in names of fields that errors do not repeat. */
  private static final String UNREADABLE = "[^ -~]";

  private static final ObjectMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .disable(JsonFactory.Feature.CHARSET_DETECTION)
                  // If names collide, the parser continues without its table of names.
                  // Otherwise valid payloads could fail the batch of a forward.
                  .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
                  .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
                  .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                  .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(MAX_DEPTH)
                          .maxStringLength(MAX_TEXT)
                          .build())
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .withCoercionConfig(
              LogicalType.Textual,
              text ->
                  text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
          .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .disable(MapperFeature.SORT_CREATOR_PROPERTIES_FIRST)
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .defaultPropertyInclusion(
              JsonInclude.Value.construct(
                  JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
          .addModule(new JavaTimeModule())
          .addModule(new MillisecondInstants())
          .addModule(new WellFormedText())
          .build();

  private static final ObjectWriter SORTED =
      MAPPER.writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

  private Json() {}

  /**
   * Reads a value of the given type.
   *
   * @throws ValidationFailedException if the document does not have this type
   * @throws RestanteException if the stream throws it, for example because the body is too large
   */
  public static Object read(InputStream stream, Type type) {
    try (JsonParser json = new BoundedParser(MAPPER.createParser(utf8Reader(stream)))) {
      Object value = MAPPER.readValue(json, MAPPER.constructType(type));
      if (value == null) {
        throw new ValidationFailedException("The request body", "must be an object");
      }
      return value;
    } catch (UnrecognizedPropertyException e) {
      throw new ValidationFailedException(path(e), "is not a known field");
    } catch (InvalidFormatException e) {
      throw new ValidationFailedException(path(e), rule(e));
    } catch (JsonMappingException e) {
      throw refusal(e);
    } catch (CharacterCodingException e) {
      throw notUtf8();
    } catch (JsonProcessingException e) {
      throw new ValidationFailedException("The request body", "is not well-formed JSON" + place(e));
    } catch (IOException e) {
      throw new ValidationFailedException("The request body", "could not be read completely");
    }
  }

  /** Writes the value to the stream, without building the whole text in memory. */
  public static void write(Object value, OutputStream stream) throws IOException {
    MAPPER.writeValue(stream, value);
  }

  public static byte[] write(Object value) {
    try {
      return MAPPER.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns a hash of the content of a request. White space, the order of fields, and fields that
   * are null make no difference.
   */
  public static byte[] fingerprint(Object request) {
    return sha256(SORTED, request);
  }

  /** Returns a hash as {@link #fingerprint} does, but the order of the entries of maps counts. */
  public static byte[] fingerprintAsSent(Object request) {
    return sha256(MAPPER.writer(), request);
  }

  private static byte[] sha256(ObjectWriter writer, Object request) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(writer.writeValueAsBytes(request));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK has SHA-256.", e);
    }
  }

  /**
   * Returns a reader that fails on malformed UTF-8. Jackson's own decoder accepts overlong forms
   * and surrogates.
   */
  private static Reader utf8Reader(InputStream stream) {
    return new InputStreamReader(stream, StandardCharsets.UTF_8.newDecoder());
  }

  private static RestanteException refusal(JsonMappingException e) {
    if (e.getCause() instanceof RestanteException refusal) {
      return refusal;
    }
    return e.getCause() instanceof CharacterCodingException
        ? notUtf8()
        : new ValidationFailedException(path(e), "has the wrong type or is malformed");
  }

  private static RestanteException notUtf8() {
    return new ValidationFailedException("The request body", "must be well-formed UTF-8");
  }

  private static String path(JsonMappingException e) {
    String path =
        e.getPath().stream()
            .map(
                step ->
                    step.getFieldName() == null
                        ? "[" + step.getIndex() + "]"
                        : "." + step.getFieldName())
            .collect(Collectors.joining());
    if (path.isEmpty()) {
      return "The request body";
    }
    String readable = (path.startsWith(".") ? path.substring(1) : path).replaceAll(UNREADABLE, "?");
    return readable.length() <= 100 ? readable : readable.substring(0, 100) + "…";
  }

  private static String rule(InvalidFormatException e) {
    if (e instanceof WellFormedText.LoneSurrogateException) {
      return UnicodeText.RULE;
    }
    return e.getTargetType().isEnum()
        ? "must be one of " + Arrays.toString(e.getTargetType().getEnumConstants())
        : "is malformed";
  }

  private static String place(JsonProcessingException e) {
    return e.getLocation() == null
        ? ""
        : " (line "
            + e.getLocation().getLineNr()
            + ", column "
            + e.getLocation().getColumnNr()
            + ")";
  }
}
