package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.compat.ModelCapability;
import io.vertxraft.app.impl.json.graph.Constants;
import io.vertxraft.app.impl.json.graph.GraphReader;
import io.vertxraft.app.impl.json.graph.GraphWriter;
import io.vertxraft.app.impl.json.graph.HashOrder;
import io.vertxraft.app.impl.json.graph.Links;
import io.vertxraft.app.impl.json.graph.MarkedTree;
import io.vertxraft.app.impl.json.graph.Marks;
import io.vertxraft.app.impl.json.graph.NullKeys;
import io.vertxraft.app.impl.json.initializers.Aliases;
import io.vertxraft.app.impl.json.values.Chunks;
import io.vertxraft.app.impl.json.values.DeepStack;
import io.vertxraft.app.impl.json.values.Fields;
import io.vertxraft.app.impl.json.values.Fingerprint;
import io.vertxraft.app.impl.json.values.Fingerprint.Mode;
import io.vertxraft.app.impl.json.values.JsonText;
import io.vertxraft.app.impl.json.values.Shapes;
import io.vertxraft.app.impl.json.values.Sharing;
import io.vertxraft.impl.json.JsonMapping;
import io.vertxraft.impl.json.MappingFailures;
import io.vertxraft.impl.json.Redaction;
import io.vertxraft.impl.json.SurrogateReader;
import java.io.IOException;
import java.io.Reader;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Saves a state as JSON, verifies that it loads as the same objects, and loads it. Thread-safe. The
 * methods block for a time that is proportional to the state.
 *
 * @param <S> the type of the state
 */
public final class StateJson<S> {
  private static final Description UNKNOWN = new Description(new TreeMap<>(), new TreeMap<>());

  /** Shared objects are linked if their repetition would give the JSON more values. */
  private static final long REPEATED_VALUES_MAX = 2_000_000;

  /** The limit before format version 2, which has no links. */
  private static final long UNLINKED_VALUES_MAX = 100_000_000;

  /** The keys of a large map would flood Jackson's table of property names. */
  private static final JsonFactory PARSERS =
      JsonText.textFactory()
          .rebuild()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .build();

  /** A state that has been written, and no longer refers to the live objects. */
  public static final class Saved {
    private final Chunks json = new Chunks();
    private final Fingerprint original;
    private final Aliases.Survey survey;
    private Marks marks;
    private boolean isVerified;

    private Saved(Fingerprint original, Aliases.Survey survey) {
      this.original = original;
      this.survey = survey;
      original.objects = survey;
    }

    /**
     * Returns whether a release of format version 1 would refuse to save it, and load another
     * state.
     */
    public boolean needsMarks() {
      return original.sharing().needsMarks || original.sharing().writableRepeats > 0;
    }

    /** Returns the JSON. */
    public Chunks json() {
      return json;
    }

    /** Returns the marks, which {@link StateJson#read} needs with the JSON, once verified. */
    public Marks marks() {
      return marks;
    }
  }

  private final ObjectMapper mapper;
  private final JsonMapping<Object> mapping;
  private final JavaType type;
  private final Shapes shapes;
  private final Aliases aliases;
  private final Description description;
  private final boolean hasAliases;
  private final Losses losses;

  /** Null until a state has a null key. Two threads may each create an equivalent one. */
  private volatile ObjectMapper mapperOfNullKeys;

  /** Checks the initial state, and a new instance of every class that it can reach. */
  StateJson(JsonMapping<Object> mapping, JavaType type, S initial) {
    this.mapper = GraphReader.extend(mapping.extendedMapper());
    this.mapping = mapping;
    this.type = type;
    this.shapes = new Shapes(mapping);
    this.aliases = new Aliases(shapes, this::sample);
    Description.Builder builder = new Description.Builder(mapper, type);
    builder
        .beans()
        .keySet()
        .forEach(
            bean ->
                aliases.find(bean.getRawClass(), () -> template(bean), each -> reload(each, bean)));
    this.losses = new Losses(shapes, builder, Set.of());
    builder
        .beans()
        .keySet()
        .forEach(
            bean ->
                losses.sample(
                    () -> bean.equals(type) ? initial : template(bean),
                    each -> reload(each, bean)));
    try {
      // On this thread, which may be initializing the classes that another would wait for.
      builder.addInitial(
          text(verify(save(initial, type, "", ModelCapability.FORMAT_VERSION), type, "").json));
      for (Map.Entry<JavaType, String> bean : builder.beans().entrySet()) {
        if (!bean.getKey().equals(type)) {
          addNewInstance(builder, bean.getKey(), bean.getValue());
        }
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(
          format(
              "the state %s cannot be saved as JSON: %s",
              type.getRawClass().getName(), e.getMessage()),
          e);
    }
    this.description = builder.description();
    this.hasAliases = builder.hasAliases();
  }

  private Object template(JavaType bean) {
    Object instance = Fields.instanceOf(bean.getRawClass());
    return instance == null ? newInstance(bean) : instance;
  }

  /** Returns an object as a load creates it from no properties; null if that needs some. */
  private Object newInstance(JavaType bean) {
    return valueOf("{}", bean);
  }

  /** Returns any value of a class; null if the simplest JSON gives none. */
  private Object sample(Class<?> of) {
    return Stream.of("{}", "0", "\"0\"", "false", "[]")
        .map(json -> valueOf(json, mapper.constructType(of)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private Object valueOf(String json, JavaType declared) {
    try (JsonParser parser = mapper.createParser(json)) {
      parser.nextToken();
      DeserializationContext context =
          ((DefaultDeserializationContext) mapper.getDeserializationContext())
              .createInstance(mapper.getDeserializationConfig(), parser, null);
      return context.findContextualValueDeserializer(declared, null).deserialize(parser, context);
    } catch (IOException unfit) {
      return null;
    }
  }

  /** Returns a loaded copy whose aliases are not yet connected; null if there is none. */
  private Object reload(Object instance, JavaType bean) {
    try {
      Saved saved = save(instance, bean, "", ModelCapability.FORMAT_VERSION);
      return parse(reader(bean, saved.marks), saved.json, saved.marks, new GraphReader(null, null));
    } catch (IOException | RuntimeException incomplete) {
      return null;
    }
  }

  /** Checks a {@linkplain #newInstance new instance}, if there is one. */
  private void addNewInstance(Description.Builder builder, JavaType bean, String path)
      throws IOException {
    Object instance = newInstance(bean);
    if (instance == null) {
      return;
    }
    boolean isComplete =
        shapes.of(instance.getClass()).properties().stream()
            .allMatch(each -> Fields.valueOf(each.field(), instance) != null);
    try {
      Saved saved = save(instance, bean, path, ModelCapability.FORMAT_VERSION);
      builder.addInitial(text((isComplete ? verify(saved, bean, path) : saved).json));
    } catch (IOException e) {
      // The application's code may fail on nulls that no real instance has.
      if (isComplete || e.getCause() == null || e.getCause().getCause() == null) {
        throw e;
      }
    }
  }

  private static Reader text(Chunks json) {
    return new SurrogateReader(json.drain());
  }

  /** Returns the structure of the JSON. */
  public Description description() {
    return description;
  }

  /** Returns the fields that snapshots omit. */
  public Losses losses() {
    return losses;
  }

  /** Returns whether a property is also read under an earlier name. */
  public boolean hasAliases() {
    return hasAliases;
  }

  /**
   * Returns a checksum of the values, which is the same in every JVM and for any order of fields.
   */
  public long checksum(S state, int formatVersion) throws IOException {
    return DeepStack.call(
        () ->
            fingerprint(
                    ModelCapability.hasPlainChecksum(formatVersion)
                        ? Mode.PLAIN_VALUES
                        : Mode.VALUES)
                .of(state));
  }

  /** Returns the path at which two states differ in anything that a snapshot keeps, or null. */
  public String difference(S one, S other) throws IOException {
    return DeepStack.call(
        () -> {
          Fingerprint first = fingerprint(Mode.LOADED);
          Fingerprint second = fingerprint(Mode.LOADED);
          return first.of(one) == second.of(other) ? null : name(first.pathOfDifference(second));
        });
  }

  /** Returns how often a state refers again to a mutable object. */
  public long repeats(S state) throws IOException {
    Fingerprint walk = fingerprint(Mode.ORIGINAL);
    DeepStack.call(() -> walk.of(state));
    return walk.sharing().writableRepeats;
  }

  private Fingerprint fingerprint(Mode mode) {
    return new Fingerprint(shapes, mode);
  }

  /**
   * Writes a state, which must not change meanwhile.
   *
   * @param formatVersion the format version whose releases must be able to load the snapshot
   */
  public Saved save(S state, int formatVersion) throws IOException {
    return DeepStack.call(() -> save(state, type, "", formatVersion));
  }

  private Saved save(Object value, JavaType declared, String path, int formatVersion)
      throws IOException {
    boolean mayLink = ModelCapability.LINKS.isIn(formatVersion);
    Saved saved = new Saved(fingerprint(Mode.ORIGINAL), aliases.new Survey());
    try {
      saved.original.of(value);
      if (saved.original.repeatsMoreThan(mayLink ? REPEATED_VALUES_MAX : UNLINKED_VALUES_MAX)) {
        saved.original.linkRepeated();
      }
      Sharing sharing = saved.original.sharing();
      if (sharing.hasLinks() && !mayLink) {
        throw new IOException(
            name(path)
                + " has cycles or heavily shared objects, which need "
                + ModelCapability.LINKS.remedy());
      }
      try (Marks.Output out = output(saved.json, sharing, sharing.hasLinks())) {
        out.mayHaveNullKeys = ModelCapability.NULL_KEYS.isIn(formatVersion);
        GraphWriter.announce(value, declared, null, out);
        mapper.writerFor(declared).writeValue(out, value);
        saved.marks = out.marks(saved.survey.separated());
      }
      saved.original.release();
      return saved;
    } catch (Fingerprint.Rejection e) {
      throw new IOException(name(path) + e.getMessage(), e);
    } catch (JsonMappingException e) {
      throw new IOException(describe(e, path), redact(e));
    }
  }

  private Marks.Output output(Chunks file, Sharing sharing, boolean hasLinks) throws IOException {
    return new Marks.Output(mapper.createGenerator(file), new GraphWriter(sharing), hasLinks);
  }

  /**
   * Loads a saved state piece by piece, and compares it with the original.
   *
   * @throws IOException if a member could not load it, or would get another state
   */
  public void verify(Saved saved) throws IOException {
    DeepStack.call(() -> verify(saved, type, ""));
    saved.isVerified = true;
  }

  private Saved verify(Saved saved, JavaType declared, String path) throws IOException {
    Fingerprint pieces = fingerprint(Mode.LOADED);
    GraphReader graph = new GraphReader(pieces, null);
    ObjectReader reader = reader(declared, saved.marks);
    String problem = compare(saved, reader.withAttribute(Fingerprint.class, pieces), graph, path);
    if (problem != null && pieces.mayNeedDropped(saved.original)) {
      graph = verification();
      problem = compare(saved, reader, graph, path);
    }
    if (problem == null) {
      return saved;
    }
    for (Marks next : saved.marks.alternatives(graph.hasReadOnlyArgument)) {
      saved.marks = next;
      if (compare(saved, reader, verification(), path) == null) {
        return saved;
      }
    }
    throw new IOException(
        problem
            + (saved.marks.hasLinks()
                ? "; if a constructor needs a complete cycle, refer to one of its objects by an id"
                : ""));
  }

  private ObjectReader reader(JavaType declared, Marks marks) {
    if (marks.hasNullKeys() && mapperOfNullKeys == null) {
      mapperOfNullKeys =
          GraphReader.extend(mapping.extendedMapper()).registerModule(NullKeys.module());
    }
    return (marks.hasNullKeys() ? mapperOfNullKeys : mapper).readerFor(declared);
  }

  private GraphReader verification() {
    return new GraphReader(fingerprint(Mode.LOADED), null);
  }

  private String compare(Saved saved, ObjectReader reader, GraphReader graph, String path)
      throws IOException {
    try {
      Fingerprint loaded = graph.fingerprint;
      Aliases.Connection connection = aliases.new Connection(saved.marks.separated());
      loaded.objects = connection;
      loaded.of(parse(reader, saved.json.copy(), saved.marks, graph));
      String difference = saved.original.differenceFrom(loaded);
      if (difference == null && graph.links != null) {
        graph.links.check();
      }
      return difference == null ? connection.lostSince(saved.survey) : name(path) + difference;
    } catch (UnrecognizedPropertyException e) {
      return describe(e, path)
          + "; if it holds a subclass of the declared class, declare a sealed interface instead";
    } catch (JsonMappingException e) {
      String lost = saved.original.lostComparator();
      return lost != null && e.getCause() instanceof ClassCastException
          ? name(path) + lost
          : "the state cannot be read back from its JSON: "
              + describe(e, path)
              + (e instanceof InvalidDefinitionException ? TypeCheck.IF_OF_LIBRARY : "");
    } catch (IOException e) {
      throw redact(e);
    }
  }

  /**
   * Reads a state, and rejects properties that the classes lack.
   *
   * @param lost receives the text of anything that is not restored
   */
  public S read(Chunks json, Marks marks, Consumer<String> lost) throws IOException {
    return read(reader(type, marks), json, marks, null, lost);
  }

  /**
   * Reads a state that newer classes have written. A property that they have added is dropped only
   * if it still has its initial value.
   *
   * @param newer their description; null if it is not known
   */
  public S readNewer(Chunks json, Marks marks, Description newer, Consumer<String> lost)
      throws IOException {
    DeserializationProblemHandler dropsInitial =
        new DeserializationProblemHandler() {
          @Override
          public boolean handleUnknownProperty(
              DeserializationContext context,
              JsonParser parser,
              JsonDeserializer<?> deserializer,
              Object owner,
              String name)
              throws IOException {
            return (newer == null ? UNKNOWN : newer).isInitial(name, parser);
          }
        };
    return read(reader(type, marks).withHandler(dropsInitial), json, marks, null, lost);
  }

  /** Reads a state after converting its JSON. */
  public S readConverted(
      Chunks json, Marks marks, UnaryOperator<JsonObject> conversion, Consumer<String> lost)
      throws IOException {
    Chunks converted = new Chunks();
    Marks newMarks =
        DeepStack.call(
            () -> {
              MarkedTree tree = new MarkedTree();
              JsonObject result;
              try (Marks.Input in = input(json, marks)) {
                in.nextToken();
                result = conversion.apply(tree.read(in));
              }
              if (result == null) {
                throw new IOException("the migration returned null instead of the state");
              }
              try (Marks.Output out = output(converted, new Sharing(), marks.hasLinks())) {
                tree.write(result, out);
                return out.marks(marks.separated()).convertedFrom(marks);
              }
            });
    GraphReader graph = new GraphReader(null, null);
    graph.isMigrated = true;
    graph.lost = lost;
    return DeepStack.call(
        () ->
            load(
                reader(type, newMarks),
                converted,
                marks.kinds() == null ? marks : newMarks,
                graph));
  }

  private S read(
      ObjectReader reader, Chunks json, Marks marks, HashOrder order, Consumer<String> lost)
      throws IOException {
    GraphReader graph = new GraphReader(null, order);
    graph.lost = lost;
    return DeepStack.call(() -> load(reader, json, marks, graph));
  }

  private S load(ObjectReader reader, Chunks json, Marks marks, GraphReader graph)
      throws IOException {
    return aliases.connect(this.<S>parse(reader, json, marks, graph), marks.separated());
  }

  /** Loads a copy of a saved state; {@code order} is null to keep its hash tables as they are. */
  public S copy(Saved saved, HashOrder order) throws IOException {
    if (!saved.isVerified) {
      verify(saved);
    }
    S copy = read(reader(type, saved.marks), saved.json.copy(), saved.marks, order, lost -> {});
    if (order != null) {
      order.apply();
    }
    return copy;
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // the reader has the type
  private <T> T parse(ObjectReader base, Chunks json, Marks marks, GraphReader graph)
      throws IOException {
    ObjectReader reader = base.withAttribute(GraphReader.class, graph);
    graph.constants = graph.isVerification() ? null : new Constants(shapes, graph.lost);
    graph.hasWritableArguments = marks.hasWritableArguments();
    graph.loader = type.getRawClass().getClassLoader();
    try (Marks.Input ahead = marks.hasLinks() ? input(json.copy(), marks) : null;
        Marks.Input in = input(json, marks)) {
      if (ahead != null) {
        ahead.setCodec(reader);
        graph.links = new Links(ahead, marks.arguments(), graph.isVerification());
      }

      in.setCodec(reader);
      return reader.readValue(in);
    }
  }

  private static Marks.Input input(Chunks json, Marks marks) throws IOException {
    return new Marks.Input(PARSERS.createParser(text(json)), marks);
  }

  /** Returns a path that begins with the name of the state's class. */
  public String name(String path) {
    return type.getRawClass().getSimpleName() + path;
  }

  /** Describes a failure with its path, but without values and the keys of maps. */
  public String describe(JsonMappingException failure, String base) {
    return format(
        "%s (at %s)",
        MappingFailures.problem(failure, true), name(base) + MappingFailures.path(failure));
  }

  /** Returns a failure to read or write the state without values and the keys of maps. */
  public IOException redact(IOException failure) {
    return Redaction.of(failure, type.getRawClass(), true);
  }
}
