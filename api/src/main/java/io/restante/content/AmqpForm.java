package io.restante.content;

import java.util.Arrays;

/**
 * A message as an AMQP client has encoded it. It has what payload and headers cannot show, such as
 * the types of properties. Only Restante's AMQP endpoint creates one. Applications can ignore it.
 */
public final class AmqpForm {
  private final byte[] bytes;

  /** Takes the sections of a message. The caller must not change the array afterwards. */
  public AmqpForm(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Returns a copy of the sections. */
  public byte[] bytes() {
    return bytes.clone();
  }

  /** Returns the number of bytes. */
  public int size() {
    return bytes.length;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AmqpForm form && Arrays.equals(bytes, form.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return "AmqpForm[" + bytes.length + " bytes]";
  }
}
