package io.vertxraft.examples.kv;

import java.io.IOException;
import java.net.URI;

class RootShopPodsTest extends PodsContract {
  RootShopPodsTest() {
    super("shop");
  }

  private String cookies(String name) {
    return directory.resolve(name + ".cookies").toString();
  }

  /** Each attempt starts a new session with one item. */
  @Override
  void awaitWrite(String pod, String name) throws IOException, InterruptedException {
    URI cart = manifest.url("http", "http", "/cart");
    network.await(303, () -> network.call(pod, cart, "-X", "POST", "-c", cookies(name)));
  }

  /** The price must come from the first pod, through which no test reads, over the event bus. */
  @Override
  void awaitRead(String pod, String name) throws IOException, InterruptedException {
    URI page = manifest.url("http", "http", "/");
    network.await(
        200, "That is 3 euros, says shop-0", () -> network.call(pod, page, "-b", cookies(name)));
  }
}
