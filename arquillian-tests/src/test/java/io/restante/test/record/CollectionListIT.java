package io.restante.test.record;

import io.restante.test.contract.ListContract;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;

/** The contract of all lists of resources, for collections. */
@ExtendWith(OwnResources.class)
record CollectionListIT(TestDomain domain) implements ListContract {
  @Override
  public String kind() {
    return "collection";
  }

  @Override
  public String collection() {
    return "collections";
  }

  @Override
  public String reader() {
    return "record:manage";
  }

  @Override
  public String sender() {
    return "record:write";
  }

  @Override
  public String refusedAction() {
    return "record.manage";
  }

  @Override
  public List<String> numbers() {
    return List.of("recordCount", "recordBytes");
  }

  @Override
  public boolean create(String name, int index) {
    RestCollection collection = RestCollection.named(domain, name);
    collection.put(Map.of()).expect(201);
    for (String key : RestCollection.keys(index % 4)) {
      collection.write(key, "x".repeat(7 * index)).expect(201);
    }
    return false;
  }

  @Override
  public String inconsistent() {
    return "UPDATE collection SET inconsistent_since = UTC_TIMESTAMP(3) WHERE id = %d";
  }
}
