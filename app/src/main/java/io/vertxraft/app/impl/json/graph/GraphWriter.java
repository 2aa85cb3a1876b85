package io.vertxraft.app.impl.json.graph;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import io.vertx.core.json.JsonArray;
import io.vertxraft.app.impl.json.graph.Marks.Mark;
import io.vertxraft.app.impl.json.initializers.InPlace;
import io.vertxraft.app.impl.json.values.ContainerKind;
import io.vertxraft.app.impl.json.values.ContainerTypes;
import io.vertxraft.app.impl.json.values.Fields;
import io.vertxraft.app.impl.json.values.JsonNodes;
import io.vertxraft.app.impl.json.values.Sharing;
import io.vertxraft.app.impl.json.values.Sharing.Role;
import io.vertxraft.app.impl.json.values.ValueTypes;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Marks the values of a state with what their JSON does not say: identity and class. */
public final class GraphWriter {
  /** An object of a cycle that is being written, at a depth of the JSON. */
  private record Open(int id, int depth) {}

  private final Sharing sharing;
  private final Deque<Open> open = new ArrayDeque<>(List.of(new Open(0, -1)));

  /** Whether the current containers may be read-only copies of those of the state. */
  private boolean isDerived;

  /** The content of the field whose getter has returned the next container; otherwise null. */
  private Object held;

  public GraphWriter(Sharing sharing) {
    this.sharing = sharing;
  }

  /** Returns the kind that a load must give to the container that has just started. */
  ContainerKind kindOf(Object container) {
    Object own = held == null ? container : held;
    held = null;
    return ContainerKind.of(own);
  }

  /** Returns the id of a repeated object of which a load must not make two; otherwise 0. */
  int idToKeep(Object value) {
    Sharing.Shared shared = sharing.of(value);
    return shared != null && shared.loss != null && shared.role == Role.COPY ? shared.id : 0;
  }

  /**
   * Marks the element that is written next. Returns false if it has written a reference instead.
   */
  public static boolean announce(
      Object value, JavaType declared, BeanProperty property, JsonGenerator out)
      throws IOException {
    Mark mark = markOf(value, declared, property, null, out);
    if (mark != null && mark.role() == Role.REFERENCE) {
      refer(mark, value, out);
      return false;
    }
    if (out instanceof Marks.Output marks) {
      marks.markNext(mark);
    }
    return true;
  }

  private static void refer(Mark mark, Object held, JsonGenerator out) throws IOException {
    Object value = held instanceof AtomicReference<?> reference ? reference.get() : held;
    value = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    ((Marks.Output) out)
        .writeReference(
            mark,
            value instanceof Collection || value instanceof JsonArray || value instanceof Object[]);
  }

  /**
   * Returns the mark of the value that is written next, or null.
   *
   * @param initial the name of the container that a load finds in the field, or null
   */
  private static Mark markOf(
      Object value, JavaType declared, BeanProperty property, String initial, JsonGenerator out) {
    if (declared.hasRawClass(Optional.class) && out instanceof Marks.Output) {
      return value instanceof Optional<?> optional
          ? markOf(optional.orElse(null), declared.getContentType(), property, null, out)
          : Optionals.UNSET;
    }
    if (value == null || value instanceof String || !(out instanceof Marks.Output marks)) {
      return null;
    }
    marks.writer.leave(out.getOutputContext().getNestingDepth());
    Object content = ContainerTypes.contentOf(value);
    // The JDK has one instance for all empty copies, which a load must not share as a writable one.
    boolean isCopy = marks.writer.isDerived && ContainerTypes.isEmptyConstant(content);
    Sharing.Shared shared = isCopy ? null : marks.writer.sharing.of(content);
    if (value instanceof AtomicReference<?> reference && declared.isReferenceType()) {
      // It is one JSON value with its content, so only one of them can have a mark.
      return shared == null
          ? markOf(reference.get(), declared.getContentType(), property, null, out)
          : new Mark(Mark.HOLDER, 0, shared.id, Role.COPY, null);
    }
    Role role = shared == null ? Role.COPY : marks.writer.roleOf(shared, out);
    String type;
    int tableBits = 0;
    if (value instanceof Map || value instanceof Collection) {
      type = ContainerTypes.nameOf(value, declared, property);
      type = marks.writer.isDerived ? ContainerTypes.writable(type) : type;
      tableBits = ContainerTypes.tableBits(content);
      boolean isDefault =
          initial == null
              ? "ArrayList".equals(type) && declared.hasRawClass(List.class)
              : initial.equals(type);
      marks.writer.sharing.needsMarks |=
          type != null
              && !isDefault
              && (ContainerTypes.hasSetting(type)
                  || (value instanceof Set && !declared.isTypeOrSubTypeOf(Set.class)));
      boolean isInitial = ContainerTypes.isImmutable(initial) && initial.endsWith("/" + type);
      type = role != Role.COPY ? type : isDefault ? null : isInitial ? initial : type;
    } else {
      type =
          shared != null && shared.type != null ? shared.type : ValueTypes.nameOf(value, declared);
      marks.writer.sharing.needsMarks |= value instanceof Record && declared.isJavaLangObject();
    }
    String constant = value instanceof Enum || isCopy ? null : Constants.nameOf(value, property);
    if (constant != null && role == Role.CYCLIC && shared.type != null) {
      throw new IllegalArgumentException(
          format(
              "the constant %s is part of a cycle, and would load as a copy: make it a field of the state",
              constant));
    }
    type = shared != null && shared.type != null ? type : Mark.nameOf(type, constant);
    return type == null && tableBits == 0 && shared == null
        ? null
        : new Mark(type, tableBits, shared == null ? 0 : shared.id, role, null);
  }

  /** A linked object is defined at its first occurrence within its home. */
  private Role roleOf(Sharing.Shared shared, JsonGenerator out) {
    Role role = shared.role;
    if (role == Role.COPY || role == Role.REFERENCE) {
      return role;
    }
    if (open.element().id() != shared.home) {
      return Role.REFERENCE;
    }
    if (role == Role.CYCLIC && shared.type != null) {
      open.push(new Open(shared.id, out.getOutputContext().getNestingDepth()));
    }
    shared.role = Role.REFERENCE;
    return role;
  }

  /** Notes that the next value starts at a depth, which ends the definitions at or below it. */
  private void leave(int depth) {
    while (open.element().depth() >= depth) {
      open.pop();
    }
  }

  /** Writes a {@code JsonObject}, a {@code JsonArray} or one of their values, once announced. */
  static void writeTree(Object value, JsonGenerator out, SerializerProvider provider)
      throws IOException {
    Object content =
        value instanceof JsonNode node && out instanceof Marks.Output
            ? JsonNodes.contentOf(node)
            : ContainerTypes.contentOf(value);
    JavaType untyped = ValueTypes.UNTYPED;
    if (content instanceof Map<?, ?> map) {
      out.writeStartObject();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        if (entry.getKey() == null) {
          provider.reportMappingProblem("a JsonObject has a null key: refuse such writes");
        }
        out.writeFieldName(entry.getKey().toString());
        if (announce(entry.getValue(), untyped, null, out)) {
          writeTree(entry.getValue(), out, provider);
        }
      }
      out.writeEndObject();
    } else if (content instanceof Collection<?> list) {
      out.writeStartArray();
      for (Object element : list) {
        if (announce(element, untyped, null, out)) {
          writeTree(element, out, provider);
        }
      }
      out.writeEndArray();
    } else if (value instanceof POJONode node && out instanceof Marks.Output) {
      JsonNode plain = JsonNodes.plain(((ObjectMapper) out.getCodec()).writeValueAsString(node));
      if (plain == null) {
        node.serialize(out, provider);
      } else {
        writeTree(plain, out, provider);
      }
    } else if (value instanceof JsonNode node) {
      node.serialize(out, provider);
    } else {
      provider.defaultSerializeValue(value, out);
      ValueKeys.markLong(value, out);
    }
  }

  /** A property that announces its values. */
  @SuppressWarnings("serial")
  static final class Property extends BeanPropertyWriter {
    private final String initial;

    /** The field behind the getter, or null. */
    private final transient Field field;

    /** Whether a load needs to know if a handler has replaced the initial value. */
    private final boolean mayBeReplaced;

    private transient List<Property> siblings = List.of();
    private int rank;

    Property(
        BeanPropertyWriter standard,
        PropertyName name,
        String initial,
        Field field,
        boolean mayBeReplaced) {

      super(standard, name);
      this.field = field;
      this.mayBeReplaced = mayBeReplaced;
      this.initial = initial;
    }

    /**
     * Adds this to the container fields of its class. A shared container is loaded at its first
     * place, so of those that share one, the field whose initializer creates it is written first.
     *
     * @param newRank highest for that field
     */
    void join(List<Property> containers, int newRank) {
      containers.add(this);
      siblings = containers;
      rank = newRank;
    }

    @Override
    protected BeanPropertyWriter _new(PropertyName name) {
      return new Property(this, name, initial, field, mayBeReplaced);
    }

    @Override
    public void serializeAsField(Object bean, JsonGenerator out, SerializerProvider provider)
        throws Exception {
      Object content = siblings.size() > 1 ? ContainerTypes.contentOf(get(bean)) : null;
      if (content == null
          || !(out instanceof Marks.Output marks)
          || marks.writer.sharing.of(content) == null) {
        write(bean, out, provider);
        return;
      }
      List<Property> aliases = new ArrayList<>();
      for (Property each : siblings) {
        if (ContainerTypes.contentOf(each.get(bean)) == content) {
          aliases.add(each);
        }
      }
      aliases.sort(Comparator.comparingInt(each -> -each.rank));
      for (Property each : aliases.get(0) == this ? aliases : List.<Property>of()) {
        each.write(bean, out, provider);
      }
    }

    /** The constructor creates such a wrapper itself, and keeps its argument to change it. */
    private static boolean wrapsUnsaved(Object value, Object bean) {
      Object content = ContainerTypes.unwrapped(value);
      return content != value
          && Fields.fieldsOf(bean.getClass())
              .anyMatch(each -> Fields.isUnsaved(each) && Fields.valueOf(each, bean) == content);
    }

    private void write(Object bean, JsonGenerator out, SerializerProvider provider)
        throws Exception {
      if (!(out instanceof Marks.Output marks)) {
        super.serializeAsField(bean, out, provider);
        return;
      }
      Object value = get(bean);
      Object held =
          _accessorMethod == null ? value : field == null ? null : Fields.valueOf(field, bean);
      // A load restores the field, whatever copy or wrapper its getter returns.
      boolean isHeld =
          held == value
              || (value != null
                  && getType().isContainerType()
                  && getType().getRawClass().isInstance(held));
      boolean wasDerived = marks.writer.isDerived;
      boolean isCreated = !marks.writer.sharing.classes.contains(bean.getClass());
      marks.writer.isDerived = !isHeld || isCreated || wrapsUnsaved(held, bean);
      Mark mark = markOf(isHeld ? held : value, getType(), this, initial, out);
      marks.writer.isDerived =
          isCreated
              || (held != value
                  && ContainerTypes.contentOf(held) != ContainerTypes.contentOf(value));
      if (mayBeReplaced
          && held != null
          && (mark == null || mark.name() == null)
          && !InPlace.isHeld(held, bean, null)) {
        Mark base = mark == null ? Mark.NONE : mark;
        mark = new Mark(InPlace.REPLACED, base.tableBits(), base.id(), base.role(), null);
      }
      marks.writer.held = isHeld && held != value ? held : null;
      if (mark == null) {
        super.serializeAsField(bean, out, provider);
      } else if (mark.role() == Role.REFERENCE) {
        out.writeFieldName(_name);
        refer(mark, value, out);
      } else {
        marks.markNext(mark);
        super.serializeAsField(bean, out, provider);
        // The property may have been omitted.
        marks.markNext(null);
      }
      marks.writer.isDerived = wasDerived;
      marks.writer.held = null;
    }
  }
}
