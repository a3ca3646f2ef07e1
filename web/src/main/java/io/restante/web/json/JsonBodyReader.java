package io.restante.web.json;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyReader;
import jakarta.ws.rs.ext.Provider;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.regex.Pattern;

/** The reader of JSON request bodies. */
@Provider
@Consumes(MediaType.APPLICATION_JSON)
public class JsonBodyReader implements MessageBodyReader<Record> {
  /** The labels of UTF-8, and those of ASCII, which is a part of it. */
  private static final Pattern COVERED =
      Pattern.compile(
          "(?i)'?(utf[-_]?8([-_]sig|mb[34])?|(x-)?unicode-?[12]-?[01]-?utf-?8|cp65001|(us-?)?ascii|ansi_x3\\.4-19(68|86)|iso646-us)'?");

  @Override
  public boolean isReadable(
      Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType) {
    return type.isRecord();
  }

  @Override
  public Record readFrom(
      Class<Record> type,
      Type genericType,
      Annotation[] annotations,
      MediaType mediaType,
      MultivaluedMap<String, String> headers,
      InputStream stream) {
    requireUtf8(mediaType);
    return (Record) Json.readBody(stream, genericType);
  }

  /** Reads the body for a route that selects its type by the headers of the request. */
  public static <T extends Record> T read(InputStream stream, MediaType mediaType, Class<T> type) {
    requireUtf8(mediaType);
    return type.cast(Json.readBody(stream, type));
  }

  private static void requireUtf8(MediaType mediaType) {
    String charset = mediaType.getParameters().get(MediaType.CHARSET_PARAMETER);
    if (charset != null && !COVERED.matcher(charset).matches()) {
      throw new RestanteException(
          ErrorCode.UNSUPPORTED_MEDIA_TYPE,
          "The charset of the request body is not supported. Send UTF-8, with Content-Type: application/json; charset=utf-8.");
    }
  }
}
