package bank;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;

/** Runs one member in a temporary directory, whatever the configuration files say. */
@SpringBootTest(
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
    properties = {"raft.temporary=true", "management.endpoint.health.show-details=always"})
class BankTest {
  @Value("${local.server.port}")
  private int port;

  private HttpResponse<String> call(String method, String path) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void depositsAreAppliedOrRefused() throws Exception {
    assertThat(call("POST", "/accounts/ada/5").body()).isEqualTo("5");
    assertThat(call("POST", "/accounts/ada/-1").statusCode()).isEqualTo(422);
    assertThat(call("GET", "/accounts/ada").body()).isEqualTo("5");
    assertThat(call("GET", "/actuator/health/readiness").body()).contains("is ready");
    assertThat(call("GET", "/actuator/metrics").body()).contains("raft.term");
  }
}
