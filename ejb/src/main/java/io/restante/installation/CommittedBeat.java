package io.restante.installation;

/**
 * The last beat that this node has committed. The beat is a heartbeat counter in the database that
 * only rises. So a lower beat in the database shows that commits were lost, as after a restore.
 *
 * @param startedRestored whether the node was started with {@code restante.start-restored}
 */
public record CommittedBeat(String installationId, long number, boolean startedRestored) {
  /** The beat of a node without a file. It belongs to no installation. */
  public static final CommittedBeat NONE = new CommittedBeat("", 0, false);

  /** Returns true if a row that was read after this beat shows that commits were lost. */
  boolean isLostIn(InstallationRow row) {
    return installationId.equals(row.id()) && row.beat() < number;
  }

  /** Returns true if the setting has already had its effect on this installation. */
  boolean hasUsedSettingOn(InstallationRow row) {
    return startedRestored && installationId.equals(row.id());
  }
}
