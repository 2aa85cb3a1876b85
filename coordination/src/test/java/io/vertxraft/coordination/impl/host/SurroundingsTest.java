package io.vertxraft.coordination.impl.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SurroundingsTest {
  @Test
  void theLibrarysClassLoaderFollowsThatOfTheContext() {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
    try {
      assertThat(Surroundings.current().loaders())
          .startsWith(ClassLoader.getPlatformClassLoader(), Surroundings.class.getClassLoader());
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }
}
