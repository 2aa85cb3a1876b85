package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TenantHostTest {
  private final Vertx vertx = PausingClock.install(Vertx.vertx());

  @AfterEach
  void close() throws Exception {
    vertx.close().await();
  }

  private static int add(TenantHost host, String tenant, int amount) throws Exception {
    return (int) host.write(tenant, Buffer.buffer().appendInt(amount)).await().getLong(0);
  }

  @Test
  void tenantsAreSeparateAndSurviveARedeployment(@TempDir Path data) throws Exception {
    DeploymentOptions options =
        new DeploymentOptions()
            .setConfig(
                new JsonObject()
                    .put("nodeId", "n1")
                    .put("nodes", "n1=127.0.0.1:" + FreePorts.next())
                    .put("data", data.toString()));
    Files.createFile(data.resolve("bootstrap"));
    TenantHost first = new TenantHost();
    String deployment = vertx.deployVerticle(first, options).await();
    first.addTenant("a").await();
    first.addTenant("b").await();
    assertThat(add(first, "a", 1)).isEqualTo(1);
    assertThat(add(first, "b", 10)).isEqualTo(10);
    vertx.undeploy(deployment).await();

    TenantHost second = new TenantHost();
    vertx.deployVerticle(second, options).await();
    second.addTenant("a").await();

    assertThat(add(second, "a", 1)).isEqualTo(2);
  }
}
