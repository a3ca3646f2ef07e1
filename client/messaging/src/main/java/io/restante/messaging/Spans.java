package io.restante.messaging;

import jakarta.enterprise.inject.Instance;
import java.util.Map;

/** The spans of messages. Without OpenTelemetry in the application, there are none. */
interface Spans {
  Spans NONE = new Spans() {};

  /** One span. Its methods may be called from any thread. */
  interface Span {
    Span NONE = new Span() {};

    /** Runs a task with this span as the current one. */
    default void around(Runnable task) {
      task.run();
    }

    /** Returns the headers of an item with those of this span. */
    default Map<String, String> addTo(Map<String, String> headers) {
      return headers;
    }

    /**
     * @param failure null after a success
     */
    default void end(Throwable failure) {}
  }

  /** Starts the span of a send, in the trace of the current thread. */
  default Span send(String resource) {
    return Span.NONE;
  }

  /** Starts the span of a received message, in the trace of its headers. */
  default Span process(String resource, Map<String, String> headers) {
    return Span.NONE;
  }

  /** Returns the spans of the application's {@code OpenTelemetry} bean. */
  static Spans of(Instance<Object> beans) {
    try {
      Class.forName("io.opentelemetry.api.OpenTelemetry", false, Spans.class.getClassLoader());
    } catch (ClassNotFoundException absent) {
      return NONE;
    }
    return TelemetrySpans.of(beans);
  }
}
