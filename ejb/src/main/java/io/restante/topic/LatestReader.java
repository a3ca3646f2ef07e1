package io.restante.topic;

import io.restante.access.Caller;
import io.restante.body.PageMemory;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.resource.Cursors;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.JpaEventStore;
import io.restante.topic.store.JpaLatestStore;
import io.restante.topic.store.JpaTopicStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;

/**
 * A reader of the latest events of keys. It takes no locks. Pages are ordered by position. If the
 * event of a key is replaced during a pass, the new one has a higher position, so the pass misses
 * no key.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class LatestReader {

  @Inject private TopicCommands commands;
  @Inject private JpaTopicStore topics;
  @Inject private JpaLatestStore latest;
  @Inject private EventEncryption encryption;
  @Inject private PageMemory memory;
  @Inject private Cursors cursors;

  /**
   * A page of latest events.
   *
   * @param through the last removed position when the first page of the pass was read
   */
  public record Page(
      List<PublishedEvent> events, long through, boolean hasMore, String nextCursor) {}

  /** The content of a cursor. */
  private record Place(long through, long after) {
    static Place parse(String text) {
      String[] parts = text.split(" ", -1);
      return new Place(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
    }

    String text() {
      return through + " " + after;
    }
  }

  /**
   * Returns a page.
   *
   * @param cursor null for the first page
   * @throws RestanteException UNSUPPORTED_CAPABILITY if the topic keeps no latest events, or
   *     STORAGE_DAMAGED
   */
  public Page page(Caller caller, TopicAddress address, String cursor, int limit) {
    long id = commands.requireReader(caller, address).id();
    String list = "latest#" + id;
    Place place =
        cursor == null
            ? new Place(
                topics.counters(id).orElseThrow(NotFoundException::new).firstPosition() - 1, 0)
            : Place.parse(cursors.decryptText(list, cursor));
    List<JpaEventStore.Found> found = latest.after(id, place.after(), limit + 1);
    List<JpaEventStore.Found> taken =
        TopicReader.cut(found.subList(0, Math.min(found.size(), limit)));
    long last = taken.isEmpty() ? place.after() : taken.get(taken.size() - 1).event().position();
    List<PublishedEvent> events =
        memory.read(
            taken.stream().mapToLong(each -> each.event().bytes()).sum(),
            () -> latest.read(id, place.after(), last).stream().map(this::decrypt).toList());
    // Checked last, because the rows are deleted as soon as the topic or its setting is gone.
    topics.topic(id).orElseThrow(NotFoundException::new).requireLatestPerKey();
    return new Page(
        events,
        place.through(),
        events.size() < found.size(),
        cursors.encryptText(list, new Place(place.through(), last).text()));
  }

  private PublishedEvent decrypt(JpaEventStore.Found found) {
    try {
      return encryption.decrypt(found.event(), found.body());
    } catch (RestanteException e) {
      if (e.code() != ErrorCode.STORAGE_DAMAGED) {
        throw e;
      }
      throw new RestanteException(
          e.code(),
          "The latest event of the key %s cannot be decrypted. Delete it to read the others."
              .formatted(found.event().key()));
    }
  }
}
