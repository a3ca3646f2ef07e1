package io.restante.web.connection;

import io.undertow.connector.PooledByteBuffer;
import io.undertow.server.Connectors;
import io.undertow.server.ExchangeCompletionListener.NextListener;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.AttachmentKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.xnio.Buffers;
import org.xnio.IoUtils;
import org.xnio.XnioExecutor;
import org.xnio.channels.StreamSourceChannel;
import org.xnio.conduits.AbstractStreamSinkConduit;
import org.xnio.conduits.StreamSinkConduit;
import org.xnio.conduits.WriteReadyHandler;

/**
 * A response that accepts all bytes at once, so that no thread waits for the client to read them.
 * Bytes that the connection does not accept immediately are stored, and sent by the thread of the
 * connection.
 *
 * <p>For the caller, which writes the response, it is finished as soon as it is stored. The next
 * request of the connection, and the graceful shutdown, wait until it is sent: see {@link
 * #complete}.
 */
final class DepartingResponse extends AbstractStreamSinkConduit<StreamSinkConduit>
    implements WriteReadyHandler, ClientMemory.Transfer {

  private static final AttachmentKey<DepartingResponse> KEY =
      AttachmentKey.create(DepartingResponse.class);

  private final HttpServerExchange exchange;
  private final ClientMemory.Account memory;

  /** Bytes that are not sent yet. */
  private final Deque<PooledByteBuffer> stored = new ArrayDeque<>();

  /** True while bytes are stored, or were written but not flushed. */
  private boolean waiting;

  /** Completes when {@link #waiting} ends. */
  private volatile CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);

  /** True after the caller has written the last byte. */
  private boolean ended;

  private boolean endPassedOn;
  private boolean closed;
  private XnioExecutor.Key deadline;
  private NextListener completion;

  /** The handler to call when the caller can write. */
  private WriteReadyHandler caller;

  private boolean callerResumed;

  private DepartingResponse(
      StreamSinkConduit next, HttpServerExchange exchange, ClientMemory memory) {
    super(next);
    this.exchange = exchange;
    this.memory = memory.responses();
    this.caller =
        new WriteReadyHandler.ChannelListenerHandler<>(Connectors.getConduitSinkChannel(exchange));
    next.setWriteReadyHandler(this);
  }

  /** Makes the exchange store its response. Must be called before other wrappers are added. */
  static void prepare(HttpServerExchange exchange, ClientMemory memory) {
    exchange.addResponseWrapper(
        (factory, same) -> {
          DepartingResponse response = new DepartingResponse(factory.create(), same, memory);
          same.putAttachment(KEY, response);
          return response;
        });
    // Listeners are called in the reverse order, so only the connection and the server wait.
    exchange.addExchangeCompleteListener(DepartingResponse::complete);
  }

  /** Completes when the response has no stored bytes: they were sent, or it was closed. */
  static CompletionStage<Void> sent(HttpServerExchange exchange) {
    DepartingResponse response = exchange.getAttachment(KEY);
    return response == null ? CompletableFuture.completedStage(null) : response.sent;
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    return (int) write(new ByteBuffer[] {source}, 0, 1);
  }

  @Override
  public synchronized long write(ByteBuffer[] sources, int offset, int count) throws IOException {
    requireOpen();
    long length = Buffers.remaining(sources, offset, count);
    if (stored.isEmpty()) {
      use(() -> next.write(sources, offset, count));
    }
    long left = Buffers.remaining(sources, offset, count);
    if (left > 0) {
      store(sources, offset, count, (int) left);
    }
    return length;
  }

  @Override
  public synchronized int writeFinal(ByteBuffer source) throws IOException {
    int length = write(source);
    terminateWrites();
    return length;
  }

  @Override
  public synchronized long writeFinal(ByteBuffer[] sources, int offset, int count)
      throws IOException {
    long length = write(sources, offset, count);
    terminateWrites();
    return length;
  }

  @Override
  public long transferFrom(FileChannel source, long position, long count) throws IOException {
    ByteBuffer through =
        ByteBuffer.allocate((int) Math.min(count, exchange.getConnection().getBufferSize()));
    int read = source.read(through, position);
    through.flip();
    return read < 0 ? 0 : write(through);
  }

  @Override
  public long transferFrom(StreamSourceChannel source, long count, ByteBuffer through)
      throws IOException {
    through.clear();
    through.limit((int) Math.min(count, through.capacity()));
    long read = source.read(through);
    through.flip();
    return read <= 0 ? read : write(through);
  }

  @Override
  public synchronized void terminateWrites() throws IOException {
    ended = true;
    if (stored.isEmpty()) {
      passOnTheEnd();
    }
  }

  /** Always returns true. Bytes that are not sent yet are sent without the caller. */
  @Override
  public synchronized boolean flush() throws IOException {
    requireOpen();
    if (!waiting && !use(next::flush)) {
      startWaiting();
    }
    if (waiting && ended) {
      Connectors.terminateResponse(exchange);
    }
    return true;
  }

  /**
   * Called when the exchange is complete for the caller. Completes it for the connection when the
   * response is sent.
   */
  private static void complete(HttpServerExchange exchange, NextListener listener) {
    DepartingResponse response = exchange.getAttachment(KEY);
    if (response == null || response.isSentOrCallLater(listener)) {
      listener.proceed();
    }
  }

  /** Returns true if the response is sent. Otherwise calls the listener when it is. */
  private synchronized boolean isSentOrCallLater(NextListener listener) {
    if (waiting) {
      completion = listener;
      return false;
    }
    next.setWriteReadyHandler(caller);
    return true;
  }

  @Override
  public void writeReady() {
    Runnable then;
    try {
      then = send();
    } catch (IOException clientIsGone) {
      then = this::close;
    }
    then.run();
  }

  /**
   * Sends as much as the connection accepts. Returns the action to run after the lock is released.
   */
  private synchronized Runnable send() throws IOException {
    if (waiting) {
      if (!sendStored()) {
        return () -> {};
      }
      stopWaiting();
    }
    if (!callerResumed) {
      next.suspendWrites();
    }
    if (completion != null) {
      // The connection serves its next request without this object.
      next.setWriteReadyHandler(caller);
      NextListener completed = completion;
      completion = null;
      return completed::proceed;
    }
    return callerResumed ? caller::writeReady : () -> {};
  }

  /** Sends stored bytes. Returns true if none are left. */
  private boolean sendStored() throws IOException {
    while (!stored.isEmpty()) {
      ByteBuffer oldest = stored.peek().getBuffer();
      if (use(() -> next.write(oldest)) > 0) {
        memory.add(this);
      }
      if (oldest.hasRemaining()) {
        return false;
      }
      stored.remove().close();
    }
    if (ended) {
      passOnTheEnd();
    }
    return use(next::flush);
  }

  private void passOnTheEnd() throws IOException {
    if (!endPassedOn) {
      endPassedOn = true;
      use(
          () -> {
            next.terminateWrites();
            return true;
          });
    }
  }

  /** A call that may write to the connection. */
  private interface Output<T> {
    T call() throws IOException;
  }

  private <T> T use(Output<T> output) throws IOException {
    if (!waiting && !callerResumed && !exchange.isResponseComplete()) {
      // Stops the timer of the listener's write-timeout. It runs from the previous write, so it
      // would take the pause before a heartbeat or the end of a long poll for a blocked client.
      next.suspendWrites();
    }
    try {
      return output.call();
    } catch (IllegalStateException poolIsClosed) {
      // A stopping server closes its pool of buffers, while thousands of streams may be ending.
      close();
      throw new IOException(poolIsClosed);
    }
  }

  /**
   * Stores the rest in a single buffer, because Undertow needs the rest of a chunk in one buffer.
   */
  private void store(ByteBuffer[] sources, int offset, int count, int length) throws IOException {
    if (memory.isExhausted()) {
      close();
      throw new ClosedChannelException();
    }
    PooledByteBuffer buffer = memory.allocate(length);
    Buffers.copy(buffer.getBuffer(), sources, offset, count);
    buffer.getBuffer().flip();
    stored.add(buffer);
    startWaiting();
  }

  private void startWaiting() {
    if (!waiting) {
      waiting = true;
      sent = new CompletableFuture<>();
      memory.add(this);
      deadline =
          getWriteThread()
              .executeAfter(
                  this::closeIfWaiting,
                  ArrivingRequests.DEADLINE.toMillis(),
                  TimeUnit.MILLISECONDS);
      next.resumeWrites();
    }
  }

  private void stopWaiting() {
    waiting = false;
    memory.remove(this);
    deadline.remove();
    sent.complete(null);
  }

  private void requireOpen() throws ClosedChannelException {
    if (closed) {
      throw new ClosedChannelException();
    }
  }

  @Override
  public void abort() {
    getWriteThread().execute(this::closeIfWaiting);
  }

  private void closeIfWaiting() {
    boolean still;
    synchronized (this) {
      still = waiting;
    }
    if (still) {
      close();
    }
  }

  private void close() {
    NextListener completed;
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      if (waiting) {
        stopWaiting();
      }
      stored.forEach(PooledByteBuffer::close);
      stored.clear();
      completed = completion;
      completion = null;
    }
    IoUtils.safeClose(exchange.getConnection());
    if (completed != null) {
      completed.proceed();
    }
  }

  @Override
  public void truncateWrites() throws IOException {
    close();
    next.truncateWrites();
  }

  @Override
  public synchronized void setWriteReadyHandler(WriteReadyHandler handler) {
    caller = handler;
  }

  @Override
  public synchronized void resumeWrites() {
    callerResumed = true;
    next.resumeWrites();
  }

  @Override
  public synchronized void wakeupWrites() {
    callerResumed = true;
    next.wakeupWrites();
  }

  @Override
  public synchronized void suspendWrites() {
    callerResumed = false;
    if (!waiting) {
      next.suspendWrites();
    }
  }

  @Override
  public synchronized boolean isWriteResumed() {
    return callerResumed;
  }

  /** Returns at once, because {@link #write} accepts everything. */
  @Override
  public void awaitWritable() {}

  @Override
  public void awaitWritable(long time, TimeUnit unit) {}

  @Override
  public void forceTermination() {
    close();
    caller.forceTermination();
  }

  @Override
  public void terminated() {
    close();
    caller.terminated();
  }
}
