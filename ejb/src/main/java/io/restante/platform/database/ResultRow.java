package io.restante.platform.database;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/**
 * Reads the current row of a JDBC result set from left to right. Each method reads the next column.
 */
public final class ResultRow {
  private final ResultSet row;
  private int column;

  ResultRow(ResultSet row) {
    this.row = row;
  }

  public long number() throws SQLException {
    return row.getLong(++column);
  }

  public Long numberOrNull() throws SQLException {
    long number = number();
    return row.wasNull() ? null : number;
  }

  public int integer() throws SQLException {
    return row.getInt(++column);
  }

  public Integer integerOrNull() throws SQLException {
    int number = integer();
    return row.wasNull() ? null : number;
  }

  public double real() throws SQLException {
    return row.getDouble(++column);
  }

  public Double realOrNull() throws SQLException {
    double real = real();
    return row.wasNull() ? null : real;
  }

  /** Returns NaN for NULL. */
  public double realOrNaN() throws SQLException {
    double real = real();
    return row.wasNull() ? Double.NaN : real;
  }

  public boolean flag() throws SQLException {
    return row.getBoolean(++column);
  }

  public String text() throws SQLException {
    return row.getString(++column);
  }

  public byte[] bytes() throws SQLException {
    return row.getBytes(++column);
  }

  /** Reads a time, which the tables have in UTC, or null. */
  public Instant instant() throws SQLException {
    LocalDateTime utc = row.getObject(++column, LocalDateTime.class);
    return utc == null ? null : utc.toInstant(ZoneOffset.UTC);
  }
}
