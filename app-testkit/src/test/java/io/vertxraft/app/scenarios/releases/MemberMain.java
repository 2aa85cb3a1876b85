package io.vertxraft.app.scenarios.releases;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaResult;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;

/**
 * The process of a member. It answers each line of its input with one line of JSON, and stops
 * gracefully when its input ends.
 */
final class MemberMain {
  private final Vertx vertx = Vertx.vertx();
  private RaftApp<?> app;

  private MemberMain() {}

  public static void main(String[] arguments) throws IOException {
    MemberMain member = new MemberMain();
    // Loads most classes while the process is still a spare.
    Release.TRANSACTIONAL.model();
    new RaftAppOptions().toJson();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      JsonObject answer =
          member
              .run(line.split(" ", 3))
              .map(result -> new JsonObject().put("result", result))
              .otherwise(failure -> new JsonObject().put("failure", failure.toString()))
              .await();
      System.out.println(answer.encode());
    }
    member.vertx.close().await();
    System.exit(0);
  }

  private Future<?> run(String[] words) {
    return switch (words[0]) {
      case "deploy" -> deploy(Release.valueOf(words[1]), new JsonObject(words[2]));
      case "status" -> app.node().status().map(RaftStatus::toJson);
      case "transfer" -> app.node().transferLeadership(words[1]);
      case "snapshot" -> app.node().snapshot().mapEmpty();
      case "check" ->
          app.node().checkReplicas().map(all -> all.stream().map(ReplicaResult::toJson).toList());
      default -> throw new IllegalArgumentException("unknown command: " + words[0]);
    };
  }

  private Future<?> deploy(Release release, JsonObject options) {
    app = new RaftApp<>(release.model(), new RaftAppOptions(options));
    return vertx.deployVerticle(app);
  }
}
