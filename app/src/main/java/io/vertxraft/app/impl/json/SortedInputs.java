package io.vertxraft.app.impl.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.InjectableValues;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.CacheProvider;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.DeserializerFactory;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.json.SurrogateReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.BitSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Lets a container that is sent in natural order arrive as a sorted one, although it is declared as
 * a {@code Map}, {@code Set} or {@code Queue}. A tab follows its opening bracket. The sender does
 * not know the group's format version, and members that apply an earlier one than 2 read the tab as
 * white space.
 */
public final class SortedInputs {
  private SortedInputs() {}

  /** Marks the object or array that has just started, if it is sorted. */
  static void mark(Object container, JavaType declared, JsonGenerator out) throws IOException {
    boolean isSorted =
        (container instanceof SortedMap && declared.hasRawClass(Map.class))
            || (container instanceof SortedSet<?> set
                && declared.hasRawClass(Set.class)
                && (set.isEmpty() || set.first() != null))
            || (container instanceof PriorityQueue && declared.hasRawClass(Queue.class));
    if (isSorted && out.getOutputTarget() instanceof OutputStream) {
      out.writeRaw('\t');
    }
  }

  /** A JSON string holds a tab only as an escape. */
  static boolean hasMarks(Buffer json) {
    // A copy and an intrinsic search take a fraction of the time of Buffer.getByte.
    return json.toString(ISO_8859_1).indexOf('\t') >= 0;
  }

  /** Returns the JSON as format version 1 has it. */
  public static Buffer withoutMarks(Buffer json) {
    return hasMarks(json)
        ? Buffer.buffer(
            json.toString(ISO_8859_1).replace("{\t", "{").replace("[\t", "[").getBytes(ISO_8859_1))
        : json;
  }

  /** Returns a copy of a mapper that keeps the marks of the tokens that it buffers. */
  static ObjectMapper extend(ObjectMapper mapper) {
    return new Mapper(mapper);
  }

  /** Returns whether the current token starts a sorted container. */
  static boolean isMarked(JsonParser parser) throws IOException {
    return Boolean.TRUE.equals(parser.getObjectId());
  }

  /**
   * Decodes marked JSON with a reader of an {@linkplain #extend extended} mapper that has {@link
   * OrderedContainers}.
   */
  static Object read(ObjectReader reader, byte[] json) throws IOException {
    BitSet marked = new BitSet();
    boolean isText = false;
    for (int at = 0, starts = 0; at + 1 < json.length; at += json[at] == '\\' ? 2 : 1) {
      isText ^= json[at] == '"';
      if (!isText && (json[at] == '{' || json[at] == '[')) {
        marked.set(starts++, json[at + 1] == '\t');
      }
    }
    try (JsonParser text =
        reader.createParser(new SurrogateReader(new ByteArrayInputStream(json)))) {
      return reader.readValue(new Parser(text, marked));
    }
  }

  /** Reports a mark as the native id of its token, which Jackson otherwise leaves alone. */
  private static final class Parser extends JsonParserDelegate {
    /** The positions of the marked ones among all objects and arrays. */
    private final BitSet marked;

    private int starts;
    private boolean isMarked;

    Parser(JsonParser source, BitSet marked) {
      super(source);
      this.marked = marked;
    }

    @Override
    public Object getObjectId() {
      return isMarked ? Boolean.TRUE : null;
    }

    @Override
    public JsonToken nextToken() throws IOException {
      JsonToken token = delegate.nextToken();
      isMarked = token != null && token.isStructStart() && marked.get(starts++);
      return token;
    }

    @Override
    public JsonToken nextValue() throws IOException {
      JsonToken token = nextToken();
      return token == JsonToken.FIELD_NAME ? nextToken() : token;
    }

    @Override
    public String nextTextValue() throws IOException {
      return nextToken() == JsonToken.VALUE_STRING ? getText() : null;
    }

    @Override
    public String nextFieldName() throws IOException {
      return nextToken() == JsonToken.FIELD_NAME ? currentName() : null;
    }

    @Override
    public JsonParser skipChildren() throws IOException {
      for (int open = hasCurrentToken() && currentToken().isStructStart() ? 1 : 0; open > 0; ) {
        JsonToken token = nextToken();
        open += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      }
      return this;
    }
  }

  /** Keeps the marks of the tokens that Jackson reads ahead, for example to find a subtype. */
  private static final class Tokens extends TokenBuffer {
    Tokens(JsonParser source, DeserializationContext context) {
      super(source, context);
    }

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
  }

  @SuppressWarnings("serial")
  private static final class Mapper extends ObjectMapper {
    Mapper(ObjectMapper source) {
      super(source);
      _deserializationContext = new Context(_deserializationContext);
    }
  }

  /** Buffers in {@link Tokens}. */
  @SuppressWarnings("serial")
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
    public TokenBuffer bufferForInputBuffering(JsonParser source) {
      return new Tokens(source, this);
    }
  }
}
