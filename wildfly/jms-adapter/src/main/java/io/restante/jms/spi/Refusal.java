package io.restante.jms.spi;

/** An error of Restante. Its message has no part of a message, so it may be logged. */
public final class Refusal extends RuntimeException {

  public static final String UNAVAILABLE = "UNAVAILABLE";

  /** The code if the thread's transaction can only roll back. */
  public static final String ROLLED_BACK = "ROLLED_BACK";

  /** The code of a selector that is malformed or beyond its limits. */
  public static final String INVALID_SELECTOR = "INVALID_SELECTOR";

  private static final long serialVersionUID = 1L;

  private final String code;
  private final boolean mayPass;

  /**
   * @param code an error code of REST, {@link #ROLLED_BACK} or {@link #INVALID_SELECTOR}
   * @param mayPass whether the same call may succeed without an act of a person
   */
  public Refusal(String code, String message, boolean mayPass) {
    super(message);
    this.code = code;
    this.mayPass = mayPass;
  }

  public String code() {
    return code;
  }

  public boolean mayPass() {
    return mayPass;
  }
}
