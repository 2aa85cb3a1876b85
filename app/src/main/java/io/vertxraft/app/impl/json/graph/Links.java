package io.vertxraft.app.impl.json.graph;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import io.vertxraft.app.impl.json.graph.Marks.Mark;
import io.vertxraft.app.impl.json.values.Fields;
import io.vertxraft.app.impl.json.values.Fingerprint;
import io.vertxraft.app.impl.json.values.Sharing;
import io.vertxraft.app.impl.json.values.Sharing.Role;
import io.vertxraft.app.impl.json.values.ValueTypes;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Loads the {@linkplain Sharing linked} objects of a state. A second parser collects their
 * definitions as far as needed, and each is read at the first place that needs it, so a migration
 * may reorder them.
 *
 * <p>The application has closed each cycle by changing a field or a container, and so does a load:
 * it creates an object without these, and completes them afterwards. Sets and queues are filled
 * last, because they may hash or compare any field. Code outside a cycle sees only complete
 * objects. A verification finds the {@link Arguments} that suit the constructors.
 */
public final class Links {

  /** Work that waits until an object exists. */
  interface Task {
    void run() throws IOException;
  }

  /** A property that is set after its object has been created. */
  private record Assignment(
      SettableBeanProperty property, Marks.Tokens value, GraphReader.Step step) {}

  /**
   * What a constructor gets for the other objects of its cycle. The ordinals are part of snapshots.
   */
  enum Arguments {
    /** Null for a variable field, which needs the least recursion. */
    NULLS,
    /** The objects, and containers that are filled later. */
    OBJECTS,
    /** Also the elements of containers. */
    ELEMENTS
  }

  /** An object that is being created. */
  private static final class Creation {
    final List<Assignment> later = new ArrayList<>();
    final Arguments arguments;

    /** Whether a constructor or a setter gets a part of the cycle. */
    boolean runsCode;

    Creation(Arguments arguments) {
      this.arguments = arguments;
    }
  }

  /** A setter that is not called for a value that is assigned later. */
  @SuppressWarnings("serial")
  static final class Setter extends SettableBeanProperty.Delegating {
    Setter(SettableBeanProperty standard) {
      super(standard);
    }

    @Override
    protected SettableBeanProperty withDelegate(SettableBeanProperty other) {
      return new Setter(other);
    }

    @Override
    public void deserializeAndSet(JsonParser in, DeserializationContext context, Object owner)
        throws IOException {
      if (in instanceof Marks.Input || !in.currentToken().isStructStart()) {
        delegate.deserializeAndSet(in, context, owner);
      } else {
        set(owner, deserialize(in, context));
      }
    }

    @Override
    public void set(Object owner, Object value) throws IOException {
      if (value != LATER) {
        delegate.set(owner, value);
      }
    }
  }

  private static final Object LATER = new Object();

  private final JsonParser ahead;
  private final Arguments arguments;

  /** Null unless the load is a verification. */
  private final List<Task> checks;

  private final Map<Integer, Marks.Tokens> definitions = new HashMap<>();
  private final BitSet collected = new BitSet();
  private final BitSet cyclic = new BitSet();
  private final Set<Integer> unfinished = new HashSet<>();
  private final Deque<Task> tasks = new ArrayDeque<>();
  private final Deque<Task> lastTasks = new ArrayDeque<>();
  private Creation creation;
  private boolean isWithinCycle;
  private boolean hasFailed;

  public Links(JsonParser ahead, Arguments arguments, boolean isVerification) {
    this.ahead = ahead;
    this.arguments = arguments;
    this.checks = isVerification ? new ArrayList<>() : null;
  }

  boolean isBeingCreated(int id) {
    return unfinished.contains(id);
  }

  /** Reads ahead until a definition has been collected, or to the end. */
  private void find(int id) throws IOException {
    while (!collected.get(id) && ahead.nextToken() != null) {
      if (GraphReader.markAt(ahead).role() != Role.COPY) {
        collect(ahead);
      }
    }
  }

  /** Consumes a link. A definition is stored with empty values in place of the links within it. */
  private void collect(JsonParser in) throws IOException {
    Mark mark = GraphReader.markAt(in);
    if (mark.role() == Role.REFERENCE) {
      in.skipChildren();
      return;
    }
    Marks.Tokens tokens = new Marks.Tokens(in, null);
    definitions.put(mark.id(), tokens);
    collected.set(mark.id());
    cyclic.set(mark.id(), mark.role() == Role.CYCLIC);
    tokens.copy(in, mark.as(Role.COPY, 0));
    boolean hasId = mark.definesObject() && in.isExpectedStartObjectToken();
    int open = in.currentToken().isStructStart() ? 1 : 0;
    if (hasId) {
      in.nextValue();
    }
    // Another place may declare the sealed supertype.
    boolean needsType = hasId && !mark.type().equals(Sharing.OBJECT);
    for (; open > 0; needsType = false) {
      JsonToken token = in.nextToken();
      if (needsType && !Mark.TYPE.equals(in.currentName())) {
        tokens.writeStringField(Mark.TYPE, mark.type().substring(Sharing.OBJECT.length()));
      }
      tokens.copyCurrentEvent(in);
      if (GraphReader.markAt(in).role() == Role.COPY) {
        open += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      } else {
        collect(in);
        if (token.isStructStart()) {
          tokens.copyCurrentEvent(in);
        }
      }
    }
  }

  /**
   * Reads the definition of a link.
   *
   * @param isTagged whether the step expects the name of a subtype
   * @param registering the step, followed by the registration of its result
   */
  Object resolve(
      int id, boolean isTagged, JsonParser at, GraphReader.Step step, GraphReader.Step registering)
      throws IOException {
    find(id);
    Marks.Tokens tokens = definitions.get(id);
    if (tokens == null) {
      throw JsonMappingException.from(
          at,
          format(
              "the object %d of a \"@ref\" is missing or has another type: a migration must keep its definition, and a serializer must not replace it",
              id));
    }
    Mark mark = GraphReader.markAt(tokens.open());
    boolean skipsTag = !isTagged && mark.definesObject() && !mark.type().equals(Sharing.OBJECT);
    if (!cyclic.get(id) || !mark.definesObject()) {
      return registering.read(open(tokens, skipsTag));
    }

    if (!unfinished.add(id) || unfinished.size() > Fingerprint.DEPTH_MAX) {
      throw JsonMappingException.from(
          at,
          "the constructors of a cycle need each other's objects: close the cycle with a field that no constructor sets");
    }
    boolean isOutermost = !isWithinCycle;
    isWithinCycle = true;
    Creation outer = creation;
    Object object = create(tokens, skipsTag, registering, arguments);
    creation.later.forEach(each -> assignLater(object, each));
    if (checks != null && creation.runsCode && !unsavedFields(object).isEmpty()) {
      checks.add(() -> compareUnsaved(object, open(tokens, skipsTag), step));
    }
    creation = outer;
    unfinished.remove(id);
    definitions.remove(id);
    while (isOutermost && !(tasks.isEmpty() && lastTasks.isEmpty())) {
      (tasks.isEmpty() ? lastTasks : tasks).remove().run();
    }
    isWithinCycle = !isOutermost;
    return object;
  }

  private static JsonParser open(Marks.Tokens tokens, boolean skipsTag) throws IOException {
    JsonParser parser = tokens.open();
    if (skipsTag && parser.isExpectedStartObjectToken()) {
      parser.nextValue();
      parser.nextToken();
    }
    return parser;
  }

  /** Only an attempt shows whether a constructor accepts null or an empty container. */
  private Object create(
      Marks.Tokens tokens, boolean skipsTag, GraphReader.Step step, Arguments given)
      throws IOException {
    creation = new Creation(given);
    try {
      return step.read(open(tokens, skipsTag));
    } catch (JsonMappingException e) {
      hasFailed |= given == Arguments.ELEMENTS;
      if (hasFailed) {
        throw e;
      }
      return create(tokens, skipsTag, step, Arguments.values()[given.ordinal() + 1]);
    }
  }

  private void assignLater(Object object, Assignment assignment) {
    SettableBeanProperty property = assignment.property();
    (hasComparator(property) ? lastTasks : tasks)
        .add(
            () -> {
              Object value = assignment.step().read(assignment.value().open());
              if (property instanceof Setter && property.getType().isContainerType()) {
                lastTasks.add(() -> property.set(object, value));
              } else {
                property.set(object, value);
              }
            });
  }

  private static boolean hasComparator(SettableBeanProperty property) {
    return property instanceof StateContainers.Initialized field && field.hasComparator;
  }

  /**
   * Fails if a constructor or setter has derived a field from an incomplete cycle. May change the
   * state.
   */
  public void check() throws IOException {
    for (Task each : List.copyOf(checks)) {
      each.run();
    }
  }

  private static List<Field> unsavedFields(Object object) {
    return Fields.fieldsOf(object.getClass()).filter(Fields::isUnsaved).toList();
  }

  /**
   * Creates an object again, now from complete ones. The original may have caches in such fields.
   */
  private static void compareUnsaved(Object object, JsonParser definition, GraphReader.Step step)
      throws IOException {
    Object again;
    try {
      again = step.read(definition);
    } catch (JsonMappingException rejectsDuplicate) {
      return;
    }
    for (Field field : unsavedFields(object)) {
      Object first = Fields.valueOf(field, object);
      Object second = Fields.valueOf(field, again);
      if (first == object
          ? second != object && second != again
          : !summary(first).equals(summary(second))) {
        throw JsonMappingException.from(
            definition,
            format(
                "%s.%s is computed from a cycle that a load has not yet completed: save the field, or compute it where it is used",
                field.getDeclaringClass().getSimpleName(), field.getName()));
      }
    }
  }

  /** Calls no {@code equals} of the application, which may follow the cycle. */
  private static Object summary(Object value) {
    if (value instanceof Map<?, ?> map) {
      return List.of(summary(map.keySet()), summary(map.values()));
    }
    if (value instanceof Collection<?> all) {
      return all.stream().mapToLong(each -> Fingerprint.mix(0, summary(each).hashCode())).sum();
    }
    if (value != null && value.getClass().isArray()) {
      return summary(
          IntStream.range(0, Array.getLength(value)).mapToObj(at -> Array.get(value, at)).toList());
    }
    return value == null || value instanceof Enum || ValueTypes.of(value.getClass()) != null
        ? String.valueOf(value)
        : value.getClass();
  }

  /**
   * Reads the value of a property, or returns a placeholder and assigns it once its object exists.
   */
  Object readProperty(SettableBeanProperty property, JsonParser parser, GraphReader.Step step)
      throws IOException {
    Creation owner = creation;
    if (owner == null || !parser.currentToken().isStructStart() || property.getMember() == null) {
      return step.read(parser);
    }
    int id = GraphReader.markAt(parser).id();
    Marks.Tokens value = buffer(parser);
    if (!refersTo(value, cyclic::get) && !(hasComparator(property) && !owner.later.isEmpty())) {
      creation = null;
      Object read = step.read(value.open());
      creation = owner;
      return read;
    }
    // Within a wrapper that names its subtype, Jackson reads the owner itself as this property.
    boolean isOwner =
        id == 0 && property.hasValueTypeDeserializer() && !property.getType().isContainerType();
    owner.runsCode |= property instanceof CreatorProperty || property instanceof Setter;
    boolean canWait =
        !(property instanceof CreatorProperty)
            || unfinished.contains(id)
            || (owner.arguments == Arguments.NULLS && isVariable(property));
    if (isOwner || !canWait || property.getMember().getDeclaringClass().isRecord()) {
      return step.read(value.open());
    }
    owner.later.add(new Assignment(property, value, step));
    return property instanceof Setter ? LATER : null;
  }

  private static boolean isVariable(SettableBeanProperty property) {
    return Arrays.stream(property.getMember().getDeclaringClass().getDeclaredFields())
        .anyMatch(
            field ->
                field.getName().equals(property.getName())
                    && !Modifier.isFinal(field.getModifiers()));
  }

  /** Fills a mutable container, now or once the objects in it exist. */
  @SuppressWarnings("unchecked") // the deserializer supplies the declared types
  void fill(Object container, JsonParser parser, Function<Object, GraphReader.Step> into)
      throws IOException {
    Marks.Tokens elements = isWithinCycle ? buffer(parser) : null;
    boolean isNeeded = creation != null && creation.arguments == Arguments.ELEMENTS;
    if (elements == null || !refersTo(elements, isNeeded ? unfinished::contains : cyclic::get)) {
      into.apply(container).read(elements == null ? parser : elements.open());
    } else if (container instanceof List || container instanceof Map) {
      tasks.add(() -> into.apply(container).read(elements.open()));
    } else {
      List<Object> read = new ArrayList<>();
      tasks.add(() -> into.apply(read).read(elements.open()));
      lastTasks.add(() -> ((Collection<Object>) container).addAll(read));
    }
  }

  private static Marks.Tokens buffer(JsonParser parser) throws IOException {
    Marks.Tokens tokens = new Marks.Tokens(parser, null);
    tokens.copyCurrentStructure(parser);
    return tokens;
  }

  private boolean refersTo(Marks.Tokens tokens, IntPredicate ids) throws IOException {
    JsonParser parser = tokens.open();
    do {
      Mark mark = GraphReader.markAt(parser);
      if (mark.role() != Role.COPY) {
        find(mark.id());
        if (ids.test(mark.id())) {
          return true;
        }
      }
    } while (parser.nextToken() != null);
    return false;
  }
}
