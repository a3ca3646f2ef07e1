package io.restante.test.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ScreenshotAnimations;
import io.restante.server.WildFlyServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.outbox.DeadOutboxEvent;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The tasks of an administrator in WildFly's management console, in a real browser.
 *
 * <p>The system property {@code restante.pictures} names a directory for the pictures of
 * docs/operations/management-console.md. Without it, the test takes no pictures.
 */
@Tag("system")
class ConsoleIT {

  private static Chromium chromium;
  private static Page page;

  @BeforeAll
  static void openBrowser() {
    TestServer.start();
    WildFlyServer server = TestServer.process();
    chromium = new Chromium();
    page =
        chromium.newPage(
            new Browser.NewContextOptions()
                .setHttpCredentials(server.consoleUser(), server.consolePassword())
                .setViewportSize(1_100, 560));
  }

  @AfterAll
  static void closeBrowser() {
    if (chromium != null) {
      chromium.close();
    }
  }

  @Test
  void eventIsCarriedOutWhenItsDeadLetterIsMovedToRedrive() throws SQLException {
    DeadOutboxEvent event = new DeadOutboxEvent();
    open("jms-queue;msg-server=default;name=restante.dlq.ack");
    Locator letter = page.locator(".list-pf-item");
    assertThat(letter).hasCount(1);
    takePicture("console-dead-letters.png");

    letter.locator(".dropdown-toggle").click();
    page.locator("a:text-is('Move'):visible").click();
    Locator queue = page.locator("#jms-message-move-form-other-queue-name-editing");
    queue.pressSequentially("restante.redrive");
    queue.press("Tab");
    Locator move = page.locator(".modal-footer:visible .btn-primary");
    move.waitFor();
    takePicture("console-move.png");
    move.click();

    assertThat(page.locator("h1:text-is('No items')")).isVisible();
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(event.column("state")).isEqualTo("DONE"));
    assertThat(event.home().pendingIds()).containsExactly("m1");
    JsonNode dead = RestClient.admin().get("/admin/outbox").expect(200).json().path("dead");
    assertThat(dead.findValuesAsText("id")).doesNotContain(Long.toString(event.id()));
  }

  @Test
  void consoleShowsTheTimerOfATaskWithItsSchedule() {
    open(
        "ejb3-runtime;deployment=restante.ear;subdeployment=restante-ejb.jar;type=singleton"
            + ";name=MaintenanceTimers");
    page.locator("a:has-text('Timers'):visible").first().click();
    page.locator(".dataTables_filter input:visible").first().fill("publish outbox events");
    page.locator("td:has-text('publish outbox events')").click();
    assertThat(page.locator("text=Day Of Month >> visible=true").first()).isVisible();
    takePicture("console-timers.png");
  }

  @Test
  void consoleShowsTheConfigSourceWithItsOrdinal() {
    open("micro-profile-config");
    Locator source = page.locator("tr:has(td:text-is('restante'))");
    assertThat(source).containsText("350");
    source.click();
    page.locator("text=Ordinal >> visible=true").last().waitFor();
    takePicture("console-config-source.png");
  }

  @Test
  void consoleShowsHowManyConnectionsTheDatasourceHasUsed() {
    open(
        "runtime;path=standalone-server-column~standalone-host-localhost!rss~datasources"
            + "!ds-runtime~non-xa-dsr-restanteds");
    Locator maxUsed = page.locator("text='Max Used' >> xpath=..");
    assertThat(maxUsed).containsText(Pattern.compile("[1-9][0-9]* of [0-9]+"));
    takePicture("console-datasource.png");
  }

  @Test
  void consoleLinksToTheRestanteConsole() {
    open("deployments;path=deployment~dply-restanteear");

    assertThat(page.locator("a[href$='/restante/operator']")).isVisible();
    takePicture("console-link.png");
  }

  /** Opens a page of the console by its fragment, like a bookmark. */
  private static void open(String token) {
    page.navigate("about:blank");
    page.navigate(TestServer.process().consoleUri() + "/index.html#" + token);
  }

  private static void takePicture(String file) {
    String directory = System.getProperty("restante.pictures");
    if (directory == null) {
      return;
    }
    page.mouse().move(0, 0);
    page.screenshot(
        new Page.ScreenshotOptions()
            .setAnimations(ScreenshotAnimations.DISABLED)
            .setPath(Path.of(directory, file)));
  }
}
