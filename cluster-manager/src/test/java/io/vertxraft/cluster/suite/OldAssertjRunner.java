package io.vertxraft.cluster.suite;

import io.vertx.servicediscovery.impl.DiscoveryImpl;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.runner.notification.RunNotifier;
import org.junit.runners.BlockJUnit4ClassRunner;
import org.junit.runners.model.InitializationError;

/**
 * Runs a test with the AssertJ that the tests of service discovery were compiled against, which is
 * not binary compatible with the current one. The build copies it to {@code target}.
 */
public final class OldAssertjRunner extends BlockJUnit4ClassRunner {
  public OldAssertjRunner(Class<?> test)
      throws InitializationError, IOException, ClassNotFoundException {
    super(new Loader(test).loadClass(test.getName()));
  }

  /** Service discovery finds its service types through the context class loader. */
  @Override
  public void run(RunNotifier notifier) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(getTestClass().getJavaClass().getClassLoader());
    try {
      super.run(notifier);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** Loads the test, service discovery and AssertJ itself; its parent loads the rest. */
  private static final class Loader extends URLClassLoader {
    private final List<String> prefixes;

    Loader(Class<?> test) throws IOException {
      super(
          new URL[] {
            Path.of("target/old-assertj.jar").toRealPath().toUri().toURL(),
            location(test),
            location(test.getSuperclass()),
            location(DiscoveryImpl.class)
          },
          test.getClassLoader());
      this.prefixes = List.of("org.assertj.", test.getName(), "io.vertx.servicediscovery.");
    }

    private static URL location(Class<?> type) {
      return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (prefixes.stream().noneMatch(name::startsWith)) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
      }
    }
  }
}
