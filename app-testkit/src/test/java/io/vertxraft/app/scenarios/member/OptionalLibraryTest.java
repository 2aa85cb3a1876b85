package io.vertxraft.app.scenarios.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.testkit.TestModel;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Programs with a model from {@code RaftModel.of} on the module path do not require the persistent
 * collections.
 */
@Tag("integration")
class OptionalLibraryTest {
  /** Schedules a timer, restarts, and counts the events when it fires. */
  public static final class Program implements Callable<Integer> {
    @Override
    public Integer call() {
      TestModel<Shop> shop = TestModel.of(Shop.MODEL);
      shop.apply(new Shop.Hold("A1", 1_000));
      shop.takeEvents();
      return shop.restart().advance(Duration.ofDays(1)).takeEvents().size();
    }
  }

  @Test
  void aModelWithItsOwnSnapshotsRunsWithoutThem() throws Exception {
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith("org.pcollections.")) {
              throw new ClassNotFoundException(name);
            }
            return super.findClass(name);
          }
        }) {
      Object program = loader.loadClass(Program.class.getName()).getConstructor().newInstance();

      assertThat(((Callable<?>) program).call()).isEqualTo(1);
    }
  }
}
