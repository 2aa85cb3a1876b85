package io.vertxraft.spring;

import io.vertx.core.Vertx;
import io.vertxraft.GracefulStop;
import java.util.Objects;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans that a member and a coordination node share. */
@Configuration(proxyBeanMethods = false)
class VertxConfiguration {
  @Bean(destroyMethod = "")
  @ConditionalOnMissingBean
  Vertx vertx() {
    return Vertx.vertx();
  }

  @Bean
  @ConditionalOnMissingBean
  GracefulStop raftGracefulStop(Vertx vertx) {
    return GracefulStop.of(vertx);
  }

  @Bean
  @ConditionalOnMissingBean
  RaftLifecycle raftLifecycle(ApplicationContext context, GracefulStop stop) {
    return new RaftLifecycle(context, stop);
  }

  /** With a Netty that is only slightly too old, the first HTTP request would fail instead. */
  static void requireNetty() {
    Objects.requireNonNull(io.vertx.core.http.HttpHeaders.ACCEPT);
  }
}
