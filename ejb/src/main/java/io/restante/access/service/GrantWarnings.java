package io.restante.access.service;

import io.restante.access.Capability;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the grants that no resource can match. They are stored anyway, as in earlier releases. */
public final class GrantWarnings {

  private static final String GROUP = "topics/NAME/groups/NAME";
  private static final String QUEUE = "queues/NAME";
  private static final String TOPIC = "topics/NAME";
  private static final String COLLECTION = "collections/NAME";
  private static final String INBOX = "inbox/NAME";

  private GrantWarnings() {}

  /** Returns a sentence that says what was probably meant, or nothing if the grant can match. */
  @SuppressWarnings("JdkObsolete") // Only hitEnd tells whether a longer text could match.
  public static Optional<String> of(Grant grant) {
    boolean isPrefix = grant.resource().endsWith("*");
    Matcher resource =
        Pattern.compile(resourcesOf(grant.capability())).matcher(grant.resource().replace("*", ""));
    return resource.matches() || (isPrefix && resource.hitEnd())
        ? Optional.empty()
        : Optional.of(
            "The grant %s=%s can never match. Did you mean %s?"
                .formatted(grant.capability().text(), grant.resource(), meant(grant)));
  }

  /** Returns the sentence for the grants in a domain that does not exist. */
  public static String ofMissingDomain(String domain) {
    return "The domain %s does not exist, so the grants in it match nothing. Correct its name, or create it."
        .formatted(domain);
  }

  /** Returns a regular expression for the resources of a capability. MariaDB reads it too. */
  private static String resourcesOf(Capability capability) {
    return String.join("|", forms(capability)).replace(INBOX, "inbox/.+").replace("NAME", "[^/]+");
  }

  private static String meant(Grant grant) {
    List<String> parts =
        Stream.of(grant.resource().split("/", -1)).filter(part -> !part.isEmpty()).toList();
    List<String> forms = forms(grant.capability());
    String kind = parts.size() < 2 ? "" : parts.get(0).toLowerCase(Locale.ROOT);
    String form =
        forms.stream().filter(each -> each.startsWith(kind)).findFirst().orElse(forms.get(0));
    if (parts.isEmpty()) {
      return form;
    }
    if (form.equals(GROUP)) {
      List<String> names =
          parts.stream().filter(part -> !part.matches("(?i)topics?|groups?")).toList();
      return names.isEmpty()
          ? form
          : "topics/" + names.get(0) + "/groups/" + (names.size() > 1 ? names.get(1) : "*");
    }
    return form.replace(
        "NAME", parts.get(!kind.isEmpty() && form.startsWith(kind) ? 1 : parts.size() - 1));
  }

  private static List<String> forms(Capability capability) {
    return switch (capability.text().replaceFirst(":.*", "")) {
      case "queue", "transfer" -> List.of(QUEUE);
      case "topic" -> List.of(TOPIC);
      case "group" -> List.of(GROUP);
      case "mailbox", "device" -> List.of("mailboxes/NAME");
      case "record" -> List.of(COLLECTION);
      case "schedule" -> List.of("schedules/NAME");
      case "saga" -> List.of("sagas/NAME");
      case "inbox" -> List.of(INBOX);
      case "deadletter" -> List.of(QUEUE, GROUP);
      case "protected" -> List.of(QUEUE, TOPIC, COLLECTION, INBOX);
      default ->
          List.of(
              QUEUE,
              TOPIC,
              GROUP,
              COLLECTION,
              INBOX,
              "mailboxes/NAME",
              "schedules/NAME",
              "sagas/NAME");
    };
  }

  /** Returns a regular expression for {@code capability=resource} that only usable grants match. */
  public static String usualGrants() {
    return Stream.of(Capability.values())
        .map(
            each ->
                each.text()
                    + "=([*]|"
                    + resourcesOf(each)
                    + (forms(each).contains(GROUP) ? "|topics/[^/]*/?[*]" : "")
                    + ")")
        .collect(Collectors.joining("|", "^(", ")$"));
  }
}
