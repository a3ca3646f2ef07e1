package io.restante.scheduling.schedule.plan;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Times;
import io.restante.schedule.SchedulePlan;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRulesProvider;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The occurrences of a plan: whole seconds between its {@code from} and {@code until}, both
 * included. A timetable is immutable. No method visits each occurrence, so callers may hold locks.
 */
public final class Timetable {
  private static final Pattern EXPRESSION = Pattern.compile("[\\t\\r\\n -~]{1,256}");

  /** The names in capitals that are no abbreviations: each is a place, or has no summer time. */
  private static final Set<String> CAPITAL_ZONES =
      Set.of("GMT", "GMT0", "UCT", "GB", "NZ", "NZ-CHAT", "PRC", "ROK", "W-SU");

  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");
  private static final Set<String> ZONES =
      ZoneId.getAvailableZoneIds().stream()
          .filter(Timetable::isZoneName)
          .collect(Collectors.toUnmodifiableSet());
  private static final LoadingCache<String, CronSequence> CRONS =
      Caffeine.newBuilder().maximumSize(10_000).executor(Runnable::run).build(CronSyntax::parse);

  private final TimeSequence series;
  private final long from;
  private final long until;

  private Timetable(TimeSequence series, long from, long until) {
    this.series = series;
    this.from = from;
    this.until = until;
  }

  /**
   * Returns the timetable of a plan. Only {@code until} may be null in the plan.
   *
   * @throws ValidationFailedException if the expression or the time zone is not valid
   */
  public static Timetable of(SchedulePlan plan) {
    String expression = plan.expression();
    if (!EXPRESSION.matcher(expression).matches()) {
      throw new ValidationFailedException(
          plan.type().name().toLowerCase(Locale.ROOT),
          "must be 1 to 256 printable ASCII characters");
    }
    if (!ZONES.contains(plan.timeZone())) {
      throw new ValidationFailedException(
          "timeZone",
          "must be UTC or a name of the IANA database, such as Europe/Berlin. Case matters. Offsets and abbreviations, such as CET, are refused");
    }
    ZoneId zone = ZoneId.of(plan.timeZone());
    long from = plan.from().getEpochSecond();
    long until = (plan.until() == null ? LAST : plan.until()).getEpochSecond();
    return switch (plan.type()) {
      case CRON -> new Timetable(inZone(CRONS.get(expression), zone), from, until);
      case EVERY -> new Timetable(PeriodSyntax.parse(expression, plan.from(), zone), from, until);
      case AT -> {
        long at = parseInstant(expression).getEpochSecond();
        TimeSequence everySecond = PeriodSyntax.elapsed(plan.from(), Duration.ofSeconds(1));
        yield new Timetable(everySecond, Math.max(from, at), Math.min(until, at));
      }
    };
  }

  /**
   * Returns the version of the JDK's time zone data, such as {@code 2025b}. Newer versions sort
   * later.
   */
  public static String zoneData() {
    return ZoneRulesProvider.getVersions("UTC").lastKey();
  }

  /** Returns the first occurrence that is later than this time. */
  public Optional<Instant> after(Instant time) {
    return ifInBounds(series.ceiling(Math.max(from, time.getEpochSecond() + 1)));
  }

  /** Returns the last occurrence that is earlier than this time. */
  public Optional<Instant> before(Instant time) {
    long latest = Math.min(until, roundUp(time) - 1);
    return latest < from ? Optional.empty() : ifInBounds(series.floor(latest));
  }

  /** Counts the occurrences between two times, both included. */
  public long count(Instant first, Instant last) {
    long earliest = Math.max(from, roundUp(first));
    long latest = Math.min(until, last.getEpochSecond());
    return latest < earliest ? 0 : series.count(earliest, latest);
  }

  /**
   * Returns true if a clock change has moved the occurrence to a local time that is not in the
   * plan.
   */
  public boolean isMoved(Instant occurrence) {
    return series.isMoved(occurrence.getEpochSecond());
  }

  private Optional<Instant> ifInBounds(long time) {
    return from <= time && time <= until
        ? Optional.of(Instant.ofEpochSecond(time))
        : Optional.empty();
  }

  private static long roundUp(Instant time) {
    return time.minusNanos(1).getEpochSecond() + 1;
  }

  private static TimeSequence inZone(CronSequence cron, ZoneId zone) {
    return cron.hasAllHours()
        ? new EveryMatchingInstant(cron, zone.getRules())
        : new OncePerLocalTime(cron, zone.getRules());
  }

  private static Instant parseInstant(String text) {
    Instant at = Times.parse("at", text);
    if (!at.equals(at.truncatedTo(ChronoUnit.SECONDS))) {
      throw new ValidationFailedException("at", "must be in whole seconds");
    }
    return at;
  }

  // The JDK also knows abbreviations, such as CET, and SystemV zones that IANA has removed.
  private static boolean isZoneName(String id) {
    boolean isAbbreviation = id.equals(id.toUpperCase(Locale.ROOT));
    return id.equals("UTC")
        || CAPITAL_ZONES.contains(id)
        || !(isAbbreviation || id.startsWith("SystemV/"));
  }

  /**
   * Returns the occurrences after a time, in their order. They are calculated when they are read.
   */
  public Stream<Instant> allAfter(Instant time) {
    return Stream.iterate(after(time), Optional::isPresent, last -> after(last.orElseThrow()))
        .map(Optional::orElseThrow);
  }
}
