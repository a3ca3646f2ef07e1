package io.restante.scheduling.schedule;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.access.service.CallerInterceptor;
import io.restante.error.NotFoundException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Times;
import io.restante.installation.RefusedWhileRestored;
import io.restante.platform.database.StartupGateInterceptor;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.pool.CallersConnectionInterceptor;
import io.restante.platform.flush.FlushInterceptor;
import io.restante.platform.precondition.Precondition;
import io.restante.schedule.Occurrence;
import io.restante.schedule.ScheduleAddress;
import io.restante.schedule.ScheduleChange;
import io.restante.schedule.ScheduleDetails;
import io.restante.schedule.Schedules;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptors;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Implements {@link Schedules} for applications on the server. */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
@Interceptors({
  StartupGateInterceptor.class,
  CallerInterceptor.class,
  RefusedWhileRestored.class,
  FlushInterceptor.class,
  CallersConnectionInterceptor.class
})
public class SchedulesBean implements Schedules {
  private static final int MAX_OCCURRENCES = 100;

  @Inject private ScheduleAdministration administration;
  @Inject private UnplannedSends sends;
  @Inject private ScheduleStore store;
  @Inject private AccessControl access;
  @Inject private TransactionRetry retry;
  @Inject private Clock clock;

  @Override
  public ScheduleDetails put(Caller caller, ScheduleAddress schedule, ScheduleChange change) {
    return retry
        .call(() -> administration.put(caller, schedule, change, false, Precondition.NONE))
        .state()
        .details();
  }

  @Override
  public ScheduleDetails pause(Caller caller, ScheduleAddress schedule, String note) {
    return retry.call(() -> administration.pause(caller, schedule, note)).details();
  }

  @Override
  public ScheduleDetails resume(Caller caller, ScheduleAddress schedule) {
    return retry.call(() -> administration.resume(caller, schedule)).details();
  }

  @Override
  public Occurrence run(Caller caller, ScheduleAddress schedule) {
    return retry.call(() -> sends.run(caller, schedule, Precondition.NONE));
  }

  @Override
  public void delete(Caller caller, ScheduleAddress schedule) {
    retry.run(() -> administration.delete(caller, schedule, Precondition.NONE));
  }

  @Override
  @FlushInterceptor.Reads
  public Optional<ScheduleDetails> find(Caller caller, ScheduleAddress schedule) {
    return read(caller, schedule).map(found -> found.details(clock.instant()));
  }

  @Override
  @FlushInterceptor.Reads
  public List<Occurrence> next(Caller caller, ScheduleAddress schedule, Instant after, int count) {
    if (count < 1 || count > MAX_OCCURRENCES) {
      throw new ValidationFailedException("count", "must be 1 to " + MAX_OCCURRENCES);
    }
    return read(caller, schedule)
        .orElseThrow(NotFoundException::new)
        .next(after == null ? clock.instant() : Times.require("after", after), count);
  }

  private Optional<Schedule> read(Caller caller, ScheduleAddress schedule) {
    access.require(caller, Capability.SCHEDULE_MANAGE, schedule);
    return retry.call(() -> store.find(schedule));
  }
}
