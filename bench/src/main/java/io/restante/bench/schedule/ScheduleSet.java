package io.restante.bench.schedule;

/**
 * Schedules that are spread evenly over queues. Both are named {@code <prefix>0}, {@code <prefix>1}
 * and so on.
 */
record ScheduleSet(String prefix, int schedules, int queues) {
  String queue(int schedule) {
    return prefix + schedule % queues;
  }
}
