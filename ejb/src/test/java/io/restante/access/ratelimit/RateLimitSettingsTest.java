package io.restante.access.ratelimit;

import io.restante.platform.config.WrongSetting;
import org.junit.jupiter.api.Test;

class RateLimitSettingsTest {
  @Test
  void refusalOfARateNamesItsRange() {
    new WrongSetting("restante.ratelimit.read.per-minute", "0", "1 to 100000000")
        .requireRefusedBy(RateConfig::read);
  }

  @Test
  void refusalOfAProxyHasAnExample() {
    new WrongSetting("restante.proxy.trusted", "gateway", "ranges such as 10.0.0.0/8")
        .requireRefusedBy(ProxyConfig::read);
  }
}
