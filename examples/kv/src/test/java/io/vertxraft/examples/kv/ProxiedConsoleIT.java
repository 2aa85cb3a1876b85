package io.vertxraft.examples.kv;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ClientCertificate;
import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.BrowserPrograms;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console of four server processes in Chromium, behind nginx with a client certificate. */
@Tag("browser")
@Tag("extended")
class ProxiedConsoleIT extends ProcessStory {
  private final int port = FreePorts.next();

  @Test
  void an_operator_confirms_only_what_the_page_has_previewed() throws Exception {
    Nginx.assumeInstalled();
    startServers();
    PlaywrightAssertions.setDefaultAssertionTimeout(Await.TIMEOUT_MS);
    try (ManagedProcess nginx = startNginx();
        Playwright playwright =
            Playwright.create(
                new Playwright.CreateOptions().setEnv(BrowserPrograms.playwrightEnvironment()))) {
      nginx.await("its port", Await.TIMEOUT, this::isListening);
      Browser browser =
          playwright
              .chromium()
              .launch(
                  new BrowserType.LaunchOptions()
                      .setExecutablePath(BrowserPrograms.chromium())
                      .setArgs(List.of("--no-sandbox", "--disable-gpu")));
      Page stranger = browser.newPage(new Browser.NewPageOptions().setIgnoreHTTPSErrors(true));
      Assertions.assertThat(stranger.navigate(origin() + "/raft/").status()).isEqualTo(400);

      Page page = signIn(browser);
      assertThat(page.locator(".banner-state")).hasText("Healthy");
      assertThat(page.locator("#user")).containsText("ops");
      removeAfterAnotherChange(page);
      assertThat(page.locator("#audit")).containsText("ops (127.0.0.1)");
    }
  }

  private void removeAfterAnotherChange(Page page) throws IOException {
    Locator outcome = page.locator("#action-outcome");
    page.click("#membership [data-key=n3] .more");
    page.click("[role=menuitem]:text-is('Remove…')");
    assertThat(outcome).containsText("Fault tolerance: 1 → 1");
    change("n2", JsonObject.of("remove", "n4"));

    page.click("#action-confirm");

    assertThat(outcome).containsText("Not run, because the state has changed");
    assertThat(page.locator("#action-risk")).containsText("drops from 1 to 0");
    assertThat(page.locator("#action-confirm")).isDisabled();
    assertThat(page.locator("#membership tbody tr")).hasCount(3);
    page.check("#action-accept");
    page.click("#action-confirm");
    assertThat(outcome).containsText("Done: Removed n3");
    assertThat(page.locator("#membership tbody tr")).hasCount(2);
  }

  /** Only n1 is behind the proxy. */
  private void startServers() throws Exception {
    Done certificates =
        raftctl("certs", pem(""), "--clients", "ops", "--members", "proxy=127.0.0.1:1");
    Assertions.assertThat(certificates.code()).as(certificates.text()).isZero();
    applyTimeoutMs = Await.TIMEOUT_MS;
    describe("n1", "n2", "n3", "n4");
    Path credentials = Files.writeString(directory.resolve("credentials"), "ops admin proxy");
    addArguments(
        List.of("n1"),
        "--credentials=" + credentials,
        "--trusted-proxies=127.0.0.1",
        "--proxy-user-header=X-Forwarded-User");
    startAll();
  }

  /** Runs the example, with a client certificate in place of its password. */
  private ManagedProcess startNginx() throws IOException {
    String user = "map $ssl_client_s_dn $operator { ~CN=(?<name>[^,]+) $name; }\n";
    String example =
        Files.readString(Path.of("../nginx/raft-kv.conf"))
            .replace("listen 443", "listen 127.0.0.1:" + port)
            .replace("127.0.0.1:8101", "127.0.0.1:" + httpPorts.get("n1"))
            .replace("/etc/nginx/raft-kv/https", pem("proxy"))
            .replace("auth_basic \"vertx-raft\"", "ssl_verify_client on")
            .replace(
                "auth_basic_user_file /etc/nginx/raft-kv/htpasswd",
                "ssl_client_certificate " + pem("ca.crt"))
            .replace("$remote_user", "$operator");
    return Nginx.start(directory, user + example);
  }

  private boolean isListening() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    }
  }

  /** The browser does not know the test's certificate authority. */
  private Page signIn(Browser browser) {
    ClientCertificate certificate =
        new ClientCertificate(origin())
            .setCertPath(Path.of(pem("ops.crt")))
            .setKeyPath(Path.of(pem("ops.key")));
    Page page =
        browser.newPage(
            new Browser.NewPageOptions()
                .setIgnoreHTTPSErrors(true)
                .setClientCertificates(List.of(certificate)));
    page.setDefaultTimeout(Await.TIMEOUT_MS);
    page.navigate(origin() + "/raft/#admin");
    return page;
  }

  private String origin() {
    return "https://127.0.0.1:" + port;
  }

  private String pem(String name) {
    return directory.resolve("certs").resolve(name).toString();
  }
}
