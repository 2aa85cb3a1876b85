package io.vertxraft.app.scenarios.releases;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaResult;
import io.vertxraft.app.AppGroups;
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
  static final String HOSTED_GROUP = "service";

  private final Vertx vertx = Vertx.vertx();
  private RaftApp<?> app;
  private RaftHost host;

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
      case "deploy" -> deploy(ServiceRelease.named(words[1]), new JsonObject(words[2]));
      case "host" -> startHost(ServiceRelease.named(words[1]), new JsonObject(words[2]));
      case "create" ->
          host.createGroup(HOSTED_GROUP, new GroupOptions().setReplicas("n1", "n2", "n3"));
      case "exists" -> Future.succeededFuture(node() != null);
      case "status" -> node().status().map(RaftStatus::toJson);
      case "transfer" -> node().transferLeadership(words[1]);
      case "snapshot" -> node().snapshot().mapEmpty();
      case "check" ->
          node().checkReplicas().map(all -> all.stream().map(ReplicaResult::toJson).toList());
      default -> throw new IllegalArgumentException("unknown command: " + words[0]);
    };
  }

  private Future<?> deploy(ServiceRelease release, JsonObject options) {
    app = new RaftApp<>(release.model(), new RaftAppOptions(options));
    return vertx.deployVerticle(app);
  }

  private Future<?> startHost(ServiceRelease release, JsonObject options) {
    return AppGroups.start(vertx, release.model(), new RaftAppOptions(options))
        .map(groups -> host = groups.host())
        .mapEmpty();
  }

  /** Returns null until a host has started its replica. */
  private RaftNode node() {
    return host == null ? app.node() : host.replica(HOSTED_GROUP);
  }
}
