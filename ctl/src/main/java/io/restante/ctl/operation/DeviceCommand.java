package io.restante.ctl.operation;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.http.Response;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.api.SeenResource;
import io.restante.ctl.definition.DefinitionReader;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Confirmation;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Json;
import io.restante.ctl.terminal.Table;
import io.restante.ctl.terminal.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "device",
    description = "Enrol, show and erase devices. A device is a mailbox with its principal.",
    subcommands = {DeviceCommand.Enrol.class, DeviceCommand.Show.class, DeviceCommand.Erase.class},
    footer = {
      "  restantectl device enrol d-7f3a --submit-to 'd-*' --issue-token",
      "  restantectl list devices --seen-before 90d",
      "  restantectl device erase d-7f3a --yes"
    })
public final class DeviceCommand {
  private static final String ROUTE = "/domains/{}/devices/{}";

  private static Request get(Address device) {
    return Request.get(ROUTE, device.domain(), device.name());
  }

  @Command(
      name = "enrol",
      description = "Create a device, or change one. An absent option keeps its value.",
      footer = {
        "  (umask 077; restantectl device enrol d-7f3a --issue-token > d-7f3a.token)",
        "  restantectl device enrol d-7f3a --subject f:1207 --set maxPendingCount=5000"
      })
  static final class Enrol implements Action {
    @Parameters(paramLabel = "NAME", description = "The name of the device and its mailbox.")
    String name;

    @Option(
        names = "--subject",
        paramLabel = "SUBJECT",
        description = "Its subject at the identity provider.")
    String subject;

    @Option(
        names = "--submit-to",
        split = "[,;\\s]+",
        splitSynopsisLabel = ",",
        paramLabel = "PATTERN",
        description = "All mailboxes to which it may submit, such as bob,team-*. For none: ''.")
    List<String> submitTo;

    @Option(names = "--issue-token", description = "Print a token. It cannot be shown again.")
    boolean issueToken;

    @Option(names = "--set", paramLabel = "FIELD=VALUE", description = "A setting of its mailbox.")
    Map<String, String> settings = new LinkedHashMap<>();

    @Override
    public ExitCode run(Session session) {
      Address device = session.address(name, Kind.MAILBOX);
      Request request =
          Request.put(ROUTE, device.domain(), device.name()).body(body(session, device));
      Response response =
          session.api().send(SeenResource.read(session.api(), get(device)).guard(request));
      JsonObject answer = session.api().warn(response.body());
      String done =
          response.status() == 201
              ? "Enrolled the device " + device.path() + "."
              : "Updated the device " + device.path() + ", which was enrolled before.";
      if (!issueToken) {
        session.result(answer, done);
      } else if (answer.has("token")) {
        session.terminal().note(done);
        session.result(answer, answer.text("token"));
      } else {
        throw new Failure(
            ExitCode.PARTLY,
            "%s The answer has no token. An administrator can issue one: restantectl token issue %s"
                .formatted(done, answer.text("principalId")));
      }
      return ExitCode.OK;
    }

    private JsonObject body(Session session, Address device) {
      JsonObject body = JsonObject.of("subject", subject).with("issueToken", issueToken);
      if (submitTo != null) {
        body = body.with("submitTo", submitTo.stream().filter(each -> !each.isEmpty()).toList());
      }
      return settings.isEmpty()
          ? body
          : body.with(
              "mailbox",
              DefinitionReader.read(device, settings, session.terminal()).settingsOf(device));
    }
  }

  @Command(
      name = "show",
      description = "Show a device, by its name or its subject.",
      footer = {"  restantectl device show d-7f3a", "  restantectl device show --subject f:1207"})
  static final class Show implements Action {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The device.")
    String name;

    @Option(
        names = "--subject",
        paramLabel = "SUBJECT",
        description = "For administrators: find the device with this subject, in any domain.")
    String subject;

    @Override
    public ExitCode run(Session session) {
      if ((name == null) == (subject == null)) {
        throw Failure.invalid("Give either the name of the device or --subject.");
      }
      Address address = name == null ? ofSubject(session) : session.address(name, Kind.MAILBOX);
      JsonObject device = session.api().call(get(address));
      JsonObject mailbox = device.object("mailbox");
      session.result(
          device,
          Table.of(
              mailbox == null
                  ? device.with("mailbox", "deleted")
                  : Json.without(device, "mailbox")
                      .with("pendingCount", mailbox.number("pendingCount"))
                      .with("receiverSeenAt", mailbox.text("receiverSeenAt"))));
      return ExitCode.OK;
    }

    private Address ofSubject(Session session) {
      Request search = Request.get("/principals").query("subject", subject);
      JsonObject principal =
          session.api().call(search).objects("principals").stream()
              .findFirst()
              .orElseThrow(() -> new Failure(ExitCode.REFUSED, "No principal has this subject."));
      JsonObject device = principal.object("device");
      if (device == null) {
        throw new Failure(
            ExitCode.REFUSED,
            "Its principal is no enrolled device. See: restantectl show principal "
                + principal.text("name"));
      }
      return Address.of(Kind.MAILBOX, device.text("domain"), device.text("name"));
    }
  }

  @Command(
      name = "erase",
      description = "Erase devices with their mailboxes, envelopes, tokens, subjects and names.",
      footer = {
        "  restantectl device erase d-7f3a --yes --wait",
        "  xargs restantectl device erase --yes < names.txt"
      })
  static final class Erase implements Action {
    private static final int BATCH_SIZE = 100;

    @Parameters(arity = "1..*", paramLabel = "NAME", description = "The devices.")
    List<String> names;

    @Mixin Confirmation confirmation;

    @Option(names = "--wait", description = "Wait until it has ended, at most for --timeout.")
    boolean waits;

    @Override
    public ExitCode run(Session session) {
      List<Address> devices =
          names.stream().map(name -> session.address(name, Kind.MAILBOX)).distinct().toList();
      return devices.size() == 1 ? eraseOne(session, devices.get(0)) : eraseAll(session, devices);
    }

    private ExitCode eraseOne(Session session, Address device) {
      String effect =
          "The erasure of the device %s, with its mail and all that arrives meanwhile, cannot be undone."
              .formatted(device.path());
      SeenResource seen =
          confirmation.look(effect, () -> SeenResource.read(session.api(), get(device)));
      confirmation.require(effect, seen.etag());
      session.api().call(seen.guard(Request.delete(ROUTE, device.domain(), device.name())));
      boolean erased = waits && endInTime(session, List.of(device));
      session.result(
          JsonObject.of("domain", device.domain())
              .with("name", device.name())
              .with("erased", erased),
          erased
              ? "Erased the device " + device.path() + "."
              : "Disabled the device " + device.path() + ". Its erasure continues on the server.");
      return waits && !erased ? ExitCode.PARTLY : ExitCode.OK;
    }

    private ExitCode eraseAll(Session session, List<Address> devices) {
      Session.requireYes(
          confirmation.isGiven(),
          "The erasure of " + devices.size() + " devices and their mail cannot be undone.");
      List<Address> begun = new ArrayList<>();
      List<String> notFound = new ArrayList<>();
      for (List<Address> batch :
          devices.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).toList()) {
        List<JsonObject> results = begin(session, batch, begun.size());
        for (int i = 0; i < batch.size(); i++) {
          if (results.get(i).integer("status") == 202) {
            begun.add(batch.get(i));
          } else {
            notFound.add(batch.get(i).name());
            session.terminal().note("There is no device " + batch.get(i).path() + ".");
          }
        }
      }
      boolean erased = waits && endInTime(session, begun);
      String count = Texts.count(begun.size(), "device");
      session.result(
          JsonObject.of("domain", devices.get(0).domain())
              .with("names", begun.stream().map(Address::name).toList())
              .with("notFound", notFound)
              .with("erased", erased),
          erased
              ? "Erased " + count + "."
              : "Disabled " + count + ". The erasure continues on the server.");
      return (waits && !erased) || !notFound.isEmpty() ? ExitCode.PARTLY : ExitCode.OK;
    }

    private static List<JsonObject> begin(Session session, List<Address> batch, int begunBefore) {
      Request request =
          Request.post("/domains/{}/device-erasures", batch.get(0).domain())
              .body(JsonObject.of("names", batch.stream().map(Address::name).toList()));
      try {
        return session.api().call(request).objects("items");
      } catch (RestanteClientException failure) {
        if (begunBefore == 0) {
          throw failure;
        }
        throw new Failure(
            ExitCode.PARTLY,
            "Disabled %s, and stopped at %s. %s"
                .formatted(
                    Texts.count(begunBefore, "device"),
                    batch.get(0).name(),
                    session.api().explain(failure).getMessage()));
      }
    }

    private static boolean endInTime(Session session, List<Address> devices) {
      long end = System.nanoTime() + session.timeout().toNanos();
      return devices.stream().allMatch(device -> endsUntil(end, session, device));
    }

    private static boolean endsUntil(long end, Session session, Address device) {
      // A device without erasingSince is a new one with this name.
      while (session.api().find(get(device)).orElse(JsonObject.EMPTY).has("erasingSince")) {
        if (System.nanoTime() - end > 0) {
          return false;
        }
        try {
          TimeUnit.SECONDS.sleep(1);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          return false;
        }
      }
      return true;
    }
  }
}
