package io.restante.spring;

/**
 * The names of the headers that the starter adds for a listener, beside those of the sender. Use
 * them with Spring's {@code @Header}.
 */
public final class RestanteHeaders {
  /** The id of the message, the event or the envelope. */
  public static final String ID = "restante_id";

  /** The number of the attempt, from 1 on. An envelope has none. */
  public static final String ATTEMPT = "restante_attempt";

  /** The ordering key of a message, or the key of an event, if there is one. */
  public static final String KEY = "restante_key";

  /** The type, if there is one: see {@link RestanteHandler}. */
  public static final String TYPE = "restante_type";

  /** The media type of text or bytes. JSON has none. */
  public static final String CONTENT_TYPE = "restante_contentType";

  /** The id of the principal whose envelope the forward of a mailbox has sent, if there is one. */
  public static final String VERIFIED_SENDER = "restante_verifiedSender";

  /** The name of that principal's device, if the forward has {@code deviceNames}. */
  public static final String VERIFIED_DEVICE = "restante_verifiedDevice";

  private RestanteHeaders() {}
}
