package io.restante.bench.wide;

import java.util.Locale;
import java.util.function.Consumer;

/**
 * An operation through one interface.
 *
 * @param size the size of the large input. The small input has a tenth of it
 * @param plain the operation with which it is compared
 * @param release the first release that has the operation, or 0 if release 7 has it
 * @param steps stores the input, and passes the operation to {@link CaseTrial#time}
 */
record WideCase(String name, int size, Plain plain, int release, Consumer<CaseTrial> steps) {
  /** The plain operations. Each is also a case. */
  enum Plain {
    /** A message in a batch of 100. */
    SEND,
    /** A message in a receive of 100, and its acknowledgement. */
    RECEIVE,
    /** A request that sends one message. */
    WRITE,
    /** A request that shows one queue. */
    READ;

    String caseName() {
      return "plain." + name().toLowerCase(Locale.ROOT);
    }
  }

  WideCase since(int first) {
    return new WideCase(name, size, plain, first, steps);
  }

  boolean isPlain() {
    return name.equals(plain.caseName());
  }
}
