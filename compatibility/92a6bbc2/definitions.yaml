version: 2
x-usual: &usual
  maxAttempts: 3
domains:
  shop:
    queues:
      orders:
        <<: *usual
        protected: {fields: [/card]}
      reports:
        push:
          url: https://reports.example.org/run
          headers: {Authorization: {env: REPORTS_AUTHORIZATION}}
          secret: {env: REPORTS_SECRET}
      from-tills:
        forward: {queue: orders, prefix: till.}
    mailboxes:
      bob: {maxPendingCount: 5000}
    topics:
      prices:
        retainSeconds: 604800
        groups:
          billing:
            filter: {types: [price.*]}
    collections:
      stock:
    schedules:
      nightly:
        cron: "30 2 * * *"
        timeZone: Europe/Berlin
        send: {queue: reports, payload: {report: daily}}
principals:
  checkout:
    kind: APPLICATION
    grants:
      - {domain: shop, capability: "queue:enqueue", resource: queues/orders}
      - {domain: shop, capability: "protected:write", resource: queues/orders}
