package io.restante.client.session;

import io.restante.client.session.store.StoreFile;
import java.sql.Connection;

class InMemoryFinalizeTest extends FinalizeTest {
  @Override
  Connection connect() {
    return StoreFile.inMemory();
  }
}
