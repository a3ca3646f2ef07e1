package io.restante.bench.fleet;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import io.restante.bench.Servers;
import io.restante.bench.WarmUp;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** The case {@code ordinary}: a fleet that does all that the guide advises, at full load. */
record OrdinaryFleet(BenchForm form, Costs costs, Fleet fleet) {
  private static final Duration TIME = Duration.ofSeconds(BenchForm.number("bench.sustain", 600));

  private static final String MAX_AGE_SETTING = "restante.mailbox.tombstone.max-age";

  /** So short that tombstones are pruned at the rate at which they arise. */
  private static final Duration TOMBSTONE_MAX_AGE = Duration.ofMinutes(1);

  /** One in this number of envelopes goes to a sleeping device. */
  private static final int SLEEPING_SHARE = 5;

  void run(String name) {
    Servers servers = fleet.servers();
    Figures figures = costs.figures();
    fleet.connectToOneNode(0, 0);
    servers.restartWith(MAX_AGE_SETTING, TOMBSTONE_MAX_AGE.toString());
    fleet.connectToOneNode(Fleet.DEVICES, Fleet.DEVICES);
    Receipts receipts = new Receipts(fleet);
    try (Gateway gateway = new Gateway(servers)) {
      if (!form.warmUp().isZero()) {
        new WarmUp(figures, form.warmUp())
            .load(
                name + ".warmUp",
                form.warmUp(),
                () -> receipts.round(() -> fleet.closed(this::sender)));
      }
      fleet.streams().takeRetries();
      long callsBefore = gateway.calls();
      Load load = costs.measure(name, () -> receipts.round(() -> sustain(name)));
      figures.addMillis(name + ".receipt", load);
      figures.add(
          name + ".callsPerSecond", (double) (gateway.calls() - callsBefore) / TIME.toSeconds());
    }
    figures.print(name + ".");
    figures.note(name + ".endedStreams", fleet.streams().takeRetries().toString());
    fleet.connectToOneNode(0, 0);
    servers.restartWith(MAX_AGE_SETTING, "P30D");
  }

  private Load sustain(String name) {
    Load load = Load.closed(form.connections(), TIME, this::sender);
    new DueWork(fleet.servers()).report(costs.figures(), name, TOMBSTONE_MAX_AGE);
    costs.figures().addMillis(name + ".submit", load);
    return load;
  }

  private Client sender(int number) {
    RestSystem rest = fleet.servers().rest();
    HttpConnection connection = fleet.connectAsSender(fleet.nodes().get(0));
    String fields = Receipts.field(number) + ",\"ttlSeconds\":60";
    return Client.of(
        () -> {
          ThreadLocalRandom random = ThreadLocalRandom.current();
          String id = UUID.randomUUID().toString();
          if (random.nextInt(SLEEPING_SHARE) == 0) {
            int device = random.nextInt(Fleet.DEVICES, fleet.stored().count());
            rest.submit(connection, StoredDevices.mailbox(device), id, fields);
          } else {
            String mailbox = StoredDevices.mailbox(random.nextInt(Fleet.DEVICES));
            rest.submit(connection, mailbox, fleet.deliveries().begin(id), fields);
          }
          return 1;
        },
        connection::close);
  }
}
