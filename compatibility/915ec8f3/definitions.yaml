version: 1
domains:
  shop:
    queues:
      orders:
        ordering: COMPETING
        parkedHead: CONTINUE
        maxAttempts: 1
        maxLeaseSeconds: 300
        retryBaseMillis: 1000
        retryMaxMillis: 300000
        retryFactor: 1.5
        retryJitter: NONE
        maxStoredMessages: 100000
        maxStoredBytes: 1073741824
        maxInFlightMessages: 1000
        maxInFlightBytes: 67108864
        payloadLimitBytes: 262144
        maxInFlightPerKey: 0
        maxLeasesPerSecond: 0.0
    mailboxes:
      bob:
        retention: TIMED
        defaultTtlSeconds: 604800
        maxPendingCount: 1000
        maxPendingBytes: 67108864
        maxEnvelopeBytes: 262144
        encrypted: true
        acknowledgements: NONE
    topics:
      prices:
        maxEvents: 100000
        maxBytes: 1073741824
        retainSeconds: 0
        pinSeconds: 0
        payloadLimitBytes: 262144
        maxGroups: 1000
        whenFull: REFUSE
        latestPerKey: false
        filterHeaders: []
        groups:
          billing:
            filter: {}
            ordering: COMPETING
            parkedHead: CONTINUE
            maxAttempts: 5
            maxLeaseSeconds: 300
            retryBaseMillis: 1000
            retryMaxMillis: 300000
            retryFactor: 2.0
            retryJitter: NONE
            maxWindow: 10000
            maxDeadLetters: 1000
    collections: {}
    schedules: {}
