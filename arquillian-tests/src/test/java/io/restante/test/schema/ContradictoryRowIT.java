package io.restante.test.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.restante.test.harness.TestServer;
import io.restante.test.route.QueueCalls;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** CHECK constraints refuse contradictory rows, whichever program writes them. */
class ContradictoryRowIT {

  private static final String CHECK_FAILED = "23000";

  /** Constraints, each with changes of a stored row that it refuses. */
  private static final String CONTRADICTIONS =
      """
      principal_kind: kind = 'HUMAN'; kind = 'device'; kind = ''
      principal_epoch: policy_epoch = 0; policy_epoch = -1
      idempotency_record_status: status = 199; status = 500; status = 503
      idempotency_record_expiry: expires_at = created_at; expires_at = '2000-01-01'
      mailbox_retention: retention = 'FOREVER'; retention = 'timed'; retention = 'UNTIL_FINALIZED'
      mailbox_retention: default_ttl_seconds = NULL; default_ttl_seconds = 0
      mailbox_retention: default_ttl_seconds = -1
      mailbox_quota: max_pending_count = 0; max_pending_count = -1
      mailbox_quota: max_pending_bytes = 0; max_pending_bytes = -1
      mailbox_quota: max_envelope_bytes = 0; max_envelope_bytes = -1
      mailbox_counters: pending_count = -1; pending_bytes = -1; next_sequence = 0
      mailbox_counters: first_sequence = 0
      mailbox_empty: pending_count = 0, pending_bytes = 1
      mailbox_sender_counters: pending_count = 0; pending_bytes = -1
      envelope_sequence: sequence = 0; sequence = -1
      envelope_body_bytes: body_bytes = -1
      envelope_expiry: expires_at = accepted_at; expires_at = '2000-01-01'
      quarantined_envelope_sequence: sequence = 0; sequence = -1
      quarantined_envelope_body_bytes: body_bytes = -1
      quarantined_envelope_expiry: expires_at = accepted_at; expires_at = '2000-01-01'
      tombstone_finalization: finalization = 0; finalization = 2; finalization = -1
      tombstone_finalization: discard_reason = NULL; discard_reason = 0; discard_reason = 6
      mailbox_webhook_failing: failing_since = created_at
      mailbox_webhook_failing: failing_since = created_at, failed_at = created_at
      mailbox_webhook_failing: failing_since = created_at, last_error = 'TIMEOUT'
      mailbox_webhook_failing: failing_since = created_at, last_error = 'x', failed_at = '2000-01-01'
      outbox_state: state = 'pending'; state = ''; state = 'LEASED'
      outbox_finished: state = 'DONE', finished_at = NULL; state = 'DEAD', finished_at = NULL
      outbox_finished: state = 'PENDING', finished_at = created_at
      outbox_attempts: attempts = -1
      outbox_coalesce: state = 'PUBLISHED', finished_at = NULL, coalesce_key = 'webhook:1'
      outbox_coalesce: state = 'PENDING', finished_at = NULL, coalesce_key = 'k', lease_until = NOW()
      outbox_generation: generation = -1
      inbox_attempts: attempts = -1
      inbox_generation: generation = -1
      inbox_version: message_version = 0; message_version = -1
      inbox_one_end: dead_at = received_at
      retention_change_bounds: ttl_seconds = 0; ttl_seconds = -1; confirm_by = previewed_at
      retention_change_preview: remove_count = -1; remove_count = 1
      retention_change_preview: shorten_count = -1; shorten_count = 0
      retention_change_progress: state = 'APPLYING'; state = 'DONE'; state = 'previewed'; state = ''
      retention_change_progress: applied_at = previewed_at; finished_at = previewed_at
      retention_change_progress: removed_count = -1; removed_count = 1; shortened_count = 1
      retention_change_progress: state = 'APPLYING', applied_at = previewed_at, removed_count = -1
      retention_change_mailbox_sequences: done_sequence = -1; last_sequence = 0
      queue_bounds: max_attempts = 0; max_attempts = 1001; retry_factor = 0; retry_factor = -1
      queue_bounds: retry_max_millis = 0; payload_limit_bytes = 0; payload_limit_bytes = 15728641
      queue_bounds: retry_base_millis = -1
      queue_dead_letters: max_dead_letter_messages = 0
      queue_dead_letters: max_dead_letter_messages = max_stored_messages + 1
      queue_dead_letters: max_dead_letter_bytes = 0
      queue_dead_letters: max_dead_letter_bytes = max_stored_bytes + 1
      queue_retry_jitter: retry_jitter = 'SOME'; retry_jitter = 'none'
      queue_order: ordering = 'RANDOM'; ordering = 'competing'; parked_head = 'STOP'
      queue_order: ordering = 'COMPETING', parked_head = 'BLOCK'
      queue_counter_sound: stored_messages = -1; next_fence = 0
      queue_message_state: state = 8; state = -1
      queue_message_counts: body_bytes = -1; generation = 0; attempts = -1
      queue_message_order: ordering_key = NULL; key_place = NULL
      queue_forward_failing: failures = 0; failing_since = NULL; last_error = NULL; next_at = NULL
      push_source: queue_id = NULL
      push_body: body = 'payload'
      push_bounds: timeout_seconds = 0; timeout_seconds = 601; concurrency = 0; concurrency = 33
      push_failing: failures = 0; failing_since = NULL; last_error = NULL; next_at = NULL
      queue_redrive_bounds: max_messages = 0; max_messages = -1; rate_per_second = 0
      queue_redrive_bounds: redriven = -1; redriven = max_messages + 1
      queue_redrive_end: next_at = NULL, finished_at = NULL
      queue_redrive_end: next_at = created_at, finished_at = created_at
      topic_bounds: max_events = 0; max_bytes = 0; payload_limit_bytes = 0; retain_seconds = 59
      topic_when_full: when_full = 'DROP'; when_full = 'refuse'
      topic_counter_sound: first_position = 0; first_position = next_position + 1
      topic_counter_sound: removed_events = -1; removed_events = total_events + 1
      topic_counter_sound: removed_bytes = -1; removed_bytes = total_bytes + 1
      topic_event_counts: position = 0; body_bytes = -1
      topic_bounds: max_groups = 0; max_groups = 100001; pin_seconds = 59
      topic_counter_sound: latest_events = -1; latest_bytes = -1
      topic_group_bounds: max_window = 0; max_window = 100001; max_dead_letters = 0; max_attempts = 0
      topic_group_bounds: max_lease_seconds = 0; retry_max_millis = 0; retry_factor = 0
      topic_group_bounds: retry_base_millis = -1
      topic_group_ordering: ordering = 'SOME'
      topic_busy_key_counts: head = 0; waiting = -1; passed_over = -1; oldest = 0, passed_over = 1
      topic_group_parked_head: parked_head = 'BLOCK', ordering = 'COMPETING'; parked_head = 'pause'
      topic_group_retry_jitter: retry_jitter = 'SOME'
      topic_progress_pause: pause = 'X'
      topic_progress_sound: checkpoint = -1; checkpoint = issued + 1; unfinished = -1; next_fence = 0
      topic_delivery_state: state = 3; state = 4; due_at = NULL
      collection_bounds: max_records = 0; max_record_bytes = 0; max_record_bytes = 1048577
      collection_bounds: max_bytes = max_record_bytes - 1; ttl_seconds = 0
      collection_counters: record_count = -1; record_bytes = -1; next_revision = 0
      record_counts: revision = 0; value_bytes = 0
      schedule_bounds: revision = 0; plan_type = 'cron'; overlap = 'QUEUE'; ttl_seconds = -1
      schedule_bounds: catch_up = -1; catch_up = 1001; grace_seconds = -1; grace_seconds = 86401
      schedule_bounds: spread_seconds = -1; spread_seconds = 3601
      schedule_state: due_at = NULL; paused_at = starts_at; next_at = NULL
      schedule_state: due_at = NULL, ended_at = starts_at; refusal = 'X'; refused_at = starts_at
      schedule_occurrence_range: last_due_at = '2000-01-01'; occurrences = 2
      schedule_occurrence_range: outcome = 'LATE', occurrences = 0
      saga_state: revision = 0; finished_at = changed_at; state = 'COMPLETED'
      saga_state: state = 'running', finished_at = changed_at
      saga_deadline: due_at = NULL; deadline_at = NULL; state = 'TIMED_OUT'
      saga_deadline: refusal = 'X'; refused_at = changed_at
      installation_slot: slot = 0; slot = 2
      installation_beat: beat = -1
      installation_dispatch: dispatch = 'paused'; dispatch = ''
      saga_part_number: number = -1, step = 's'; number = 102, step = 's'; number = 2; step = 's'
      """;

  private static StoredRows rows;
  private static Connection connection;

  @BeforeAll
  static void storeRows() throws SQLException {
    rows = new StoredRows();
    connection = TestServer.openDatabase();
    connection.setAutoCommit(false);
  }

  @AfterEach
  void rollBack() throws SQLException {
    connection.rollback();
  }

  @AfterAll
  static void close() throws SQLException {
    connection.close();
  }

  static Stream<Arguments> contradictions() {
    return CONTRADICTIONS
        .lines()
        .map(line -> line.split(": "))
        .flatMap(
            line -> Arrays.stream(line[1].split("; ")).map(change -> arguments(line[0], change)));
  }

  @AfterAll
  static void deleteForwards() {
    QueueCalls.deleteForwards();
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("contradictions")
  void contradictoryRowIsRefused(String constraint, String change) throws SQLException {
    String table = new Schema(connection).checks().get(constraint);

    assertThatThrownBy(() -> rows.change(connection, table, change))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(CHECK_FAILED))
        .hasMessageContaining("`" + constraint + "`");
  }

  @Test
  void everyConstraintIsTested() throws SQLException {
    assertThat(contradictions().map(contradiction -> contradiction.get()[0]))
        .containsAll(new Schema(connection).checks().keySet());
  }
}
