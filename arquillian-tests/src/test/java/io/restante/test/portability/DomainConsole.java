package io.restante.test.portability;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.restante.test.console.Chromium;
import java.util.UUID;

/** WildFly's console on a domain controller, in a real browser. */
final class DomainConsole {
  private DomainConsole() {}

  /** Uploads the EAR to a server group, with the clicks that the manual lists. */
  static void deploy(Machine machine, String group) {
    String password = UUID.randomUUID().toString();
    machine.run("wildfly/bin/add-user.sh --silent -u operator -p " + password);
    String root = "http://127.0.0.1:" + machine.managementPort() + "/";
    try (Chromium chromium = new Chromium()) {
      Page page =
          chromium.newPage(
              new Browser.NewContextOptions().setHttpCredentials("operator", password));
      page.route(url -> !url.startsWith(root), Route::abort);
      page.navigate(root + "console/index.html#deployments");
      page.locator("#deployment-browse-by").getByText("Server Groups").click();
      page.locator("#deployment-sg").getByText(group).click();
      page.locator("#server-group-deployment-add-actions").click();
      page.locator("#server-group-deployment-upload").click();
      page.locator("#upload-file-input")
          .setInputFiles(machine.home().resolveSibling("restante.ear"));
      Locator next = page.locator("#hal-wizard .modal-footer .btn-primary");
      next.click();
      assertThat(next).containsText("Finish");
      next.click();
      assertThat(page.locator("#hal-wizard")).containsText("Deployment successful");
    }
  }
}
