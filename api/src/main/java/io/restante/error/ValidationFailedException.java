package io.restante.error;

/** The error for a field that is malformed or out of bounds. Nothing was changed. */
public final class ValidationFailedException extends RestanteException {
  private static final long serialVersionUID = 1L;

  private final String field;
  private final String rule;

  /**
   * Creates an error. Its message is the field, followed by the rule.
   *
   * @param field the name of the field, such as {@code items[3].messageId}
   * @param rule what the field must be, such as {@code must be 1 to 100}
   */
  public ValidationFailedException(String field, String rule) {
    super(ErrorCode.VALIDATION_FAILED, field + " " + rule);
    this.field = field;
    this.rule = rule;
  }

  /** Returns the same error for a field that is inside of a part, such as {@code items[3]}. */
  public ValidationFailedException in(String part) {
    return new ValidationFailedException(part + "." + field, rule);
  }

  /** Returns what the field must be, such as {@code must be 1 to 100}. */
  public String rule() {
    return rule;
  }

  /** Returns the name of the field, such as {@code items[3].messageId}. */
  public String field() {
    return field;
  }
}
