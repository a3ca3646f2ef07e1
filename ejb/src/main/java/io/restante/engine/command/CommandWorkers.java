package io.restante.engine.command;

import io.restante.engine.idempotency.IdempotencyConfig;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.PipelineFactory;
import io.restante.engine.pipeline.WritePipeline;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.time.ShutdownTimeout;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Runs the commands of {@link CommandBus}. Each kind of resource has its own workers, and so have
 * large commands.
 */
@Singleton
@Startup
@DependsOn("PoolsStart")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class CommandWorkers {
  private static final Logger LOG = Logger.getLogger("io.restante.command.CommandWorkers");

  private final Map<ResourceKind, WritePipeline<Command<?>, WriteAnswer<?>>> pipelines =
      new EnumMap<>(ResourceKind.class);

  private WritePipeline<Command<?>, WriteAnswer<?>> ofLarge;

  @Inject @Any private Instance<ParticipantFactory> kinds;
  @Inject private PipelineFactory factory;
  @Inject private CommandTransaction transaction;
  @Inject private CommandBus bus;

  /** Loads settings and keys, so that a mistake in them stops the deployment. */
  @Inject
  void require(IdempotencyConfig idempotency, KeyRing keys) {
    keys.requirePresent();
    LOG.infof("Answers are kept for retries for %s.", idempotency.retention());
  }

  @PostConstruct
  void start() {
    for (ParticipantFactory kind : kinds) {
      if (kind.needsWorkers()) {
        pipelines.put(
            kind.kind(),
            factory.start(
                kind.kind().label(), Command::resources, Command::size, transaction::run));
      }
    }
    ofLarge = factory.startForLarge(Command::resources, Command::size, transaction::run);
    bus.open(pipelines, ofLarge, factory::together);
  }

  @PreDestroy
  void stop() {
    WritePipeline.close(
        Stream.concat(pipelines.values().stream(), Stream.of(ofLarge)).toList(),
        ShutdownTimeout.COMMANDS.fromNow());
  }
}
