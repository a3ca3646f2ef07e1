package io.restante.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.platform.config.MapConfig;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class NodeNameTest {
  private static final Map<String, String> STANDALONE = Map.of("jboss.node.name", "machine");
  private static final Map<String, String> DOMAIN =
      Map.of("jboss.node.name", "primary:server-one", "jboss.domain.base.dir", "domain");

  @Test
  void standaloneServerIsNamedByASettingOrElseByItsNodeIdentifier() {
    assertThat(name(STANDALONE, Map.of()).value()).isEqualTo("restante-7");
    assertThat(name(STANDALONE, Map.of("RESTANTE_NODE", "a")).value()).isEqualTo("a");
    assertThat(name(STANDALONE, Map.of("RESTANTE_NODE", "a", "jboss.tx.node.id", "b")).value())
        .isEqualTo("b");
    assertThat(name(STANDALONE, Map.of("jboss.tx.node.id", "b", "restante.node.name", "c")).value())
        .isEqualTo("c");
  }

  @Test
  void standaloneServerWithTheOptionsOfADomainKeepsItsName() {
    NodeName name =
        name(
            Map.of("[Standalone]", "", "jboss.domain.base.dir", "domain"),
            Map.of("RESTANTE_NODE", "a"));

    assertThat(name.value()).isEqualTo("a");
    assertThat(name.warning()).isEmpty();
  }

  @Test
  void serverOfADomainIsNamedAfterItsHostAndItself() {
    NodeName name = name(DOMAIN, Map.of("jboss.tx.node.id", "b"));

    assertThat(name.value()).isEqualTo("primary:server-one");
    assertThat(name.warning()).isEmpty();
  }

  @Test
  void variableOfAWholeHostCausesAWarning() {
    NodeName name = name(DOMAIN, Map.of("RESTANTE_NODE", "a"));

    assertThat(name.value()).isEqualTo("primary:server-one");
    assertThat(name.warning().orElseThrow())
        .contains("RESTANTE_NODE has no effect", "restante.node.name");
  }

  @Test
  void advisedSettingRenamesAServerOfADomain() {
    String setting = name(DOMAIN, Map.of()).setting();

    assertThat(name(DOMAIN, Map.of(setting, "c")).value()).isEqualTo("c");
  }

  private static NodeName name(Map<String, String> properties, Map<String, String> settings) {
    Properties system = new Properties();
    properties.forEach(system::setProperty);
    return NodeName.read(MapConfig.settings(settings), system, "restante-7");
  }
}
