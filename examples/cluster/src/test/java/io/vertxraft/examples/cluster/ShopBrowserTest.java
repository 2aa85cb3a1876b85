package io.vertxraft.examples.cluster;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.vertx.core.Vertx;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.BrowserPrograms;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("browser")
class ShopBrowserTest {
  private static final double PATIENCE_MS = Await.TIMEOUT_MS;

  private final Vertx vertx = Vertx.vertx();
  private final Output output = new Output();
  private final Set<String> servers = new TreeSet<>();
  private int items;
  private int quotesFromOtherNodes;

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @Test
  void killingAnyNodeLosesNoSession(@TempDir Path directory) throws Exception {
    PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MS);
    int port = FreePorts.next();
    try (LocalCluster cluster = ClusterMain.shop(vertx, directory, port, output).startAll();
        Playwright playwright =
            Playwright.create(
                new Playwright.CreateOptions().setEnv(BrowserPrograms.playwrightEnvironment()))) {
      Page page =
          playwright
              .chromium()
              .launch(
                  new BrowserType.LaunchOptions()
                      .setExecutablePath(BrowserPrograms.chromium())
                      .setArgs(List.of("--no-sandbox", "--disable-gpu")))
              .newPage();
      page.setDefaultTimeout(PATIENCE_MS);
      int starts = ClusterMain.IDS.size();
      output.await("is ready", starts);
      page.navigate("http://127.0.0.1:" + port + "/");
      addPackets(page);
      String session = page.context().cookies().get(0).value;

      for (String id : ClusterMain.IDS) {
        cluster.startAll();
        output.await("is ready", starts++);
        cluster.kill(id);
        addPackets(page);
      }
      assertThat(page.context().cookies().get(0).value).isEqualTo(session);
      assertThat(servers).hasSizeGreaterThan(1);
      assertThat(quotesFromOtherNodes).isPositive();
    }
  }

  private void addPackets(Page page) {
    for (int i = 0; i < 3; i++) {
      page.locator("button").click();
      assertThat(page.locator("#items")).hasText(Integer.toString(++items));
      String server = page.locator("#node").textContent();
      String price = page.locator("#price").textContent();
      servers.add(server);
      quotesFromOtherNodes +=
          price.contains(3 * items + " euros") && !price.contains(server) ? 1 : 0;
    }
  }
}
