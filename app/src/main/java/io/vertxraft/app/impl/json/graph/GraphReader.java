package io.vertxraft.app.impl.json.graph;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.InjectableValues;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CacheProvider;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.DeserializerFactory;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.JsonNodeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.ClassUtil;
import com.fasterxml.jackson.databind.util.NameTransformer;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.json.graph.Marks.Mark;
import io.vertxraft.app.impl.json.values.ContainerTypes;
import io.vertxraft.app.impl.json.values.Fingerprint;
import io.vertxraft.app.impl.json.values.JsonNodes;
import io.vertxraft.app.impl.json.values.Shapes;
import io.vertxraft.app.impl.json.values.Sharing.Role;
import io.vertxraft.app.impl.json.values.ValueTypes;
import java.io.IOException;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Restores the identities and classes that a {@link GraphWriter} has marked, in one load. */
@SuppressWarnings("serial")
public final class GraphReader {
  private static final JavaType OBJECT =
      TypeFactory.defaultInstance().constructMapType(Map.class, String.class, Object.class);
  private static final JavaType ARRAY =
      TypeFactory.defaultInstance().constructCollectionType(Collection.class, Object.class);

  /** Reads the value at the current token. */
  public interface Step {
    Object read(JsonParser parser) throws IOException;
  }

  private final Map<Integer, Object> shared = new HashMap<>();

  /** Null unless the load is a verification. */
  public final Fingerprint fingerprint;

  /** Null unless the state has links. */
  public Links links;

  /** Null unless the load changes the order of hash tables. */
  final HashOrder order;

  /** The loader of the state's class. */
  public ClassLoader loader;

  /** Null unless the load yields a state that is used. */
  public Constants constants;

  /** Receives the text of anything that the load cannot restore, although it succeeds. */
  public Consumer<String> lost = text -> {};

  /** Whether constructors and setters get writable containers in place of read-only ones. */
  public boolean hasWritableArguments;

  /** Whether a constructor or a setter has got a read-only container. */
  public boolean hasReadOnlyArgument;

  /** Whether the application has converted the JSON. */
  public boolean isMigrated;

  private int openShared;

  public GraphReader(Fingerprint fingerprint, HashOrder order) {
    this.fingerprint = fingerprint;
    this.order = order;
  }

  /** Returns a copy of a mapper whose deserializers follow the marks. */
  public static ObjectMapper extend(ObjectMapper mapper) {
    return new Mapper(mapper);
  }

  public static GraphReader of(DeserializationContext context) {
    return (GraphReader) context.getAttribute(GraphReader.class);
  }

  /** Returns the mark of the current token, also if Jackson has buffered it. */
  public static Mark markAt(JsonParser parser) throws IOException {
    return parser.getObjectId() instanceof Mark mark ? mark : Mark.NONE;
  }

  public boolean isVerification() {
    return fingerprint != null;
  }

  /** Returns whether the current value is shared, or part of one that is. */
  boolean isWithinShared() {
    return openShared > 0;
  }

  /** Reads a value; one that is a whole property of an object of a cycle may be assigned later. */
  static Object inPlace(
      JavaType type,
      BeanProperty property,
      JsonParser parser,
      DeserializationContext context,
      Step step)
      throws IOException {
    // The objects of cycles are read from buffers.
    GraphReader graph = parser instanceof Marks.Input ? null : of(context);
    return graph != null
            && graph.links != null
            && property instanceof SettableBeanProperty settable
            && type.equals(property.getType())
        ? graph.links.readProperty(settable, parser, step)
        : step.read(parser);
  }

  /** Reads a value, unless an earlier occurrence has been read that fits the type. */
  public static Object once(
      JavaType type, boolean isTagged, JsonParser parser, DeserializationContext context, Step step)
      throws IOException {
    Mark mark = markAt(parser);
    GraphReader graph = mark.id() == 0 ? null : of(context);
    if (graph == null) {
      return step.read(parser);
    }
    Object known = graph.shared.get(mark.id());
    if (known != null && fits(known, type)) {
      parser.skipChildren();
      return known;
    }
    if (mark.role() == Role.COPY) {
      return graph.readShared(mark.id(), type, parser, step);
    }
    parser.skipChildren();
    return graph.links.resolve(
        mark.id(),
        isTagged,
        parser,
        step,
        definition -> graph.readShared(mark.id(), type, definition, step));
  }

  private Object readShared(int id, JavaType type, JsonParser parser, Step step)
      throws IOException {
    boolean isCyclic = links != null && links.isBeingCreated(id);
    Object read;
    openShared++;
    try {
      read = step.read(parser);
    } finally {
      openShared--;
    }
    // An element of a container may have led to another occurrence of it.
    Object value = shared.get(id) != null && fits(shared.get(id), type) ? shared.get(id) : read;
    if (fingerprint != null && isCyclic) {
      shared.put(id, value);
      fingerprint.addCyclic(value);
    } else {
      share(id, value);
    }
    return value;
  }

  public boolean hasRead(int id) {
    return shared.containsKey(id);
  }

  /** Makes a value that of all further occurrences of an id. */
  public void share(int id, Object value) {
    shared.put(id, value);
    if (fingerprint != null) {
      fingerprint.sharing().add(ContainerTypes.contentOf(value), id, 0);
    }
  }

  /** Returns the constant that a mark names, or else the value that has been read. */
  static Object asConstant(
      Object read, Mark mark, BeanProperty property, DeserializationContext context) {
    return read != null && mark.constant() != null && of(context).constants != null
        ? of(context).constants.restore(read, mark.constant(), property)
        : read;
  }

  /** A later release may have given two occurrences different types. */
  private static boolean fits(Object known, JavaType type) {
    if (!type.getRawClass().isInstance(known)) {
      return false;
    }
    Object elements = known instanceof Map<?, ?> map ? map.values() : known;
    if (type.getContentType() != null && elements instanceof Iterable<?> all) {
      for (Object first : all) {
        return first == null || fits(first, type.getContentType());
      }
    }
    return true;
  }

  private static final class Mapper extends ObjectMapper {
    Mapper(ObjectMapper source) {
      super(source);
      _deserializationContext = new Context(_deserializationContext);
    }
  }

  /** Sees each deserializer where it is used, also one that an annotation has chosen. */
  private static final class Context extends DefaultDeserializationContext {
    Context(DefaultDeserializationContext source) {
      super(source);
    }

    Context(Context source, DeserializationConfig config, JsonParser in, InjectableValues values) {
      super(source, config, in, values);
    }

    Context(Context source, DeserializerFactory factory) {
      super(source, factory);
    }

    @Override
    public DefaultDeserializationContext with(DeserializerFactory factory) {
      return new Context(this, factory);
    }

    @Override
    public DefaultDeserializationContext withCaches(CacheProvider caches) {
      return this;
    }

    @Override
    public DefaultDeserializationContext createInstance(
        DeserializationConfig config, JsonParser parser, InjectableValues values) {
      return new Context(this, config, parser, values);
    }

    @Override
    public DefaultDeserializationContext createDummyInstance(DeserializationConfig config) {
      return new Context(this, config, null, null);
    }

    @Override
    public JsonDeserializer<?> handlePrimaryContextualization(
        JsonDeserializer<?> standard, BeanProperty property, JavaType type)
        throws JsonMappingException {
      return marked(super.handlePrimaryContextualization(standard, property, type), type, property);
    }

    @Override
    public JsonDeserializer<?> handleSecondaryContextualization(
        JsonDeserializer<?> standard, BeanProperty property, JavaType type)
        throws JsonMappingException {
      return marked(
          super.handleSecondaryContextualization(standard, property, type), type, property);
    }

    private static JsonDeserializer<?> marked(
        JsonDeserializer<?> standard, JavaType type, BeanProperty property) {
      return standard == null
              || type == null
              || Shapes.isScalar(type)
              || type.hasRawClass(JsonObject.class)
              || type.hasRawClass(JsonArray.class)
              || standard instanceof Marked
              || StateContainers.fills(standard)
          ? StateContainers.declaredAs(type, standard)
          : new Marked(standard, type, property);
    }

    @Override
    public TokenBuffer bufferForInputBuffering(JsonParser source) {
      return new Marks.Tokens(source, this);
    }
  }

  /** Reads a value that is no map or collection. */
  private static final class Marked extends DelegatingDeserializer {
    private final JavaType type;
    private final transient BeanProperty property;

    /** Whether Jackson itself reads the type, and so has written any subclass in its own way. */
    private final boolean isStandard;

    private final boolean isNode;

    Marked(JsonDeserializer<?> standard, JavaType type, BeanProperty property) {
      super(standard);
      this.property = property;
      this.isStandard = ClassUtil.isJacksonStdImpl(standard);
      this.isNode = standard == JsonNodeDeserializer.getDeserializer(type.getRawClass());
      this.type = type;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> other) {
      return other instanceof Marked ? other : new Marked(other, type, property);
    }

    @Override
    @SuppressWarnings("unchecked") // as in the superclass
    public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
      return (JsonDeserializer<Object>) _delegatee.unwrappingDeserializer(names);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      if (type.isJavaLangObject() && isStandard && parser.currentToken().isStructStart()) {
        Mark mark = markAt(parser);
        return asConstant(untyped(parser, context), mark, property, context);
      }
      if (parser instanceof Marks.Input && parser.getObjectId() == null && !isNode) {
        return _delegatee.deserialize(parser, context);
      }
      return read(parser, context, null);
    }

    @Override
    public Object deserializeWithType(
        JsonParser parser, DeserializationContext context, TypeDeserializer tags)
        throws IOException {
      return read(parser, context, tags);
    }

    private Object read(JsonParser parser, DeserializationContext context, TypeDeserializer tags)
        throws IOException {
      Step step =
          at -> {
            Mark mark = markAt(at);
            Object read =
                tags == null
                    ? exact(at, context)
                    : _delegatee.deserializeWithType(at, context, tags);
            return asConstant(read, mark, property, context);
          };
      boolean marksContent = type.isReferenceType() && !Mark.HOLDER.equals(markAt(parser).type());
      return inPlace(
          type,
          property,
          parser,
          context,
          marksContent ? step : at -> once(type, tags != null, at, context, step));
    }

    private Object exact(JsonParser parser, DeserializationContext context) throws IOException {
      String name = markAt(parser).type();
      Object node = isNode ? JsonNodes.read(parser, name, context) : null;
      if (node != null) {
        return node;
      }
      Class<?> saved = isStandard ? ValueTypes.classOf(name, type) : null;
      if (saved != null) {
        return context.readValue(parser, saved);
      }
      Object read = ValueTypes.complete(_delegatee.deserialize(parser, context), name);
      if (name == null || !type.isJavaLangObject()) {
        return read;
      }
      Object constant = ValueTypes.constantOf(name, of(context).loader, read);
      // Without a property it is in a tree, whose getters give an enum's name anyway.
      if (!(constant instanceof Enum) && property != null && isStandard) {
        requireMigration(name, context);
      }
      return constant;
    }

    /** Fails if a record or an enum constant would be loaded as plain JSON. */
    private void requireMigration(String name, DeserializationContext context) throws IOException {
      if (name != null && ValueTypes.subjectOf(name) != null && !of(context).isMigrated) {
        throw JsonMappingException.from(
            context,
            ValueTypes.subjectOf(name)
                + " was saved where no exact type is declared, and no longer exists; only after a migrate does it load as plain JSON");
      }
    }

    @SuppressWarnings("unchecked") // read with that type
    private Object untyped(JsonParser parser, DeserializationContext context) throws IOException {
      if (ValueTypes.LOCK.equals(markAt(parser).type())) {
        return once(
            type,
            false,
            parser,
            context,
            at -> {
              at.skipChildren();
              return new Object();
            });
      }
      String name = markAt(parser).type();
      Class<?> record = name == null ? null : ValueTypes.recordOf(name, of(context).loader);
      if (record != null) {
        return context.readValue(parser, record);
      }
      requireMigration(name, context);
      Class<?> saved = ValueTypes.classOf(name, type);
      if (parser.isExpectedStartObjectToken()) {
        Map<String, Object> map = (Map<String, Object>) context.readValue(parser, OBJECT);
        return saved == JsonObject.class ? new JsonObject(map) : map;
      }
      if (saved == BitSet.class) {
        return context.readValue(parser, saved);
      }
      Object list = context.readValue(parser, ARRAY);
      return saved == JsonArray.class ? new JsonArray((List<Object>) list) : list;
    }
  }
}
