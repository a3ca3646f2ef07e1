package io.restante.bench.schedule;

import io.restante.bench.BenchForm;
import io.restante.bench.Servers;
import io.restante.bench.Figures;
import io.restante.bench.Costs;
import io.restante.bench.Load;
import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Texts;
import io.restante.bench.JdbcSystem;
import io.restante.bench.RestSystem;
import io.restante.bench.queue.QueueClient;
import io.restante.bench.queue.RestQueues;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.ConcurrentHistogram;

/** Schedules that are spread evenly over queues. Both are named {@code <prefix>0}, {@code <prefix>1} and so on. */
record ScheduleSet(String prefix, int schedules, int queues) {
  String queue(int schedule) { return prefix + schedule % queues; }
}
