package io.vertxraft.leveldb.impl.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scans of the native engine beside a writer. */
class NativeEngineTest {
  @TempDir Path directory;

  /** Returns a database that fills the gaps between its keys right after creating an iterator. */
  private static DB withRacingWriter(DB db) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          Object result = method.invoke(db, arguments);
          if (result instanceof DBIterator) {
            for (int key = 5; key < 50; key += 10) {
              db.put(new byte[] {(byte) key}, new byte[1]);
            }
          }
          return result;
        };
    return (DB)
        Proxy.newProxyInstance(DB.class.getClassLoader(), new Class<?>[] {DB.class}, handler);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 10 20 30 40",
    "11, 10 20 30 40",
    "20, 20 30 40",
    "21, 20 30 40",
    "39, 30 40",
    "41, 40",
    "99, 40"
  })
  void aScanVisitsEachRecordOnceFromTheRightStart(byte from, String expected) throws IOException {
    DB db = JniDBFactory.factory.open(directory.toFile(), new Options().createIfMissing(true));
    try (Engine engine = new NativeEngine(withRacingWriter(db))) {
      for (int key = 10; key < 50; key += 10) {
        db.put(new byte[] {(byte) key}, new byte[1]);
      }
      List<Byte> seen = new ArrayList<>();

      engine.scan(new byte[] {from}, true, false, (key, value) -> seen.add(key[0]));

      assertThat(seen.stream().map(String::valueOf).collect(Collectors.joining(" ")))
          .isEqualTo(expected);
    }
  }
}
