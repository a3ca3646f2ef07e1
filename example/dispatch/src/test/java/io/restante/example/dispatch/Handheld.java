package io.restante.example.dispatch;

import io.restante.junit.TestDevice;
import io.restante.junit.TestRestante;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs each command of device.mjs in a new process of Node.js. */
record Handheld(TestRestante restante, TestDevice device, Path data) {

  List<String> sync() throws Exception {
    return node().run("node", "device.mjs", "sync");
  }

  void deliver(String job, String receipt) throws Exception {
    node().run("node", "device.mjs", "deliver", job, receipt);
  }

  private Program node() {
    return new Program(
        Map.of(
            "BASE", restante.endpoint(),
            "DEVICE", device.mailbox().mailbox(),
            "TOKEN", device.token(),
            "DATA", data.toString()));
  }
}
