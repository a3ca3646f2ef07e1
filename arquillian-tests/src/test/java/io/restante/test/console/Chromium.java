package io.restante.test.console;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A headless browser for one thread. The system property {@code restante.chromium} names one that
 * is not on {@code PATH}.
 */
public final class Chromium implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = Integer.getInteger("restante.browser.patience", 60_000);

  /** Chromium refuses to run in its sandbox as root. */
  private static final boolean SANDBOX = !System.getProperty("user.name").equals("root");

  private final Playwright playwright =
      Playwright.create(
          new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));

  private final Browser browser =
      playwright
          .chromium()
          .launch(
              new BrowserType.LaunchOptions()
                  .setExecutablePath(program())
                  .setChromiumSandbox(SANDBOX));

  /** Opens a page that shares nothing with other pages. */
  public Page newPage(Browser.NewContextOptions options) {
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
    Page page = browser.newContext(options).newPage();
    page.setDefaultTimeout(TIMEOUT_MILLIS);
    return page;
  }

  /** Starts another browser, which keeps its data in the directory. */
  public BrowserContext openProfile(Path directory) {
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
    BrowserType.LaunchPersistentContextOptions options =
        new BrowserType.LaunchPersistentContextOptions()
            .setExecutablePath(program())
            .setChromiumSandbox(SANDBOX);
    BrowserContext context = playwright.chromium().launchPersistentContext(directory, options);
    context.setDefaultTimeout(TIMEOUT_MILLIS);
    return context;
  }

  @Override
  public void close() {
    playwright.close();
  }

  private static Path program() {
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
