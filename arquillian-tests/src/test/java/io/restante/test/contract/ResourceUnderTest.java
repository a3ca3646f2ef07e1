package io.restante.test.contract;

import io.restante.test.harness.Reply;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;

/**
 * A resource that stores messages, as {@link CountersContract} and {@link EncryptionContract} use
 * it. To add a kind of resource, implement this interface and let a test class implement the two
 * contracts. If its messages are acknowledged, implement {@link PrunedResource} and also {@link
 * PruningContract}.
 */
public interface ResourceUnderTest {

  /** Returns the name of the kind's table, which is also its field in requests: {@code queue}. */
  String kind();

  String domain();

  String name();

  /** Returns the fields that name the resource in the request of a repair. */
  default Map<String, String> address() {
    return Map.of("domain", domain(), kind(), name());
  }

  /** Returns the pattern that selects only this resource in a check. */
  default String pattern() {
    return name();
  }

  default ResourceRows rows() {
    return ResourceRows.of(kind(), domain(), name());
  }

  /** Returns the rows of the resource that the bodies belong to. */
  default ResourceRows bodyOwner() {
    return rows();
  }

  /** Sends a message with this text as its body. The answer is 201 if the id is new. */
  Reply send(String messageId, String text);

  /** Returns the text of a message as a consumer receives it, or the error code instead. */
  String read(String messageId);

  /**
   * Stores a message in each state that the kind has, and returns a request for each write route.
   * While the resource is consistent, all of them succeed in this order.
   */
  List<Supplier<Reply>> writes();

  /** Sends one request of any kind, possibly to all the named resources at once. */
  Reply writeAtRandom(Random random, String messageId, List<String> names);

  /** Fails unless the counters match the rows, and no row is left that is due to expire. */
  void requireRightCounters();

  /** Returns updates that make counters and rows contradict each other, with %d for the key. */
  List<String> contradictions();

  /** Returns the table with the columns {@link #bodyColumn} and {@code encryption_key}. */
  String bodies();

  default String bodyColumn() {
    return "body";
  }

  /** Returns the column of this table that numbers the messages: 1, 2, 3. */
  default String sequence() {
    return "sequence";
  }
}
