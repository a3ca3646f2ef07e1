package io.restante.test.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ScreenshotAnimations;
import io.restante.server.WildFlyServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.outbox.DeadOutboxEvent;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The tasks of an administrator in WildFly's management console, in a real browser.
 *
 * <p>The system property {@code restante.pictures} names a directory for the pictures of
 * docs/operations/management-console.md. Without it, the test takes no pictures. {@code
 * restante.chromium} names a browser that is not on {@code PATH}.
 */
@Tag("system")
class ConsoleIT {

  private static final int PAGE_LOAD_MILLIS = 60_000;

  private static Playwright playwright;
  private static Page page;

  @BeforeAll
  static void openBrowser() {
    TestServer.start();
    WildFlyServer server = TestServer.process();
    playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    Browser browser =
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(chromium())
                    // Chromium refuses to run in its sandbox as root.
                    .setChromiumSandbox(!System.getProperty("user.name").equals("root")));
    page =
        browser
            .newContext(
                new Browser.NewContextOptions()
                    .setHttpCredentials(server.consoleUser(), server.consolePassword())
                    .setViewportSize(1_100, 560))
            .newPage();
    page.setDefaultTimeout(PAGE_LOAD_MILLIS);
    PlaywrightAssertions.setDefaultAssertionTimeout(PAGE_LOAD_MILLIS);
  }

  @AfterAll
  static void closeBrowser() {
    if (playwright != null) {
      playwright.close();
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

  private static Path chromium() {
    String given = System.getProperty("restante.chromium");
    if (given != null) {
      return Path.of(given);
    }
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .map(directory -> Path.of(directory, "chromium"))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "Chromium is not on PATH. Install Debian's package chromium, or name the"
                        + " browser with -Drestante.chromium=…"));
  }
}
