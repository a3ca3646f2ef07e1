package io.restante.installation;

/**
 * A beat that this node has committed.
 *
 * @param startedRestored whether the node was started with {@code restante.start-restored}
 */
public record Beat(String installationId, long number, boolean startedRestored) {
  /** The beat of a node without a file. It belongs to no installation. */
  public static final Beat NONE = new Beat("", 0, false);

  /** Returns true if a row that was read after this beat shows that commits were lost. */
  boolean isLostIn(Installation row) {
    return installationId.equals(row.id()) && row.beat() < number;
  }

  /** Returns true if the setting has already had its effect on this installation. */
  boolean hasUsedSettingOn(Installation row) {
    return startedRestored && installationId.equals(row.id());
  }
}
