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
import java.nio.charset.StandardCharsets;

/** The reader of JSON request bodies. */
@Provider
@Consumes(MediaType.APPLICATION_JSON)
public class JsonBodyReader implements MessageBodyReader<Record> {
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
    return (Record) Json.read(stream, genericType);
  }

  /** Reads the body for a route that selects its type by the headers of the request. */
  public static <T extends Record> T read(InputStream stream, MediaType mediaType, Class<T> type) {
    requireUtf8(mediaType);
    return type.cast(Json.read(stream, type));
  }

  private static void requireUtf8(MediaType mediaType) {
    String charset = mediaType.getParameters().get(MediaType.CHARSET_PARAMETER);
    if (charset != null && !charset.equalsIgnoreCase(StandardCharsets.UTF_8.name())) {
      throw new RestanteException(
          ErrorCode.UNSUPPORTED_MEDIA_TYPE,
          "The charset of the request body is not supported. Send UTF-8.");
    }
  }
}
