package io.restante.amqp.connection;

import io.restante.access.Caller;
import io.restante.amqp.AmqpConfig;
import io.restante.amqp.ConnectionMemory;
import io.restante.amqp.link.ConnectionLinks;
import io.restante.amqp.link.LinkEndCause;
import io.restante.amqp.link.LinkServices;
import io.restante.amqp.link.PeerConnection;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.SerialExecutor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.ConnectionError;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.engine.Event;
import org.apache.qpid.proton.engine.Link;
import org.apache.qpid.proton.engine.Session;
import org.jboss.logging.Logger;

/**
 * One connection, from its login to the close of its socket. The socket calls the public methods
 * without {@code @Override}. All other work runs on the {@link SerialExecutor}.
 */
public final class AmqpConnection implements PeerConnection {
  private static final Logger LOG = Logger.getLogger(AmqpConnection.class);
  private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MIN_IDLE_TIMEOUT = Duration.ofMillis(100);
  private static final Duration ACCESS_CHECK_INTERVAL = Duration.ofSeconds(10);

  /** How long the answer to a detach, an end or a close waits for the commands of its links. */
  private static final Duration LINK_CLOSE_TIMEOUT = Duration.ofSeconds(5);

  /** How long the client has to read the last frames. */
  private static final Duration SOCKET_CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private enum State {
    NEW,
    OPEN,
    /** The links finish their commands. Input is dropped. */
    ENDING,
    /** The last frames are on their way. */
    CLOSING,
    CLOSED
  }

  private final String id = UUID.randomUUID().toString();
  private final ConnectionServices nodeServices;
  private final AmqpTransport transport;
  private final String address;
  private final SerialExecutor executor;
  private final ConnectionMemory memory;
  private final FrameInput input;
  private final SaslLogin login;
  private final ConnectionLinks links;
  private final StallDetector stallDetector;
  private final TickTimer timer;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final Set<String> clientClaims = new HashSet<>();
  private final Instant openedAt;
  private final long begun;

  /** Null until the first task, because the threads of sockets must not do its work. */
  private ProtonEngine engine;

  private State state = State.NEW;
  private String countedFor;

  /** Whether input waits for the answer to a detach or an end. */
  private boolean holding;

  private boolean goingAway;
  private boolean shutDown;

  /** Whether the client has sent bytes. It gets none before. */
  private boolean active;

  private long lastInput;
  private long accessChecked;

  /** Whether bytes have passed since the last tick. The engine notices them only in a tick. */
  private boolean hadTraffic;

  private volatile boolean paused;
  private volatile boolean disconnected;

  /** Whether the serial executor must run when bytes are written. */
  private volatile boolean needsRoom;

  AmqpConnection(ConnectionServices nodeServices, AmqpTransport transport, String address) {
    this.nodeServices = nodeServices;
    this.transport = transport;
    this.address = address;
    this.executor = new SerialExecutor(nodeServices.threads(), this::step, this::onFailure);
    this.memory = new ConnectionMemory(nodeServices.memory());
    this.input = new FrameInput(memory);
    this.login = new SaslLogin(nodeServices.logins(), nodeServices.shared(), address);
    this.links = new ConnectionLinks(this);
    this.openedAt = nodeServices.shared().time().get().now();
    this.begun = now();
    this.stallDetector = new StallDetector(memory, nodeServices.shared(), begun);
    this.accessChecked = begun;
    this.timer = new TickTimer(nodeServices.timers(), () -> executor.execute(this::tick));
  }

  private final class Violations implements FrameRules.Listener {
    @Override
    public void onConnectionError(ErrorCondition error) {
      fail(error);
    }

    /** The session is freed when the client has answered with its own end frame. */
    @Override
    public void onSessionError(int channel, ErrorCondition error) {
      Session session = engine.session(channel);
      session.setCondition(error);
      endLinks(link -> link.getSession().equals(session), session::close, () -> {});
    }

    @Override
    public void onOutcomes(Binary transaction, long deliveries) {
      links.expectOutcomes(transaction, deliveries);
    }
  }

  /**
   * Takes bytes from the client. Returns false if the socket must pause until {@link
   * AmqpTransport#resume}.
   */
  public boolean received(ByteBuffer bytes) {
    input.add(bytes);
    boolean more = memory.mayRead();
    if (!more) {
      paused = true;
    }
    executor.wake();
    return more;
  }

  /** Notes that the socket has accepted bytes. */
  public void written(int bytes) {
    memory.add(ConnectionMemory.Use.OUTPUT, -bytes);
    stallDetector.progress(now());
    if (needsRoom || paused) {
      executor.wake();
    }
  }

  /** Notes that the socket has ended. The bytes that it has delivered still count. */
  public void disconnected() {
    disconnected = true;
    executor.wake();
  }

  @Override
  public LinkServices shared() {
    return nodeServices.shared();
  }

  @Override
  public ConnectionMemory memory() {
    return memory;
  }

  @Override
  public Caller caller() {
    try {
      return login.check();
    } catch (RestanteException refusal) {
      if (refusal.code() == ErrorCode.UNAUTHENTICATED) {
        executor.execute(() -> end(ErrorConditions.of(refusal), LinkEndCause.CLOSED));
      }
      throw refusal;
    }
  }

  @Override
  public Caller owner() {
    return login.owner();
  }

  @Override
  public String client() {
    return engine.client();
  }

  @Override
  public Executor executor() {
    return executor;
  }

  @Override
  public void later(Duration delay, Runnable task) {
    var unused =
        nodeServices
            .timers()
            .schedule(() -> executor.execute(task), delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void fail(ErrorCondition error) {
    end(error, LinkEndCause.BROKEN);
  }

  String id() {
    return id;
  }

  void start(Optional<String> tokenOfHeader) {
    executor.execute(
        () -> {
          engine = new ProtonEngine(shared().config(), nodeServices.container(), new Violations());
          login.offer(engine.sasl(), tokenOfHeader);
        });
  }

  /**
   * Closes the connection, and releases its messages. The stage completes when that is done.
   *
   * @param nodeStops whether the client should connect to another node
   */
  CompletableFuture<Void> force(String reason, boolean nodeStops) {
    executor.execute(
        () -> {
          goingAway = nodeStops;
          end(ErrorConditions.of(ConnectionError.CONNECTION_FORCED, reason), LinkEndCause.CLOSED);
        });
    return ended;
  }

  /** Closes the socket at once, because the threads have ended. */
  void abort() {
    transport.close();
  }

  /** Returns the state, or nothing if the connection is not open. */
  CompletableFuture<Optional<ConnectionReport>> report() {
    return CompletableFuture.supplyAsync(
        () ->
            state != State.OPEN
                ? Optional.empty()
                : Optional.of(
                    new ConnectionReport(
                        id,
                        countedFor,
                        address,
                        transport.transport(),
                        engine.container(),
                        engine.client(),
                        openedAt,
                        links.report())),
        executor);
  }

  /** Runs after each group of tasks. */
  private void step() {
    read();
    links.work();
    write();
    if (links.written()) {
      write();
    }
    stallDetector.afterStep(now());
    if (disconnected && !holding && input.isEmpty()) {
      end(null, LinkEndCause.BROKEN);
    }
    if (state == State.CLOSING) {
      shutDown();
    }
    if (paused && state != State.CLOSED && memory.mayRead()) {
      paused = false;
      transport.resume();
    }
    if (isReading() && needsTicks()) {
      timer.tickWithin(TICK_INTERVAL, now());
    }
  }

  /** Returns false if the connection is idle. It then ticks only for heartbeats and checks. */
  private boolean needsTicks() {
    return state == State.NEW
        || hadTraffic
        || paused
        || memory.held(ConnectionMemory.Use.OUTPUT) > 0
        || links.needsTicks();
  }

  private void read() {
    // The socket adds input at any time, so each look at it must be able to note the first bytes.
    while (hasInput() && isReading() && !holding && hasRoomForAnswers()) {
      try {
        engine.read(input, this::onEvent);
        links.afterFrame();
      } catch (RuntimeException malformed) {
        LOG.debugf("An AMQP client has sent a malformed frame: %s", malformed.getClass().getName());
        fail(
            ErrorConditions.of(
                AmqpError.DECODE_ERROR, "A frame is malformed, or not allowed here."));
      }
      if (login.isRefused() || engine.hasFailed()) {
        fail(null);
      } else if (state == State.NEW) {
        // The engine writes the frames of SASL only in the state in which it has read the request.
        write();
      }
    }
    if (!isReading() && hasInput()) {
      input.clear();
    }
  }

  private boolean hasInput() {
    if (input.isEmpty()) {
      return false;
    }
    active = true;
    hadTraffic = true;
    lastInput = now();
    return true;
  }

  private boolean isReading() {
    return state == State.NEW || state == State.OPEN;
  }

  private boolean hasRoomForAnswers() {
    return disconnected || memory.held(ConnectionMemory.Use.OUTPUT) < ConnectionMemory.LIMIT_BYTES;
  }

  private void onEvent(Event event) {
    if (!isReading()) {
      return;
    }
    switch (event.getType()) {
      case CONNECTION_REMOTE_OPEN -> open();
      case CONNECTION_REMOTE_CLOSE -> end(null, LinkEndCause.CLOSED);
      case SESSION_REMOTE_OPEN -> event.getSession().open();
      case SESSION_REMOTE_CLOSE -> endSession(event.getSession());
      case LINK_REMOTE_OPEN -> links.attach(event.getLink());
      case LINK_REMOTE_CLOSE -> endLink(event.getLink(), event.getLink()::close);
      case LINK_REMOTE_DETACH -> endLink(event.getLink(), event.getLink()::detach);
      case LINK_FLOW -> links.onFlow(event.getLink());
      case DELIVERY -> links.onDelivery(event.getDelivery());
      default -> {}
    }
  }

  private void open() {
    Duration silence = engine.silenceLimit();
    if (owner() == null) {
      fail(null);
    } else if (!silence.isZero() && silence.compareTo(MIN_IDLE_TIMEOUT) < 0) {
      fail(
          ErrorConditions.of(
              AmqpError.INVALID_FIELD, "The idle-time-out must be at least 100 ms."));
    } else if (nodeServices.admission().logIn(address, owner().principalId())) {
      countedFor = owner().principalId();
      claimClientId().ifPresentOrElse(taken -> end(taken, LinkEndCause.CLOSED), this::admit);
    } else {
      shared().metrics().refused(ErrorCode.RESOURCE_EXHAUSTED);
      end(
          ErrorConditions.of(
              new RestanteException(
                  ErrorCode.RESOURCE_EXHAUSTED,
                  "This principal has too many connections to this node. Close one.")),
          LinkEndCause.CLOSED);
    }
  }

  private Optional<ErrorCondition> claimClientId() {
    return shared().config().strictIds() && engine.clientId() != null
        ? nodeServices.clientIds().claim(engine.clientId(), id)
        : Optional.empty();
  }

  @Override
  public void claimClientIdIn(String domain) {
    if (!shared().config().strictIds()) {
      clientClaims.add(nodeServices.clientIds().claimIn(domain, engine.clientId(), id));
    }
  }

  private void admit() {
    state = State.OPEN;
    memory.loggedIn(countedFor);
    engine.open(nodeServices.version());
    heartbeat();
  }

  /** Qpid JMS ends a session without detaching its links. */
  private void endSession(Session session) {
    endLinks(link -> link.getSession().equals(session), session::close, session::free);
  }

  private void endLink(Link link, Runnable answer) {
    endLinks(link::equals, answer, link::free);
  }

  /** The answer waits for the commands, so that the client then finds its messages settled. */
  private void endLinks(Predicate<Link> which, Runnable answer, Runnable free) {
    holding = true;
    after(
        links.end(which, LinkEndCause.CLOSED),
        () -> {
          holding = false;
          answer.run();
          write();
          links.free(which);
          free.run();
        });
  }

  private void after(CompletableFuture<Void> commands, Runnable then) {
    if (!commands.isDone()) {
      // Unlike a task of later(), this one does not keep a closed connection in memory.
      Runnable giveUp = () -> commands.complete(null);
      var unused =
          nodeServices
              .timers()
              .schedule(giveUp, LINK_CLOSE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    }
    var unused = commands.thenRun(() -> executor.execute(then));
  }

  /**
   * Begins to close the connection, unless that has begun.
   *
   * @param error the error for the client, or null
   */
  private void end(ErrorCondition error, LinkEndCause cause) {
    if (!isReading()) {
      return;
    }
    if (cause == LinkEndCause.BROKEN && state == State.OPEN) {
      shared().metrics().broken();
    }
    state = State.ENDING;
    timer.stop();
    // The links need a step for their last commands, and the current one may be past them.
    executor.wake();
    after(
        links.end(link -> true, cause),
        () -> {
          later(SOCKET_CLOSE_TIMEOUT, this::close);
          try {
            if (owner() != null) {
              // Before the answer, so that the client can connect again at once.
              nodeServices.clientIds().release(engine.clientId(), id);
              clientClaims.forEach(name -> nodeServices.clientIds().release(name, id));
              engine.close(error);
            }
            write();
          } finally {
            state = State.CLOSING;
            ended.complete(null);
          }
        });
  }

  private void write() {
    if (engine == null || !active || state == State.CLOSING || state == State.CLOSED) {
      return;
    }
    for (ByteBuffer bytes = output(); bytes != null; bytes = output()) {
      if (disconnected) {
        // The engine reads the frames after a login only when its answer was taken.
        continue;
      }
      if (memory.held(ConnectionMemory.Use.OUTPUT) == 0) {
        stallDetector.progress(now());
      }
      memory.add(ConnectionMemory.Use.OUTPUT, bytes.remaining());
      needsRoom |= !memory.mayLease();
      hadTraffic = true;
      transport.write(bytes);
    }
    needsRoom |= !memory.mayWrite();
    if (needsRoom && memory.mayLease()) {
      needsRoom = false;
      executor.wake();
    }
  }

  /**
   * Returns the next bytes, or null. The rest of a large message follows when the socket has room.
   */
  private ByteBuffer output() {
    return disconnected || memory.mayWrite() ? engine.output() : null;
  }

  /**
   * A socket that is closed with unread input may lose its last frames, so the client closes first.
   */
  private void shutDown() {
    needsRoom = true;
    if (disconnected) {
      close();
    } else if (!shutDown && memory.held(ConnectionMemory.Use.OUTPUT) == 0) {
      shutDown = true;
      transport.shutDown(goingAway);
    }
  }

  private void close() {
    if (state != State.CLOSED) {
      state = State.CLOSED;
      transport.close();
      memory.close();
      nodeServices.admission().leave(address, countedFor);
      nodeServices.onClosed().accept(this);
    }
  }

  private void heartbeat() {
    if (state == State.OPEN) {
      Duration quarter = engine.silenceLimit().dividedBy(4);
      if (!quarter.isZero() && quarter.compareTo(TICK_INTERVAL) < 0) {
        engine.tick(now());
        later(quarter, this::heartbeat);
      }
    }
  }

  private void tick() {
    if (state == State.NEW && isOver(AmqpConfig.LOGIN_TIMEOUT, begun)) {
      fail(
          ErrorConditions.of(
              AmqpError.RESOURCE_LIMIT_EXCEEDED,
              "The client has not opened the connection within 10 s."));
    } else if (state == State.OPEN) {
      hadTraffic = false;
      Duration untilDeadline = engine.tick(now());
      if (engine.hasFailed() || stallDetector.isTooLong(now())) {
        fail(ErrorConditions.of(AmqpError.RESOURCE_LIMIT_EXCEEDED, "The client does not read."));
      } else {
        links.tick();
        checkAccess();
        Duration untilCheck = ACCESS_CHECK_INTERVAL.minusNanos(now() - accessChecked);
        timer.tickWithin(Collections.min(List.of(untilDeadline, untilCheck)), now());
      }
    }
  }

  private void checkAccess() {
    boolean isDue = isOver(ACCESS_CHECK_INTERVAL, accessChecked);
    if (isDue || lastInput - login.checked() > 0) {
      RequestDecision.from(this::caller);
    }
    if (isDue) {
      accessChecked = now();
      links.checkAccess();
    }
  }

  /** The engine may be in any state, so the client gets no more frames if it fails again. */
  private void onFailure(RuntimeException failure) {
    if (isReading()) {
      LOG.warn("An AMQP connection is closed because of an error.", failure);
    }
    fail(
        ErrorConditions.of(
            AmqpError.INTERNAL_ERROR,
            "The connection has failed. The server's log has the cause."));
  }
}
