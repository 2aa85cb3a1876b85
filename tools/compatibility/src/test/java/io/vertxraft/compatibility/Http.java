package io.vertxraft.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** A client of one HTTP port on loopback. */
record Http(int port) {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  record Answer(int status, HttpHeaders headers, Buffer body) {
    String header(String name) {
      return headers.firstValue(name).orElse("");
    }

    JsonObject json() {
      return body.toJsonObject();
    }
  }

  Answer get(String path) {
    return served("GET", path, "");
  }

  /** Repeats a request until it succeeds. */
  Answer served(String method, String path, String body) {
    return Calls.retried(
        () -> {
          Answer answer = call(method, path, body);
          assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isEqualTo(200);
          return answer;
        });
  }

  /** Repeats a POST to the console's API until it succeeds. */
  JsonObject operate(String operation, JsonObject body) {
    HttpRequest request =
        request("POST", "/raft/api/v1/" + operation, body.encode())
            .headers("Content-Type", "application/json", "X-Raft-Console", "1")
            .build();
    return Calls.retried(
        () -> {
          Answer answer = send(request);
          assertThat(answer.status()).as("%s: %s", operation, answer.body()).isEqualTo(200);
          return answer.json();
        });
  }

  Answer call(String method, String path, String body) throws IOException, InterruptedException {
    return send(request(method, path, body).build());
  }

  private HttpRequest.Builder request(String method, String path, String body) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .timeout(Duration.ofMinutes(1))
        .method(method, BodyPublishers.ofString(body));
  }

  private static Answer send(HttpRequest request) throws IOException, InterruptedException {
    HttpResponse<byte[]> response = CLIENT.send(request, BodyHandlers.ofByteArray());
    return new Answer(response.statusCode(), response.headers(), Buffer.buffer(response.body()));
  }
}
