package io.restante.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * An address and a port on which a node listens.
 *
 * @param variable the variable that sets the port
 */
record Listener(String address, int port, String variable) {

  /** Binds the port, so that the caller can also find a conflict between two listeners. */
  ServerSocket bind() {
    try {
      return new ServerSocket(port, 1, InetAddress.getByName(address));
    } catch (IOException e) {
      throw cannotListen(e);
    }
  }

  IllegalStateException cannotListen(IOException cause) {
    return new IllegalStateException(
        "Cannot listen on %s: %s. Correct the address, or choose another port with %s"
            .formatted(authority(), Output.reason(cause), variable),
        cause);
  }

  boolean isIpv6() {
    return address.contains(":");
  }

  String authority() {
    return (isIpv6() && !address.startsWith("[") ? "[" + address + "]" : address) + ":" + port;
  }
}
