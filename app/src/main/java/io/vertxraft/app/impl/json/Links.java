package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import io.vertxraft.app.impl.json.Marks.Mark;
import io.vertxraft.app.impl.json.Marks.Role;
import java.io.IOException;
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

/**
 * Loads the {@linkplain Sharing linked} objects of a state. Their definitions are collected first,
 * and each is read at the first place that needs it, so a migration may reorder them.
 *
 * <p>The application has closed each cycle by changing a field or a container, and so does a load:
 * it creates an object without these, and completes them afterwards. Sets and queues are filled
 * last, because they may hash or compare any field. Code outside a cycle sees only complete
 * objects.
 */
final class Links {

  /** Work that waits until an object exists. */
  interface Task {
    void run() throws IOException;
  }

  /** A property that is set after its object has been created. */
  private record Assignment(
      SettableBeanProperty property, Marks.Tokens value, GraphReader.Step step) {}

  /** An object that is being created. */
  private record Creation(List<Assignment> later, boolean takesNulls) {}

  private final Map<Integer, Marks.Tokens> definitions = new HashMap<>();
  private final BitSet cyclic = new BitSet();
  private final Set<Integer> unfinished = new HashSet<>();
  private final Deque<Task> tasks = new ArrayDeque<>();
  private final Deque<Task> lastTasks = new ArrayDeque<>();
  private Creation creation;
  private boolean isWithinCycle;
  private boolean hasFailed;

  /** Collects the definitions in a state's JSON. */
  Links(JsonParser in) throws IOException {
    while (in.nextToken() != null) {
      if (GraphReader.markAt(in).role() != Role.COPY) {
        collect(in);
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
    cyclic.set(mark.id(), mark.role() == Role.CYCLIC);
    tokens.copy(in, mark.as(Role.COPY, 0));
    boolean hasId = mark.definesObject() && in.isExpectedStartObjectToken();
    int open = in.currentToken().isStructStart() ? 1 : 0;
    if (hasId) {
      in.nextValue();
    }
    // Another place may declare the sealed supertype.
    boolean needsType = hasId && !mark.type().equals(Mark.OBJECT);
    for (; open > 0; needsType = false) {
      JsonToken token = in.nextToken();
      if (needsType && !Mark.TYPE.equals(in.currentName())) {
        tokens.writeStringField(Mark.TYPE, mark.type().substring(Mark.OBJECT.length()));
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
   * Reads the definition of a link. The step registers its result.
   *
   * @param isTagged whether the step expects the name of a subtype
   */
  Object resolve(int id, boolean isTagged, JsonParser at, GraphReader.Step step)
      throws IOException {
    Marks.Tokens tokens = definitions.get(id);
    if (tokens == null) {
      throw JsonMappingException.from(
          at,
          format(
              "the object %d of a \"@ref\" is missing or has another type: a migration must keep its definition, and a serializer must not replace it",
              id));
    }
    Mark mark = GraphReader.markAt(tokens.open());
    GraphReader.Step untagged =
        parser -> {
          if (!isTagged
              && mark.definesObject()
              && !mark.type().equals(Mark.OBJECT)
              && parser.isExpectedStartObjectToken()) {
            parser.nextValue();
            parser.nextToken();
          }
          return step.read(parser);
        };
    if (!cyclic.get(id) || !mark.definesObject()) {
      return untagged.read(tokens.open());
    }
    if (!unfinished.add(id) || unfinished.size() > Fingerprint.DEPTH_MAX) {
      throw JsonMappingException.from(
          at,
          "the constructors of a cycle need each other's objects: close the cycle with a field that no constructor sets");
    }
    boolean isOutermost = !isWithinCycle;
    isWithinCycle = true;
    Object object = create(tokens, untagged, true);
    unfinished.remove(id);
    definitions.remove(id);
    while (isOutermost && !(tasks.isEmpty() && lastTasks.isEmpty())) {
      (tasks.isEmpty() ? lastTasks : tasks).remove().run();
    }
    isWithinCycle = !isOutermost;
    return object;
  }

  /** Only an attempt shows whether a constructor accepts null for a variable property. */
  private Object create(Marks.Tokens tokens, GraphReader.Step step, boolean takesNulls)
      throws IOException {
    Creation outer = creation;
    creation = new Creation(new ArrayList<>(), takesNulls);
    try {
      Object object = step.read(tokens.open());
      for (Assignment each : creation.later()) {
        tasks.add(() -> each.property().set(object, each.step().read(each.value().open())));
      }
      return object;
    } catch (JsonMappingException e) {
      hasFailed |= !takesNulls;
      if (hasFailed) {
        throw e;
      }
      return create(tokens, step, false);
    } finally {
      creation = outer;
    }
  }

  /** Reads the value of a property, or returns null and assigns it once its object exists. */
  Object readProperty(SettableBeanProperty property, JsonParser parser, GraphReader.Step step)
      throws IOException {
    if (creation == null
        || !parser.currentToken().isStructStart()
        || property.getMember() == null
        || property.getMember().getDeclaringClass().isRecord()) {
      return step.read(parser);
    }
    boolean canWait =
        !(property instanceof CreatorProperty)
            || unfinished.contains(GraphReader.markAt(parser).id())
            || (creation.takesNulls() && isVariable(property));
    Marks.Tokens value = buffer(parser);
    if (!canWait || !leadsToCycle(value)) {
      return step.read(value.open());
    }
    creation.later().add(new Assignment(property, value, step));
    return null;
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
    if (elements == null || !leadsToCycle(elements)) {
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

  private boolean leadsToCycle(Marks.Tokens tokens) throws IOException {
    JsonParser parser = tokens.open();
    while (!cyclic.get(GraphReader.markAt(parser).id())) {
      if (parser.nextToken() == null) {
        return false;
      }
    }
    return true;
  }
}
