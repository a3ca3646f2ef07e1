package io.restante.driver;

import java.sql.SQLException;
import java.util.Set;
import org.jboss.jca.adapters.jdbc.spi.ExceptionSorter;

/**
 * The errors after which the pool closes a connection. {@link PoolValidator} then has the others
 * replaced, because new ones may reach another server. All other errors leave the connection and
 * its transaction to the application.
 */
public final class FatalErrors implements ExceptionSorter {
  /** The server refuses or ends the connection. */
  private static final Set<Integer> ENDED =
      Set.of(
          1040, 1042, 1043, 1045, 1047, 1053, 1080, 1081, 1129, 1130, 1152, 1153, 1154, 1155, 1156,
          1157, 1158, 1159, 1160, 1161, 1184, 1927);

  /** The server lacks files, disk or memory. */
  private static final Set<Integer> EXHAUSTED = Set.of(1015, 1021, 1037, 1038, 1041);

  /** The server or the session takes no writes, as a former primary does. */
  private static final Set<Integer> READ_ONLY = Set.of(1290, 1665, 1792, 1836);

  @Override
  public boolean isExceptionFatal(SQLException failure) {
    String state = String.valueOf(failure.getSQLState());
    if (state.equals(CommitCheckingConnection.ROLLED_BACK)) {
      // The pool would report the outcome as unknown. It closes the connection of any failed
      // commit.
      return false;
    }
    int number = failure.getErrorCode();
    return state.startsWith("08")
        || ENDED.contains(number)
        || EXHAUSTED.contains(number)
        || READ_ONLY.contains(number);
  }
}
