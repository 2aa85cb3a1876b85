package io.vertxraft.examples.embed;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.StateMachine;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the README shows compiles and works as it stands, on event loops. */
class ReadmeTest {
  private static final long WAIT_SECONDS = 30;

  /** What an editor adds to the README's code. */
  private static final String IMPORTS =
      """
      import io.vertx.core.*;
      import io.vertx.core.buffer.Buffer;
      import io.vertx.core.eventbus.Message;
      import io.vertx.ext.web.Router;
      import io.vertxraft.*;
      import io.vertxraft.console.RaftConsole;
      import io.vertxraft.grpc.GrpcTransport;
      import io.vertxraft.leveldb.*;
      """;

  private final Vertx vertx = Vertx.vertx();
  @TempDir private Path directory;

  @AfterEach
  void close() throws Exception {
    vertx.close().await(WAIT_SECONDS, TimeUnit.SECONDS);
  }

  /** The README's block of this language that has these words in it. */
  private static String shown(String language, String words) throws IOException {
    Matcher blocks =
        Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(root().resolve("README.md")));
    while (blocks.find()) {
      if (blocks.group(1).contains(words)) {
        return blocks.group(1);
      }
    }
    throw new AssertionError("the README shows no " + words);
  }

  private Class<?> compiled(String name, String code) throws Exception {
    Path source = directory.resolve(name + ".java");
    Files.writeString(source, IMPORTS + code);
    int problems =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                directory.toString(),
                source.toString());
    assertThat(problems).as("problems with the README's code").isZero();
    URL[] classes = {directory.toUri().toURL()};
    return new URLClassLoader(classes, getClass().getClassLoader()).loadClass(name);
  }

  @Test
  void threeOfItsVerticlesCountTogether() throws Exception {
    String code = shown("java", "public class CounterVerticle");
    assertThat(code.lines().count()).isLessThanOrEqualTo(36);
    Class<?> verticle = compiled("CounterVerticle", code);
    JsonObject config = new JsonObject(shown("json", "\"members\""));
    JsonArray members = config.getJsonObject("raft").getJsonArray("members");
    for (int i = 0; i < members.size(); i++) {
      members.getJsonObject(i).put("port", FreePorts.next());
    }

    for (int i = 1; i <= members.size(); i++) {
      JsonObject own = config.copy().put("data", directory.resolve("n" + i).toString());
      own.getJsonObject("raft").put("nodeId", "n" + i);
      vertx
          .deployVerticle(
              (VerticleBase) verticle.getConstructor().newInstance(),
              new DeploymentOptions().setConfig(own))
          .await(WAIT_SECONDS, TimeUnit.SECONDS);
    }
    long total = 0;
    for (int i = 1; i <= members.size(); i++) {
      total = addOnceALeaderIsKnown("counter.n" + i, 10, total);
    }

    assertThat(total).isEqualTo(30);
  }

  /**
   * A rejected command is certainly not in the log: sending it again adds nothing twice. What has
   * become of one whose leader was deposed, the next total tells.
   */
  private long addOnceALeaderIsKnown(String address, int amount, long before) throws Exception {
    for (int attempt = 0; attempt < 300; attempt++) {
      try {
        return vertx
            .eventBus()
            .<Long>request(address, amount)
            .await(WAIT_SECONDS, TimeUnit.SECONDS)
            .body();
      } catch (ReplyException e) {
        assertThat(e.getMessage()).containsAnyOf("does not lead", "may still be applied");
        if (amount > 0 && !e.getMessage().contains("does not lead")) {
          long total = addOnceALeaderIsKnown(address, 0, before);
          if (total != before) {
            return total;
          }
        }
        vertx.timer(100, TimeUnit.MILLISECONDS).await(WAIT_SECONDS, TimeUnit.SECONDS);
      }
    }
    throw new AssertionError("no leader within 30 s");
  }

  @Test
  void itsLineAddsThePageToARouter() throws Exception {
    Class<?> mount =
        compiled(
            "Mount",
            "public class Mount { public static void on(Vertx vertx, Router router, RaftNode node)"
                + " {\n"
                + shown("java", "RaftConsole.create")
                + "}}");
    RaftVerticle member =
        new RaftVerticle(
            new RaftOptions().setNodeId("n1").setMembers(List.of(new Member("n1", "local", 1))),
            StateMachine.of(command -> command.payload()),
            new MemoryStorage(),
            new LocalNetwork().transport());
    vertx.deployVerticle(member).await(WAIT_SECONDS, TimeUnit.SECONDS);
    Promise<Integer> port = Promise.promise();
    Context eventLoop = vertx.getOrCreateContext();
    eventLoop.runOnContext(
        now -> {
          Router router = Router.router(vertx);
          try {
            mount
                .getMethod("on", Vertx.class, Router.class, RaftNode.class)
                .invoke(null, vertx, router, member.node());
          } catch (ReflectiveOperationException e) {
            port.fail(e);
            return;
          }
          vertx
              .createHttpServer()
              .requestHandler(router)
              .listen(0, "127.0.0.1")
              .onComplete(server -> port.complete(server.actualPort()), port::fail);
        });

    HttpClientResponse page =
        vertx
            .createHttpClient()
            .request(
                HttpMethod.GET,
                port.future().await(WAIT_SECONDS, TimeUnit.SECONDS),
                "127.0.0.1",
                "/raft/api/v1/state")
            .compose(HttpClientRequest::send)
            .await(WAIT_SECONDS, TimeUnit.SECONDS);

    assertThat(page.statusCode()).isEqualTo(200);
  }

  private static Path root() {
    Path path = Path.of("").toAbsolutePath();
    while (!Files.exists(path.resolve(".mvn"))) {
      path = path.getParent();
    }
    return path;
  }
}
