package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.types.CallerClasses;
import io.vertxraft.app.scenarios.transactional.StoredShapes.ReadOnly;
import io.vertxraft.app.scenarios.transactional.StoredShapes.Shape;
import io.vertxraft.app.scenarios.transactional.StoredShapes.State;
import io.vertxraft.app.scenarios.transactional.StoredShapes.WriteOnly;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** With one release of an application, the rule for callers changes no row and no reply. */
class OneReleaseTest {
  /** Switches the rule off: the leader sees no stored class, because the handler decodes it. */
  record Opaque(String tag, String json) implements Write<String> {}

  static Stream<Named<ObjectMapper>> mappers() {
    return CallersTest.mappers();
  }

  @ParameterizedTest
  @MethodSource("mappers")
  void everyShapeIsStoredAsWithoutTheRule(ObjectMapper mapper) {
    RaftModel<State> model = saving(RaftModel.transactional(mapper, State.class));
    // A managed model encodes a write as release 0.0.7 does.
    RaftModel<State> earlier = saving(RaftModel.managed(mapper, State.class));
    RaftModel<State> reference =
        model.write(
            "opaque",
            Opaque.class,
            (s, w, ctx) -> save(s, writeOf(model, w.tag()).decode(Buffer.buffer(w.json()))));
    Leader<State> with = new Leader<>(model);
    Leader<State> without = new Leader<>(reference);

    for (BiFunction<String, String, Shape> shape : StoredShapes.ALL) {
      Shape set = shape.apply("ada", "note");
      Shape unset = shape.apply("grace", null);
      boolean isRefusedBy007 = set instanceof WriteOnly || set instanceof ReadOnly;
      for (Frame frame :
          List.of(
              Leader.frameOf(model, set),
              Leader.frameOf(model, unset),
              Leader.frameOf(model, set),
              unchecked(earlier, unset),
              isRefusedBy007 ? Leader.frameOf(model, set) : unchecked(earlier, set))) {
        Opaque opaque = new Opaque(frame.tag(), frame.payload().toString());

        assertThat(with.apply(frame).toString())
            .as("the reply to %s", opaque)
            .isEqualTo(without.apply(Leader.frameOf(reference, opaque)).toString());
        assertThat(rowsOf(with.state(), set).get("key"))
            .as("the row after %s", opaque)
            .hasToString(rowsOf(without.state(), set).get("key").toString());
        assertSameClasses(model, frame);
      }
    }
    assertThat(with.dropped()).isNull();
  }

  /** Returns a frame that may omit a hidden component, which a caller of this release refuses. */
  private static Frame unchecked(RaftModel<State> model, Shape shape) {
    Registered<State> write = Model.completed(model).writeOf(shape);
    return new Frame(write.since(), write.tag(), write.encode(shape), null);
  }

  /** A further property would fail the call once the row has a value of a later release. */
  private static void assertSameClasses(RaftModel<State> model, Frame frame) {
    Registered<State> write = writeOf(model, frame.tag());
    CallerClasses caller =
        write.encoding().stored().callerOf(frame.payload(), write.decode(frame.payload()));
    assertThat(caller.hasFurther() || caller.lacksAny()).as("%s differs", frame).isFalse();
  }

  private static Registered<State> writeOf(RaftModel<State> model, String tag) {
    return Model.of(model).tagged(Kind.WRITE, tag);
  }

  private static RaftModel<State> saving(RaftModel<State> empty) {
    RaftModel<State> model = empty;
    for (BiFunction<String, String, Shape> shape : StoredShapes.ALL) {
      Shape sample = shape.apply("ada", null);
      model = model.write(nameOf(sample), sample.getClass(), (s, w, ctx) -> save(s, w));
    }
    return model;
  }

  private static String save(State state, Object value) {
    rowsOf(state, value).put("key", value);
    return rowsOf(state, value).get("key").toString();
  }

  private static String nameOf(Object value) {
    String name = value.getClass().getSimpleName();
    return Character.toLowerCase(name.charAt(0)) + name.substring(1);
  }

  @SuppressWarnings("unchecked") // each map has the name of its values' class
  private static StateMap<String, Object> rowsOf(State state, Object value) {
    try {
      return (StateMap<String, Object>) State.class.getDeclaredMethod(nameOf(value)).invoke(state);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the state has no map for " + value, e);
    }
  }
}
