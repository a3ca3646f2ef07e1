package io.restante.driver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SessionStateTest {
  private static final String LIMIT = SessionState.END_IDLE_LIMIT.replace("DEFAULT", "5");

  private final SessionState state = new SessionState();

  @Test
  void idleLimitOfRestanteNeedsNoReset() {
    state.setsUp("innodb_lock_wait_timeout=5");
    state.begin();

    state.flagged(LIMIT);

    assertThat(state.limitsIdleTime()).isTrue();
    assertThat(state.isChanged()).isFalse();
  }

  @Test
  void limitOfOneStatementOfRestanteNeedsNoReset() {
    state.begin();

    state.flagged(SqlText.RESTANTE_PREFIX + "SET STATEMENT a = 0 FOR INSERT INTO t VALUES (?)");

    assertThat(state.isChanged()).isFalse();
  }

  @Test
  void otherIdleLimitNeedsAReset() {
    state.begin();

    state.flagged("SET idle_transaction_timeout = 1");

    assertThat(state.isChanged()).isTrue();
  }

  @Test
  void resetRestoresTheIdleLimitOfThePool() {
    state.flagged("SET IDLE_TRANSACTION_TIMEOUT = 20");
    state.begin();

    state.flagged(LIMIT);

    assertThat(state.isChanged()).isTrue();
    assertThat(state.reset()).containsExactly("SET IDLE_TRANSACTION_TIMEOUT = 20");
  }
}
