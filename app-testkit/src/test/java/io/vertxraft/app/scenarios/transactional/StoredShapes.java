package io.vertxraft.app.scenarios.transactional;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.transactional.CallersTest.Built;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/** Stored classes with the annotations and constructors that applications give them. */
final class StoredShapes {
  /** A stored class that is also the write that stores it. */
  interface Shape extends Write<String> {}

  record Plain(String name, String note) implements Shape {}

  record Primitives(String name, int count, boolean isSet) implements Shape {}

  record Ignored(String name, @JsonIgnore String note) implements Shape {}

  record Derived(String name, @JsonIgnore String note) implements Shape {
    Derived {
      note = note == null ? "of " + name : note;
    }
  }

  record Defaulted(String name, String note) implements Shape {
    Defaulted {
      note = note == null ? "none" : note;
    }
  }

  @JsonIgnoreProperties("note")
  record Listed(String name, String note) implements Shape {}

  record WriteOnly(String name, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String note)
      implements Shape {}

  record ReadOnly(String name, @JsonProperty(access = JsonProperty.Access.READ_ONLY) String note)
      implements Shape {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record NonNull(String name, String note) implements Shape {}

  record NonEmpty(String name, @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> notes)
      implements Shape {
    NonEmpty {
      notes = notes == null ? List.of() : notes;
    }
  }

  record WithOptional(String name, Optional<String> note) implements Shape {}

  @JsonNaming(PropertyNamingStrategies.KebabCaseStrategy.class)
  record Renamed(@JsonProperty("id") String name, @JsonAlias("memo") String longNote)
      implements Shape {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Computed(String name, String note) implements Shape {
    @JsonProperty
    String title() {
      return name + ": " + note;
    }
  }

  /** Has another JSON each time. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Stamped(String name, @JsonIgnore String note) implements Shape {
    private static final AtomicLong CLOCK = new AtomicLong();

    @JsonProperty
    long stamp() {
      return CLOCK.incrementAndGet();
    }
  }

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record AsArray(String name, String note) implements Shape {}

  record Text(@JsonValue String value) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Text {}
  }

  record WithValue(Text name, Text note) implements Shape {}

  record WithBuilder(Built built) implements Shape {}

  static final class Immutable implements Shape {
    private final String name;
    @JsonIgnore private final String note;

    @JsonCreator
    Immutable(@JsonProperty("name") String name, @JsonProperty("note") String note) {
      this.name = name;
      this.note = note;
    }

    @Override
    public String toString() {
      return name + ": " + note;
    }
  }

  sealed interface Status {}

  record Open(String name, @JsonIgnore String note) implements Status {}

  record Sealed(Status status) implements Shape {}

  record Containers(List<Derived> list, Set<NonNull> set, Map<String, Ignored> map)
      implements Shape {}

  /** Each property has the same class, and another JSON. */
  record PerProperty(
      Plain whole,
      @JsonIgnoreProperties("note") Plain ignoring,
      @JsonIncludeProperties("name") Plain including)
      implements Shape {}

  static final class WithoutNulls extends JsonSerializer<Plain> {
    @Override
    public void serialize(Plain value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      out.writeStartObject();
      out.writeStringField("name", value.name());
      if (value.note() != null) {
        out.writeStringField("note", value.note());
      }
      out.writeEndObject();
    }
  }

  record OwnSerializer(@JsonSerialize(using = WithoutNulls.class) Plain plain) implements Shape {}

  static final class ThroughCodec extends JsonDeserializer<Stamped> {
    @Override
    public Stamped deserialize(JsonParser in, DeserializationContext context) throws IOException {
      return in.getCodec().treeToValue(in.readValueAsTree(), Stamped.class);
    }
  }

  record OwnDeserializer(@JsonDeserialize(using = ThroughCodec.class) Stamped stamped)
      implements Shape {}

  record State(
      StateMap<String, Plain> plain,
      StateMap<String, Primitives> primitives,
      StateMap<String, Ignored> ignored,
      StateMap<String, Derived> derived,
      StateMap<String, Defaulted> defaulted,
      StateMap<String, Listed> listed,
      StateMap<String, WriteOnly> writeOnly,
      StateMap<String, ReadOnly> readOnly,
      StateMap<String, NonNull> nonNull,
      StateMap<String, NonEmpty> nonEmpty,
      StateMap<String, WithOptional> withOptional,
      StateMap<String, Renamed> renamed,
      StateMap<String, Computed> computed,
      StateMap<String, Stamped> stamped,
      StateMap<String, AsArray> asArray,
      StateMap<String, WithValue> withValue,
      StateMap<String, WithBuilder> withBuilder,
      StateMap<String, Immutable> immutable,
      StateMap<String, Sealed> sealed,
      StateMap<String, Containers> containers,
      StateMap<String, PerProperty> perProperty,
      StateMap<String, OwnSerializer> ownSerializer,
      StateMap<String, OwnDeserializer> ownDeserializer) {}

  /** Creates each shape from a name, and a note that may be null. */
  static final List<BiFunction<String, String, Shape>> ALL =
      List.of(
          Plain::new,
          (name, note) -> new Primitives(name, note == null ? 0 : 1, note != null),
          Ignored::new,
          Derived::new,
          Defaulted::new,
          Listed::new,
          WriteOnly::new,
          ReadOnly::new,
          NonNull::new,
          (name, note) -> new NonEmpty(name, note == null ? null : List.of(note)),
          (name, note) -> new WithOptional(name, Optional.ofNullable(note)),
          Renamed::new,
          Computed::new,
          Stamped::new,
          AsArray::new,
          (name, note) -> new WithValue(new Text(name), note == null ? null : new Text(note)),
          (name, note) -> new WithBuilder(new Built(name, note, note)),
          Immutable::new,
          (name, note) -> new Sealed(new Open(name, note)),
          (name, note) ->
              new Containers(
                  List.of(new Derived("a", note)),
                  Set.of(new NonNull("a", note)),
                  Map.of("a", new Ignored(name, note))),
          (name, note) ->
              new PerProperty(new Plain(name, note), new Plain(name, null), new Plain(name, null)),
          (name, note) -> new OwnSerializer(new Plain(name, note)),
          (name, note) -> new OwnDeserializer(new Stamped(name, note)));

  private StoredShapes() {}
}
