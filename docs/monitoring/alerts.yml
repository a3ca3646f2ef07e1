# Alert rules for Prometheus. docs/operations/monitoring.md has the scrape configuration, with the job "restante".
# All nodes show the same gauges of resources, so "max by" makes one alert of them.
# "runbook" is a page in docs/operations. Adjust the thresholds and the times to your load.
groups:
  - name: restante-nodes
    rules:
      - alert: RestanteNodeDown
        expr: up{job="restante"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The node {{ $labels.instance }} does not answer."
          description: Start the server, and read its log. If the job has a token, check it and the database.
          runbook: on-call.md#the-node-does-not-start
      - alert: RestanteNotDeployed
        expr: up{job="restante"} == 1 unless on (job, instance) restante_health_status
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The node {{ $labels.instance }} runs without Restante."
          description: Read restante.ear.failed, or deploy the EAR.
          runbook: on-call.md#the-node-does-not-start
      - alert: RestanteNotReady
        expr: restante_health_status == 2
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The node {{ $labels.instance }} is not ready. The check {{ $labels.check }} is DOWN."
          description: GET /restante/health/ready has the detail.
          runbook: on-call.md#symptoms
      - alert: RestanteDegraded
        expr: restante_health_status{check!="dispatch"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The node {{ $labels.instance }} is degraded by the check {{ $labels.check }}."
          description: GET /restante/health/ready has the detail.
          runbook: on-call.md#symptoms
      - alert: RestanteGaugesStale
        expr: restante_gauges_age_seconds > 120
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The node {{ $labels.instance }} cannot read the gauges of resources."
          description: Its gauges are old. Check the database.
          runbook: on-call.md#the-database-takes-no-writes
      - alert: RestanteRequestsFail
        expr: |
          sum by (job, instance, code) (
            rate(restante_http_refusals_total{code=~"UNAVAILABLE|UNKNOWN_OUTCOME|OVERLOADED|INTERNAL"}[5m]))
          / on (job, instance) group_left
          sum by (job, instance) (rate(restante_http_requests_total{route!~"/health/.*"}[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The node {{ $labels.instance }} refuses more than 1 % of its requests with {{ $labels.code }}."
          description: Check the database, the network and the log.
          runbook: on-call.md#symptoms
      - alert: RestanteWritesWait
        expr: rate(restante_pipeline_wait_seconds_sum[5m]) / rate(restante_pipeline_wait_seconds_count[5m]) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: >-
            Writes of the pipeline {{ $labels.pipeline }}
            wait for more than 250 ms on {{ $labels.instance }}.
          description: The database is slow, or there are too many writes.
          runbook: sizing.md#sizes
      - alert: RestanteBatchesFail
        expr: increase(restante_pipeline_splits_total[15m]) > 3
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Batches of the pipeline {{ $labels.pipeline }} fail on {{ $labels.instance }}."
          description: The log has the cause.
          runbook: on-call.md#symptoms
      - alert: RestanteStorageDamaged
        expr: increase(restante_http_refusals_total{code="STORAGE_DAMAGED"}[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "The node {{ $labels.instance }} has found a damaged body."
          description: The log names it.
          runbook: on-call.md#damaged-bodies
      - alert: RestanteCallersRefused
        expr: |
          sum by (job, code) (
            rate(restante_http_refusals_total{code=~"RATE_LIMITED|UNAUTHENTICATED|CURSOR_INVALID"}[5m])) > 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "More than one request in a second is refused with {{ $labels.code }}."
          description: Check the callers, their tokens and the limits.
          runbook: on-call.md#symptoms
      - alert: RestanteStreamsNearLimit
        expr: restante_streams_open / restante_streams_maximum >= 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The node {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its event streams."
          description: Add a node, or raise the limit.
          runbook: configuration.md#many-devices
      - alert: RestanteStreamsRefused
        expr: increase(restante_streams_refused_total{limit="node"}[15m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "The node {{ $labels.instance }} refuses event streams, because it has reached its limit."
          description: Add a node, or raise the limit.
          runbook: configuration.md#many-devices
      - alert: RestanteWebhooksFail
        expr: |
          sum by (job) (rate(restante_webhook_calls_total{outcome!="success"}[15m]))
          / sum by (job) (rate(restante_webhook_calls_total[15m])) > 0.5
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "More than half of the webhook calls fail."
          description: GET the webhook of a mailbox, and read lastError.
          runbook: on-call.md#a-webhook-is-not-called
  - name: restante-installation
    rules:
      - alert: RestanteDispatchPaused
        expr: max by (job) (restante_dispatch_paused) == 1
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "The installation is paused, or was restored."
          description: GET /admin/dispatch has the state.
          runbook: maintenance.md#pause-the-installation
      - alert: RestanteCountersInconsistent
        expr: |
          max by (job) (
            restante_queue_inconsistent + restante_mailbox_inconsistent + restante_topic_inconsistent
            + restante_group_inconsistent + restante_collection_inconsistent) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} resources take no writes until their counters are repaired."
          description: POST /admin/check lists them.
          runbook: maintenance.md#checking-and-repairing
      - alert: RestanteCommitsInDoubt
        expr: max by (job) (restante_commits_in_doubt) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} commits of applications hold their messages, because their outcome is unknown."
          description: GET /admin/commits names their datasources.
          runbook: commits-in-doubt.md#remove-the-cause
      - alert: RestanteOutboxDead
        expr: max by (job, type) (restante_outbox_events{state="DEAD"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} outbox events of the type {{ $labels.type }} have failed for good."
          description: GET /admin/outbox has their errors.
          runbook: on-call.md#dead-letters
      - alert: RestanteOutboxLate
        expr: max by (job, type) (restante_outbox_oldest_seconds{state="PENDING"}) > 600
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Outbox events of the type {{ $labels.type }} wait for more than ten minutes."
          description: Read the checks messaging and dispatch.
          runbook: on-call.md#the-broker-is-away
      - alert: RestanteTaskBehind
        expr: >-
          max by (job, task) (restante_task_oldest_due_seconds > 600 and delta(restante_task_oldest_due_seconds[5m]) > 0)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The task {{ $labels.task }} falls behind, by {{ $value | humanizeDuration }}."
          description: Check that its timer is not suspended, and the load of the database.
          runbook: background-work.md#keeping-up
  - name: restante-resources
    rules:
      - alert: RestanteQueueNearlyFull
        expr: max by (job, domain, name) (restante_queue_quota_ratio) >= 0.9
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: >-
            The queue {{ $labels.domain }}/{{ $labels.name }}
            has used {{ $value | humanizePercentage }} of a quota.
          description: Add consumers, remove dead letters, or raise the quota.
          runbook: on-call.md#symptoms
      - alert: RestanteQueueNotConsumed
        expr: |
          max by (job, domain, name) (restante_queue_oldest_ready_seconds) > 300
          unless max by (job, domain, name) (restante_queue_paused) == 1
          unless on (job) restante_dispatch_paused == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            A message of the queue {{ $labels.domain }}/{{ $labels.name }}
            has waited for {{ $value | humanizeDuration }}.
          description: Its consumers have stopped, or are too slow.
          runbook: stalled-queue.md#ask-why-a-message-waits
      - alert: RestanteQueuePaused
        expr: max by (job, domain, name) (restante_queue_paused) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The queue {{ $labels.domain }}/{{ $labels.name }} has been paused for an hour."
          description: Resume it when the reason has ended.
          runbook: on-call.md#symptoms
      # The part after "or" is for a queue whose series is new. The total keeps its old dead letters from counting.
      - alert: RestanteQueueDeadLettersRise
        expr: |
          max by (job, domain, name) (
            restante_queue_dead_letter_messages > min_over_time(restante_queue_dead_letter_messages[15m])
            or (restante_queue_dead_letter_messages > 0 unless restante_queue_dead_letter_messages offset 15m)
              and on (job, instance)
              restante_queues_dead_letter_messages > min_over_time(restante_queues_dead_letter_messages[15m]))
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The queue {{ $labels.domain }}/{{ $labels.name }} has new dead letters, {{ $value }} in all."
          description: Repair the cause, and redrive them.
          runbook: on-call.md#dead-letters
      - alert: RestanteQueueMessagesExpire
        expr: |
          max by (job, domain, name) (
            restante_queue_expired_messages > min_over_time(restante_queue_expired_messages[15m])
            or (restante_queue_expired_messages > 0 unless restante_queue_expired_messages offset 15m)
              and on (job, instance)
              restante_queues_expired_messages > min_over_time(restante_queues_expired_messages[15m]))
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Messages of the queue {{ $labels.domain }}/{{ $labels.name }} have expired, {{ $value }} so far."
          description: Its consumers are too slow for the time to live. With onExpiry PARK, such messages are kept.
          runbook: on-call.md#symptoms
      - alert: RestanteForwardFailing
        expr: max by (job, domain, name) (restante_queue_forward_failing) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The forward of the queue {{ $labels.domain }}/{{ $labels.name }} cannot send."
          description: GET the forward, and read failing.code.
          runbook: on-call.md#symptoms
      - alert: RestanteMailboxForwardFailing
        expr: max by (job) (restante_mailbox_forwards_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Envelopes wait for a queue in {{ $value }} mailboxes."
          description: Run restantectl list mailbox-forwards, and read the code.
          runbook: on-call.md#symptoms
      - alert: RestantePushFailing
        expr: max by (job) (restante_push_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} pushes cannot send."
          description: List the pushes, and read failing.code.
          runbook: on-call.md#symptoms
      - alert: RestanteTopicNearlyFull
        expr: max by (job, domain, name) (restante_topic_quota_ratio) >= 0.9
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: >-
            The topic {{ $labels.domain }}/{{ $labels.name }}
            has used {{ $value | humanizePercentage }} of a quota.
          description: Purge it, raise its limits, or help a group that needs its old events.
          runbook: maintenance.md#removed-events
      - alert: RestanteGroupStalled
        expr: max by (job, domain, topic, name) (restante_group_stalled) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The group {{ $labels.domain }}/{{ $labels.topic }}/{{ $labels.name }} gets no events."
          description: GET the group, and read idle.
          runbook: on-call.md#symptoms
      - alert: RestanteGroupDeadLettersRise
        expr: |
          max by (job, domain, topic, name) (
            restante_group_dead_letter_events > min_over_time(restante_group_dead_letter_events[15m])
            or (restante_group_dead_letter_events > 0 unless restante_group_dead_letter_events offset 15m)
              and on (job, instance)
              restante_groups_dead_letter_events > min_over_time(restante_groups_dead_letter_events[15m]))
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            The group {{ $labels.domain }}/{{ $labels.topic }}/{{ $labels.name }}
            has new dead letters, {{ $value }} in all.
          description: Repair the cause, and redrive them.
          runbook: on-call.md#dead-letters
      - alert: RestanteGroupMayLoseEvents
        expr: max by (job) (restante_topic_pin_expiring) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A group needs events that its topic will soon remove."
          description: The log names the group.
          runbook: maintenance.md#removed-events
      - alert: RestanteCollectionNearlyFull
        expr: max by (job, domain, name) (restante_collection_quota_ratio) >= 0.9
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: >-
            The collection {{ $labels.domain }}/{{ $labels.name }}
            has used {{ $value | humanizePercentage }} of a quota.
          description: Delete records, or raise its limits.
          runbook: on-call.md#symptoms
      - alert: RestanteMailboxNearlyFull
        expr: max by (job) (restante_mailboxes_quota_ratio) >= 0.9
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A mailbox has used {{ $value | humanizePercentage }} of a quota."
          description: List the mailboxes with sort=fullPercent.
          runbook: on-call.md#a-full-mailbox
      - alert: RestanteDueWorkRefused
        expr: sum by (job, kind, code) (rate(restante_due_refused_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A {{ $labels.kind }} cannot send: {{ $labels.code }}."
          description: The log names it.
          runbook: on-call.md#symptoms
