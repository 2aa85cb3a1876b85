package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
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
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.NameTransformer;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.json.Marks.Mark;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Restores the identities and classes that a {@link GraphWriter} has marked, in one load. */
@SuppressWarnings("serial")
final class GraphReader {
  private static final JavaType OBJECT =
      TypeFactory.defaultInstance().constructMapType(Map.class, String.class, Object.class);
  private static final JavaType ARRAY =
      TypeFactory.defaultInstance().constructCollectionType(List.class, Object.class);

  /** Reads the value at the current token. */
  interface Step {
    Object read() throws IOException;
  }

  private final Map<Integer, Object> shared = new HashMap<>();

  /** Null unless the load is a verification. */
  private final Fingerprint fingerprint;

  private int openShared;

  GraphReader(Fingerprint fingerprint) {
    this.fingerprint = fingerprint;
  }

  /** Returns a copy of a mapper whose deserializers follow the marks. */
  static ObjectMapper extend(ObjectMapper mapper) {
    return new Mapper(mapper);
  }

  static GraphReader of(DeserializationContext context) {
    return (GraphReader) context.getAttribute(GraphReader.class);
  }

  /** Returns the mark of the current token, also if Jackson has buffered it. */
  static Mark markAt(JsonParser parser) throws IOException {
    return parser.getObjectId() instanceof Mark mark ? mark : Mark.NONE;
  }

  /** Returns whether the current value is shared, or part of one that is. */
  boolean isWithinShared() {
    return openShared > 0;
  }

  /** Reads a value, unless an earlier occurrence has been read that fits the type. */
  static Object once(
      Mark mark, JavaType type, JsonParser parser, DeserializationContext context, Step step)
      throws IOException {
    GraphReader graph = mark.id() == 0 ? null : of(context);
    if (graph == null) {
      return step.read();
    }
    Object known = graph.shared.get(mark.id());
    if (known != null && fits(known, type)) {
      parser.skipChildren();
      return known;
    }
    graph.openShared++;
    Object value = step.read();
    graph.openShared--;
    graph.shared.put(mark.id(), value);
    if (graph.fingerprint != null) {
      graph.fingerprint.addShared(value, mark.id());
    }
    return value;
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
      return marked(super.handlePrimaryContextualization(standard, property, type), type);
    }

    @Override
    public JsonDeserializer<?> handleSecondaryContextualization(
        JsonDeserializer<?> standard, BeanProperty property, JavaType type)
        throws JsonMappingException {
      return marked(super.handleSecondaryContextualization(standard, property, type), type);
    }

    private static JsonDeserializer<?> marked(JsonDeserializer<?> standard, JavaType type) {
      return standard == null
              || type == null
              || Shapes.isScalar(type)
              || type.hasRawClass(JsonObject.class)
              || type.hasRawClass(JsonArray.class)
              || standard instanceof Marked
              || StateContainers.fills(standard)
          ? StateContainers.declaredAs(type, standard)
          : new Marked(standard, type);
    }

    /** Stores each token's mark as its native id, which Jackson otherwise leaves alone. */
    @Override
    public TokenBuffer bufferForInputBuffering(JsonParser source) {
      return new TokenBuffer(source, this) {
        @Override
        public void copyCurrentEvent(JsonParser parser) throws IOException {
          _objectId = parser.getObjectId();
          _hasNativeId = _objectId != null;
          super.copyCurrentEvent(parser);
          _hasNativeId = false;
        }

        @Override
        public void copyCurrentStructure(JsonParser parser) throws IOException {
          int open = 0;
          for (JsonToken token = parser.currentToken(); ; token = parser.nextToken()) {
            copyCurrentEvent(parser);
            open += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            if (open <= 0 && token != JsonToken.FIELD_NAME) {
              return;
            }
          }
        }
      };
    }
  }

  /** Reads a value that is no map or collection. */
  private static final class Marked extends DelegatingDeserializer {
    private final JavaType type;

    Marked(JsonDeserializer<?> standard, JavaType type) {
      super(standard);
      this.type = type;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> other) {
      return other instanceof Marked ? other : new Marked(other, type);
    }

    @Override
    @SuppressWarnings("unchecked") // as in the superclass
    public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
      return (JsonDeserializer<Object>) _delegatee.unwrappingDeserializer(names);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      Mark mark = markAt(parser);
      if (type.isJavaLangObject() && _delegatee.getClass().getName().contains("Untyped")) {
        return untyped(ValueTypes.classOf(mark.type()), parser, context);
      }
      if (mark == Mark.NONE) {
        return _delegatee.deserialize(parser, context);
      }
      Object value =
          once(mark, type, parser, context, () -> _delegatee.deserialize(parser, context));
      return mark.type() == null ? value : ValueTypes.complete(value, mark.type());
    }

    @SuppressWarnings("unchecked") // read with that type
    private Object untyped(Class<?> saved, JsonParser parser, DeserializationContext context)
        throws IOException {
      if (parser.isExpectedStartObjectToken()) {
        Map<String, Object> map = (Map<String, Object>) context.readValue(parser, OBJECT);
        return saved == JsonObject.class ? new JsonObject(map) : map;
      }
      if (parser.isExpectedStartArrayToken()) {
        List<Object> list = (List<Object>) context.readValue(parser, ARRAY);
        return saved == JsonArray.class ? new JsonArray(list) : list;
      }
      return saved == null
          ? _delegatee.deserialize(parser, context)
          : context.readValue(parser, saved);
    }

    @Override
    public Object deserializeWithType(
        JsonParser parser, DeserializationContext context, TypeDeserializer tags)
        throws IOException {
      return once(
          markAt(parser),
          type,
          parser,
          context,
          () -> _delegatee.deserializeWithType(parser, context, tags));
    }
  }
}
