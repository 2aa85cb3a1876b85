package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Command;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.json.JsonFormat;
import io.vertxraft.app.impl.json.values.Checksum;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** For random types and values: a state is rejected, or it behaves the same after a load. */
@Tag("integration")
@SuppressWarnings("deprecation") // the JSON state
class GeneratedStatesTest {
  private static final int TYPES = RandomTypes.PINNED + 20;
  private static final int VALUES_PER_TYPE = 8;

  private static List<Class<?>> types;

  /** The loaded object of each live one. */
  private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();

  @BeforeAll
  static void compile(@TempDir Path directory) throws Exception {
    types = RandomTypes.compile(TYPES, directory, 1);
  }

  private static <S> ModelStateMachine<S> machine(Class<S> type, Object state) {
    RaftModel<S> model = RaftModel.json(type, () -> type.cast(state));
    ModelStateMachine<S> machine = new ModelStateMachine<>(Model.of(model), Worker.INLINE);
    machine.apply(List.of(Command.wakeUp(1, 0).withFormatVersion(machine.formatVersion())));
    return machine;
  }

  @Test
  void aStateIsRejectedOrBehavesTheSameAfterALoad() throws Exception {
    int rejected = 0;
    for (int seed = 0; seed < TYPES * VALUES_PER_TYPE; seed++) {
      Class<?> type = types.get(seed % TYPES);
      RandomTypes values = new RandomTypes(seed);
      values.lossChance = 0.05;
      values.shareChance = 0.3;
      Object live = values.value(type);
      ModelStateMachine<?> machine;
      try {
        machine = machine(type, live);
      } catch (IllegalArgumentException e) {
        assertThat(values.isLossy).as("seed %d: %s", seed, e).isTrue();
        rejected++;
        continue;
      }
      Long checksum = machine.stateChecksum().await();
      MemorySnapshot snapshot = new MemorySnapshot(1, 0);
      machine.saveSnapshot(snapshot.writer()).await();
      machine.loadSnapshot(snapshot.reader()).await();

      assertThat(machine.stateChecksum().await()).as("seed %d", seed).isEqualTo(checksum);
      copies.clear();
      changeAndCompare(type, live, machine.state(), seed, 2);
    }
    assertThat(rejected).isBetween(1, TYPES * VALUES_PER_TYPE / 3);
  }

  /**
   * Adds the same elements to the containers of both trees, and compares them without the library.
   */
  private void changeAndCompare(Type type, Object live, Object loaded, long seed, int changedLevels)
      throws Exception {
    if (live instanceof Optional<?> optional) {
      Type content = ((ParameterizedType) type).getActualTypeArguments()[0];
      changeAndCompare(
          content, optional.orElse(null), ((Optional<?>) loaded).orElse(null), seed, changedLevels);
      return;
    }
    if (live != null && (type instanceof ParameterizedType || types.contains(type))) {
      Object known = copies.put(live, loaded);
      if (known != null) {
        assertThat(loaded).as("seed %d", seed).isSameAs(known);
        return;
      }
      assertThat(loaded).as("seed %d", seed).hasSameClassAs(live);
    }
    if (live != null && type instanceof ParameterizedType generic) {
      if (changedLevels > 0) {
        new RandomTypes(seed).fill(live, generic);
        new RandomTypes(seed).fill(loaded, generic);
      }
      Collection<?> keys = live instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) live;
      Collection<?> loadedKeys =
          loaded instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) loaded;
      assertThat(loadedKeys).as("seed %d", seed).hasSameSizeAs(keys);
      boolean isHashed = live.getClass() == HashMap.class || live.getClass() == HashSet.class;
      Iterator<?> inOrder = loadedKeys.iterator();
      for (Object key : keys) {
        if (isHashed) {
          assertThat(loadedKeys.contains(key)).as("seed %d", seed).isTrue();
        } else {
          changeAndCompare(
              generic.getActualTypeArguments()[0], key, inOrder.next(), seed, changedLevels - 1);
        }
        if (live instanceof Map<?, ?> map) {
          changeAndCompare(
              generic.getActualTypeArguments()[1],
              map.get(key),
              ((Map<?, ?>) loaded).get(key),
              seed,
              changedLevels - 1);
        }
      }
    } else if (live != null && types.contains(type)) {
      for (Field field : RandomTypes.fieldsOf(live.getClass())) {
        changeAndCompare(
            field.getGenericType(), field.get(live), field.get(loaded), seed, changedLevels);
      }
    } else {
      assertThat(loaded).as("seed %d", seed).isEqualTo(live);
    }
  }

  /**
   * CI also runs this test on JDK 25, with an older Jackson. Other numbers need a new format
   * version.
   */
  @Test
  void checksumsAndRepliesAreTheSameOnEveryJdk() throws Exception {
    Checksum states = new Checksum();
    Checksum replies = new Checksum();
    JsonFormat json = JsonFormat.standard();
    for (int seed = 0; seed < 2 * RandomTypes.PINNED; seed++) {
      Class<?> type = types.get(seed % RandomTypes.PINNED);
      Object value = new RandomTypes(seed).value(type);
      states.add(machine(type, value).stateChecksum().await());
      replies.write(json.outputCodec(json.typeOf(type), "a reply").encode(value).getBytes());
    }

    assertThat(List.of(states.value(), replies.value()))
        .containsExactly(-7294484434080008199L, -5403483229745707080L);
  }
}
