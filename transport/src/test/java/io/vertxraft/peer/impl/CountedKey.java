package io.vertxraft.peer.impl;

import io.vertx.core.Vertx;
import io.vertx.core.net.KeyCertOptions;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;

/** A key that counts how often it is loaded, which every client and server does that is made. */
final class CountedKey implements KeyCertOptions {
  final AtomicInteger loads = new AtomicInteger();
  private final KeyCertOptions key;

  CountedKey(KeyCertOptions key) {
    this.key = key;
  }

  @Override
  public KeyCertOptions copy() {
    return this;
  }

  @Override
  public KeyManagerFactory getKeyManagerFactory(Vertx vertx) throws Exception {
    loads.incrementAndGet();
    return key.getKeyManagerFactory(vertx);
  }

  @Override
  public Function<String, KeyManagerFactory> keyManagerFactoryMapper(Vertx vertx) throws Exception {
    return key.keyManagerFactoryMapper(vertx);
  }
}
