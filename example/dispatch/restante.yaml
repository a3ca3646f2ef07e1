version: 2
domains:
  main:
    queues:
      outcomes: {maxAttempts: 10}
      device-reports: {maxAttempts: 10, ordering: STRICT_PER_KEY}
    mailboxes:
      reports:
        retention: UNTIL_FINALIZED
        maxEnvelopeBytes: 4096
        maxPendingCount: 100000
        maxPendingCountPerSender: 100
        forward: {queue: device-reports, deviceNames: true}
principals:
  applications:
    kind: APPLICATION
    grants:
      - {domain: main, capability: "mailbox:submit", resource: "mailboxes/driver-*"}
      # The nine grants that this principal has by default.
      - {domain: main, capability: "queue:enqueue", resource: "queues/*"}
      - {domain: main, capability: "queue:consume", resource: "queues/*"}
      - {domain: main, capability: "queue:read", resource: "queues/*"}
      - {domain: main, capability: "queue:manage", resource: "queues/*"}
      - {domain: main, capability: "topic:publish", resource: "topics/*"}
      - {domain: main, capability: "topic:read", resource: "topics/*"}
      - {domain: main, capability: "topic:manage", resource: "topics/*"}
      - {domain: main, capability: "group:consume", resource: "topics/*"}
      - {domain: main, capability: "group:manage", resource: "topics/*"}
  monitor:
    kind: APPLICATION
    grants:
      - {domain: main, capability: "mailbox:inspect", resource: "mailboxes/driver-*"}
