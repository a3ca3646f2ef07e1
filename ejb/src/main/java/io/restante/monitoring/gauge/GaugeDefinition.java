package io.restante.monitoring.gauge;

/**
 * Defines a gauge for the resources of one kind: its name, its help text and the SQL of its value.
 *
 * @param name the end of the names of its metrics
 * @param sql returns NULL for a resource that does not have this number
 * @param adds whether the total of all resources is the sum. Otherwise it is the largest number
 */
public record GaugeDefinition(String name, String help, String sql, boolean adds) {
  public static GaugeDefinition sum(String name, String help, String sql) {
    return new GaugeDefinition(name, help, sql, true);
  }

  public static GaugeDefinition largest(String name, String help, String sql) {
    return new GaugeDefinition(name, help, sql, false);
  }

  /** Returns the share of the quota, from 0 to 1, for the SQL of a percentage. */
  public static GaugeDefinition quota(String help, String percent) {
    return largest("quota_ratio", help, "(" + percent + ") / 100");
  }

  /** Returns the SQL of the total of all rows. */
  public String totalSql() {
    return "COALESCE(%s(%s), 0)".formatted(adds ? "SUM" : "MAX", sql);
  }

  public double combine(double total, double value) {
    return adds ? total + value : Math.max(total, value);
  }
}
