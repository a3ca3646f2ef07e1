package io.restante.web.stream;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import java.lang.reflect.Type;

/**
 * A heartbeat, which may have an id. A client remembers the id, but dispatches no event, because
 * there is no data. RESTEasy writes an id only if the event has a type, which its builder sets only
 * with data.
 */
public record Heartbeat(String id) implements OutboundSseEvent {
  public static final Heartbeat WITHOUT_ID = new Heartbeat(null);

  @Override
  public String getId() {
    return id;
  }

  @Override
  public String getComment() {
    return "";
  }

  @Override
  public Class<?> getType() {
    return String.class;
  }

  @Override
  public Type getGenericType() {
    return String.class;
  }

  @Override
  public MediaType getMediaType() {
    return MediaType.TEXT_PLAIN_TYPE;
  }

  @Override
  public Object getData() {
    return null;
  }

  @Override
  public String getName() {
    return null;
  }

  @Override
  public long getReconnectDelay() {
    return RECONNECT_NOT_SET;
  }

  @Override
  public boolean isReconnectDelaySet() {
    return false;
  }
}
