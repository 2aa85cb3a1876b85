package io.vertxraft.leveldb;

import io.vertx.core.Future;
import io.vertxraft.leveldb.impl.directory.DiskQuota;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.Launcher;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Small steps the tests share. Groups live on the thread that calls. */
final class TestLog {
  static final GroupIdentity GROUP = new GroupIdentity("c", "g1", "n1");

  /** The system property that selects the engine of all tests: native, the default, or java. */
  static final String ENGINE_PROPERTY = "storage.engine";

  static final StorageEngine ENGINE =
      StorageEngine.valueOf(System.getProperty(ENGINE_PROPERTY, "native").toUpperCase(Locale.ROOT));

  private TestLog() {}

  static LevelDbOptions options(Path directory) {
    return new LevelDbOptions().setDirectory(directory.toString()).setEngine(ENGINE);
  }

  /** Returns a quota that limits nothing. */
  static DiskQuota noQuota(Path directory) {
    return new DiskQuota(
        directory, options(directory).settings(), home -> Long.MAX_VALUE, System::nanoTime);
  }

  /** Returns each engine for half of the numbers, unless {@link #ENGINE_PROPERTY} selects one. */
  static StorageEngine eitherEngine(long number) {
    return System.getProperty(ENGINE_PROPERTY) == null && number % 2 != 0
        ? StorageEngine.JAVA
        : ENGINE;
  }

  static <T> T await(Future<T> future) throws Exception {
    try {
      return future
          .toCompletionStage()
          .toCompletableFuture()
          .get(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  static GroupStorage open(LevelDbStorage storage) throws Exception {
    return await(storage.open(GROUP, Runnable::run));
  }

  static StorageWrite append(long from, long to, long term, int payloadBytes) {
    return new StorageWrite(null, 0, entries(from, to, term, payloadBytes));
  }

  static List<LogEntry> entries(long from, long to, long term, int payloadBytes) {
    return entries(GROUP, from, to, term, payloadBytes);
  }

  static List<LogEntry> entries(
      GroupIdentity group, long from, long to, long term, int payloadBytes) {
    EntryCodec codec = new EntryCodec(group.groupId());
    List<LogEntry> entries = new ArrayList<>();
    for (long index = from; index <= to; index++) {
      byte[] payload = new byte[payloadBytes];
      for (int i = 0; i < payloadBytes; i++) {
        payload[i] = (byte) (index * 31 + term * 7 + i * 13);
      }
      entries.add(codec.encode(index, term, EntryType.COMMAND, payload));
    }
    return entries;
  }

  /**
   * Makes the writer wait until the returned latch is released, so that what is written meanwhile
   * forms one batch: the context of a stranger keeps it, who is refused.
   */
  static CountDownLatch holdWriter(LevelDbStorage storage) throws InterruptedException {
    CountDownLatch held = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    storage.open(
        new GroupIdentity("c", "holds-the-writer", "stranger"),
        task -> {
          held.countDown();
          try {
            release.await();
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
          task.run();
        });
    held.await();
    return release;
  }

  /** Describes a JVM that runs a class of the tests with the selected engine. */
  static Launcher jvm(Class<?> main, List<String> jvmOptions) {
    Launcher java =
        Launcher.jdkTool("java")
            .arguments(Launcher.LIGHT_JVM)
            .arguments("-cp", System.getProperty("java.class.path"));
    if (System.getProperty(ENGINE_PROPERTY) != null) {
      java.arguments("-D" + ENGINE_PROPERTY + "=" + ENGINE);
    }
    return java.arguments(jvmOptions).arguments(main.getName());
  }

  /** Returns a loader of this JVM's class path that shares only the classes of the JDK. */
  static URLClassLoader isolatedLoader() throws MalformedURLException {
    List<URL> urls = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
