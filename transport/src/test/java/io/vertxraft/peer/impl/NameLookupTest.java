package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class NameLookupTest {
  @Test
  void a_lookup_while_vertx_closes_succeeds_and_keeps_nothing() {
    Vertx closing = Vertx.vertx();
    AtomicReference<SocketAddress> found = new AtomicReference<>();
    closing
        .deployVerticle(
            new VerticleBase() {
              @Override
              public Future<?> stop() {
                return NameLookup.find(closing, "localhost", 1).onSuccess(found::set);
              }
            })
        .await();

    closing.close().await();

    assertThat(found.get().hostName()).isEqualTo("localhost");
    assertThat(NameLookup.LOOKUPS).doesNotContainKey(closing);
  }
}
