package io.restante.delivery.push;

/** What the body of a call contains. */
public enum PushBody {
  /** The JSON of a delivery, as in the answer to a receive. */
  DELIVERY,
  /** Only the payload, with its content type. */
  PAYLOAD
}
