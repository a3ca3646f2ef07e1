package io.restante.web.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.web.domain.DomainView;
import io.restante.web.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ToolResultTest {
  @Test
  void longListIsWrittenWhileItIsReadAndGivesTheSameDocument() throws IOException {
    List<DomainView> domains = Collections.nCopies(2_000, new DomainView("main", Instant.EPOCH));
    ByteArrayOutputStream response = new ByteArrayOutputStream();
    List<Integer> writtenAtRead = new ArrayList<>();
    Iterable<DomainView> unread =
        () -> domains.stream().peek(domain -> writtenAtRead.add(response.size())).iterator();

    Json.write(ToolResult.of(new DomainView.Page(unread)).document(), response);

    assertThat(response.toByteArray())
        .isEqualTo(Json.write(ToolResult.of(new DomainView.Page(domains)).document()));
    assertThat(writtenAtRead.get(1_999)).isGreaterThan(writtenAtRead.get(0));
    assertThat(writtenAtRead.get(3_999)).isGreaterThan(writtenAtRead.get(2_000));
  }
}
