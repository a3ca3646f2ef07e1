package io.restante.amqp.connection;

import io.restante.amqp.peer.Frames;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.End;
import org.apache.qpid.proton.amqp.transport.FrameBody;

/** The frames with which a client ends the link with the handle 0. */
public enum Farewell {
  DETACH,
  END,
  CLOSE;

  public FrameBody frame() {
    return switch (this) {
      case DETACH -> Frames.detach(0);
      case END -> new End();
      case CLOSE -> new Close();
    };
  }
}
