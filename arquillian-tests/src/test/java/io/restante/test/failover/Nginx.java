package io.restante.test.failover;

import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Debian's nginx with the configuration of the page about proxies. */
final class Nginx {

  private Nginx() {}

  /**
   * Starts the process, and waits until it listens. It uses the certificate that {@link Balancer}
   * has left in the directory.
   */
  static Program start(Page page, Path directory, int port) throws IOException {
    page.replace("listen 443", "listen 127.0.0.1:" + port);
    page.replace("/etc/nginx", directory.toString());
    // Without a master, a kill leaves no worker. Only root may write to the usual directories.
    String configuration =
        """
        daemon off;
        master_process off;
        pid nginx.pid;
        events {}
        http {
          access_log off;
          client_body_temp_path nginx-temp;
          proxy_temp_path nginx-temp;
          fastcgi_temp_path nginx-temp;
          scgi_temp_path nginx-temp;
          uwsgi_temp_path nginx-temp;
        %s}
        """
            .formatted(page.block("nginx", 0));
    Path file = Files.writeString(directory.resolve("nginx.conf"), configuration);
    Program proxy =
        Program.of("/usr/sbin/nginx", "-p", directory + "/", "-c", file.toString())
            .output(directory.resolve("nginx.log"))
            .start();
    proxy.awaitThat(() -> Files.exists(directory.resolve("nginx.pid")));
    return proxy;
  }
}
