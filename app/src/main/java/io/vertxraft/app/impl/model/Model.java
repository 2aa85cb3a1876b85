package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JavaType;
import io.vertx.core.Future;
import io.vertxraft.Codec;
import io.vertxraft.CodecException;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.TaskFailureHandler;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.impl.json.JsonFormat;
import io.vertxraft.app.impl.json.ManagedFormats;
import io.vertxraft.app.impl.json.StoredFormats;
import io.vertxraft.app.impl.json.StoredJson;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.schema.Removal;
import io.vertxraft.app.impl.schema.Removal.Step;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.state.ManagedState;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The definition of a model. It is never changed after the method that copies it has returned.
 *
 * @param <S> the type of the state
 */
public final class Model<S> implements RaftModel<S> {
  private static final Pattern TAG = Pattern.compile("[A-Za-z0-9._-]{1,64}");

  private final ModelKind modelKind;
  private final JsonFormat json;
  private final Supplier<S> initial;

  /** Null unless the state has rows. */
  private final Class<S> managedType;

  /** Derived from the type with the first registration, so that codecs can come before it. */
  private Schema<S> schema;

  /** Derived with the schema. */
  private ManagedFormats formats;

  /** Derived with the schema of a transactional model. */
  private StoredFormats storedFormats;

  private List<Removal> removals = List.of();

  private Conversion<?, S> conversion;

  private final Map<String, Registered<S>> byTag = new LinkedHashMap<>();
  private final Map<Kind, Map<Class<?>, Registered<S>>> byClass = new HashMap<>();
  private final Map<Class<?>, Codec<Object>> codecs = new HashMap<>();

  /** The classes whose codec has been chosen. */
  private final List<Class<?>> encoded = new ArrayList<>();

  private Registered<S> last;
  private int version;
  private boolean hasThreadSafeQueries;
  private boolean isSeeded;
  private int retainEventBytes = DEFAULT_RETAIN_EVENT_BYTES;
  private BiConsumer<S, WriteContext> sessionEnd;
  private Consumer<S> afterLoad = state -> {};
  private BiFunction<S, SnapshotWriter, Future<Void>> save;
  private Function<SnapshotReader, Future<S>> load;
  private ToLongFunction<S> checksum;

  private Model(ModelKind modelKind, JsonFormat json, Supplier<S> initial, Class<S> managedType) {

    this.modelKind = modelKind;
    this.json = json;
    this.initial = initial;
    this.managedType = managedType;

    for (Kind kind : Kind.values()) {
      byClass.put(kind, new HashMap<>());
    }
  }

  /** See {@link RaftModel#of}. */
  public static <S> Model<S> custom(Supplier<S> initial) {
    return new Model<>(
        ModelKind.CUSTOM, JsonFormat.standard(), requireNonNull(initial, "initial"), null);
  }

  /** See {@link RaftModel#managed(Class)}. */
  public static <S> Model<S> managed(JsonFormat json, Class<S> type) {
    return new Model<>(ModelKind.MANAGED, json, null, requireNonNull(type, "type"));
  }

  /** See {@link RaftModel#transactional(Class)}. */
  public static <S> Model<S> transactional(JsonFormat json, Class<S> type) {
    return new Model<>(ModelKind.TRANSACTIONAL, json, null, requireNonNull(type, "type"));
  }

  /**
   * Returns the definition of a model that is about to be used.
   *
   * @throws IllegalArgumentException if it is incomplete, or one of its timers could lose data
   */
  public static <S> Model<S> of(RaftModel<S> model) {
    Model<S> complete = completed(model);
    if (!complete.isTransactional()) {
      ModelChecks.requireWholeWrites(complete);
    }
    return complete;
  }

  /** Like {@link #of}, for a predecessor, which must stay as it has written the log. */
  public static <S> Model<S> completed(RaftModel<S> model) {
    Model<S> complete = (Model<S>) requireNonNull(model, "model");
    if (complete.hasRows() && complete.schema == null) {
      return completed(complete.with(Model::deriveSchema));
    }
    ModelChecks.requireComplete(complete);
    return complete;
  }

  private void deriveSchema() {
    if (hasRows() && schema == null) {
      schema =
          isTransactional()
              ? Schema.evolving(managedType, codecs, removals)
              : new Schema<>(managedType, codecs);
      formats = new ManagedFormats(json, codecs);
      storedFormats = isTransactional() ? new StoredFormats(json, codecs, schema.classes()) : null;
      applyDiscards();
    }
  }

  /** Chooses the JSON of earlier registrations again, because {@link #discard} may follow them. */
  private void applyDiscards() {
    for (Registered<S> each : List.copyOf(byTag.values())) {
      StoredJson stored = each.encoding().stored();
      if (!schema.discards().isEmpty() && stored != null && stored.holdsStored()) {
        Encoding encoding = encodingOf(json.typeOf(each.type()), true, each.toString());
        index(each.withEncoding(encoding));
      }
    }
  }

  private Model<S> with(Consumer<Model<S>> change) {
    Model<S> copy = new Model<>(modelKind, json, initial, managedType);
    byTag.values().forEach(copy::put);
    copy.codecs.putAll(codecs);
    copy.encoded.addAll(encoded);
    copy.schema = schema;
    copy.formats = formats;
    copy.storedFormats = storedFormats;
    copy.removals = removals;
    copy.conversion = conversion;
    copy.last = last;
    copy.version = version;
    copy.hasThreadSafeQueries = hasThreadSafeQueries;
    copy.isSeeded = isSeeded;
    copy.retainEventBytes = retainEventBytes;
    copy.sessionEnd = sessionEnd;

    copy.afterLoad = afterLoad;
    copy.save = save;
    copy.load = load;
    copy.checksum = checksum;
    change.accept(copy);
    return copy;
  }

  // --- registration -----------------------------------------------------------------------------

  @Override
  public <R, W extends Write<R>> RaftModel<S> write(
      String tag, Class<W> type, WriteHandler<S, W, R> handler) {
    requireNonNull(handler, "handler");
    return register(
        Kind.WRITE,
        tag,
        type,
        (state, write, context) -> handler.handle(state, type.cast(write), context));
  }

  @Override
  public <W extends Write<Void>> RaftModel<S> writeVoid(
      String tag, Class<W> type, WriteHandler.WithoutReply<S, W> handler) {
    requireNonNull(handler, "handler");
    return write(
        tag,
        type,
        (state, write, context) -> {
          handler.handle(state, write, context);
          return null;
        });
  }

  @Override
  public <R, Q extends Query<R>> RaftModel<S> query(
      String tag, Class<Q> type, BiFunction<S, Q, R> handler) {
    requireNonNull(handler, "handler");
    return register(
        Kind.QUERY, tag, type, (state, query, none) -> handler.apply(state, type.cast(query)));
  }

  @Override
  public RaftModel<S> event(String tag, Class<?> type) {
    return register(Kind.EVENT, tag, type, null);
  }

  @Override
  public RaftModel<S> task(String tag, Class<?> type) {
    return registerTask(tag, type, null);
  }

  @Override
  public <T> RaftModel<S> task(String tag, Class<T> type, TaskFailureHandler<S, T> onFailure) {
    requireNonNull(onFailure, "onFailure");
    return registerTask(
        tag,
        type,
        (state, argument, context) -> {
          TaskRecords.Failure failure = (TaskRecords.Failure) argument;
          onFailure.handle(state, type.cast(failure.task()), failure.error(), context);
          return null;
        });
  }

  private Model<S> registerTask(
      String tag, Class<?> type, WriteHandler<S, Object, Object> onFailure) {
    if (!isTransactional()) {
      throw new IllegalArgumentException(
          "only a transactional model supports tasks: create it with RaftModel.transactional");
    }
    return register(Kind.TASK, tag, type, onFailure);
  }

  private Model<S> register(
      Kind kind, String tag, Class<?> type, WriteHandler<S, Object, Object> handler) {
    requireNew(kind, requireNonNull(tag, "tag"), requireNonNull(type, "type"));
    String what = format("%s '%s' (%s)", kind, tag, type.getName());
    JavaType resolved = json.typeOf(type);
    return with(
        copy -> {
          copy.deriveSchema();
          Encoding encoding = copy.encodingOf(resolved, kind != Kind.EVENT, what);
          Encoding reply =
              kind.isCall()
                  ? copy.encodingOf(replyType(kind, resolved, what), false, "the reply of " + what)
                  : null;
          copy.put(new Registered<>(kind, tag, type, 0, encoding, reply, handler));
        });
  }

  /** Returns this complete model with the {@link OperatorCalls}. */
  public Model<S> withOperatorCalls(boolean isWritable) {
    return with(copy -> OperatorCalls.of(this, isWritable).forEach(copy::index));
  }

  /** Returns this complete model with a listener that runs before each handler that may write. */
  public Model<S> observed(Runnable listener) {
    return with(
        copy -> {
          all().stream()
              .filter(each -> each.kind() != Kind.QUERY && each.handler() != null)
              .forEach(each -> copy.index(each.observed(listener)));
          BiConsumer<S, WriteContext> first = (state, context) -> listener.run();
          copy.sessionEnd = hasSessionEnd() ? first.andThen(sessionEnd) : sessionEnd;
        });
  }

  private void put(Registered<S> registered) {
    index(registered);
    last = registered;
  }

  private void index(Registered<S> registered) {
    byTag.put(registered.tag(), registered);
    byClass.get(registered.kind()).put(registered.type(), registered);
  }

  private void requireNew(Kind kind, String tag, Class<?> type) {
    String problem = null;
    if (!TAG.matcher(tag).matches()) {
      problem = "the tag is invalid: use 1 to 64 characters of A-Z a-z 0-9 . _ -";
    } else if (byTag.containsKey(tag)) {
      problem =
          format("the tag is already used by %s: choose another", byTag.get(tag).type().getName());
    } else if (byClass.get(kind).containsKey(type)) {
      problem = format("the class is already registered as %s", byClass.get(kind).get(type));
    } else if (Modifier.isAbstract(type.getModifiers()) && !type.isEnum()) {
      problem = "the class is abstract: register each implementation with its own tag";
    }
    if (problem != null) {
      throw new IllegalArgumentException(
          format("cannot register %s '%s' (%s): %s", kind, tag, type.getName(), problem));
    }
  }

  private static JavaType replyType(Kind kind, JavaType type, String what) {
    Class<?> marker = kind == Kind.WRITE ? Write.class : Query.class;
    JavaType reply = type.findSuperType(marker).containedTypeOrUnknown(0);
    if (reply.isJavaLangObject()) {
      throw new IllegalArgumentException(
          format(
              "%s does not declare the type of its reply: implement %s<Long>, for example",
              what, marker.getSimpleName()));
    }
    return reply;
  }

  private Encoding encodingOf(JavaType type, boolean isInput, String what) {
    encoded.add(type.getRawClass());
    Codec<Object> own = codecs.get(type.getRawClass());
    if (own != null) {
      return Encoding.of(own);
    }
    if (type.hasRawClass(Optional.class)) {
      return encodingOf(type.containedTypeOrUnknown(0), isInput, what).optional();
    }
    return switch (modelKind) {
      case CUSTOM -> Encoding.json(json, type, isInput, what, Set.of());
      case MANAGED ->
          Encoding.json(
              formats.of(type, isInput, what), type, isInput, what, schema.classes().keySet());
      case TRANSACTIONAL ->
          Encoding.json(
              storedFormats.of(formats.of(type, isInput, what), type, isInput, what),
              type,
              isInput,
              what);
    };
  }

  @Override
  public <T> RaftModel<S> codec(Class<T> type, Codec<T> codec) {
    requireNonNull(codec, "codec");
    if (encoded.contains(requireNonNull(type, "type"))) {
      throw new IllegalArgumentException(
          format(
              "the codec for %s comes too late: call codec before the write, query or event that"
                  + " uses the class",
              type.getName()));
    }
    Codec<Object> untyped = Codec.of(value -> codec.encode(type.cast(value)), codec::decode);
    return with(
        copy -> {
          copy.codecs.put(type, untyped);
          copy.schema = null;
        });
  }

  // --- settings ---------------------------------------------------------------------------------

  @Override
  public RaftModel<S> onSessionEnd(BiConsumer<S, WriteContext> handler) {
    return with(copy -> copy.sessionEnd = requireNonNull(handler, "handler"));
  }

  @Override
  public RaftModel<S> threadSafeQueries() {
    if (!hasRows()) {
      throw new IllegalArgumentException(
          "threadSafeQueries needs rows, because writes change any other state in place: remove the call, or create the model with RaftModel.transactional");
    }
    return with(copy -> copy.hasThreadSafeQueries = true);
  }

  @Override
  public RaftModel<S> retainEventBytes(int bytes) {
    if (bytes < 1) {
      throw new IllegalArgumentException(
          format("retainEventBytes is %d; expected at least 1", bytes));
    }
    return with(copy -> copy.retainEventBytes = bytes);
  }

  @Override
  public RaftModel<S> version(int newVersion) {
    return with(copy -> copy.version = requireVersion(newVersion));
  }

  @Override
  public RaftModel<S> since(int needed) {
    if (last == null || last.kind() != Kind.WRITE) {
      throw new IllegalArgumentException(
          format(
              "since(%d) follows %s: call it directly after the write that needs the version",
              needed, last == null ? "no write" : last));
    }
    return with(copy -> copy.put(byTag.get(last.tag()).withSince(requireVersion(needed))));
  }

  private static int requireVersion(int version) {
    if (version < 0 || version > StateMachine.APPLICATION_VERSION_MAX) {
      throw new IllegalArgumentException(
          format("version is %d; expected 0 to %d", version, StateMachine.APPLICATION_VERSION_MAX));
    }
    return version;
  }

  @Override
  public <E> RaftModel<S> after(RaftModel<E> earlier, BiConsumer<E, S> convert) {
    return succeed(earlier, requireNonNull(convert, "convert"));
  }

  @Override
  public RaftModel<S> after(RaftModel<?> earlier) {
    return succeed(earlier, null);
  }

  private <E> RaftModel<S> succeed(RaftModel<E> earlier, BiConsumer<E, S> convert) {
    Model<E> complete = completed(earlier);
    String problem = null;
    if (complete.isTransactional()) {
      problem = "the earlier model is transactional: change its classes, and remove the call";
    } else if (isTransactional() && (convert != null || !complete.hasRows())) {
      problem =
          "a transactional model takes over only the unchanged rows of a managed one: convert to a"
              + " managed model, and pass that to after(earlier)";
    } else if (!hasRows()) {
      problem = "this model is not managed: create it with RaftModel.managed";
    } else if (!isTransactional() && convert == null) {
      problem = "this model is not transactional: pass a function that converts the rows";
    } else if (conversion != null) {
      problem = "it has been called already: call it on the earlier model for the step before";
    } else if (version <= complete.version) {
      problem =
          format(
              "this model has version %d, and the earlier one %d: first call version(%d)",
              version, complete.version, complete.version + 1);
    }
    if (problem != null) {
      throw new IllegalArgumentException("after cannot convert the state, because " + problem);
    }
    return with(copy -> copy.conversion = new Conversion<>(complete, version, convert));
  }

  @Override
  public RaftModel<S> retire(Class<?> owner, String component) {
    return with(new Removal(Step.RETIRE, owner, component, null));
  }

  @Override
  public RaftModel<S> retire(Class<?> owner, String component, String replacement) {
    return with(
        new Removal(Step.RETIRE, owner, component, requireNonNull(replacement, "replacement")));
  }

  @Override
  public RaftModel<S> discard(Class<?> owner, String component) {
    return with(new Removal(Step.DISCARD, owner, component, null));
  }

  @Override
  public RaftModel<S> discard(Class<?> owner, String component, String replacement) {
    return with(
        new Removal(Step.DISCARD, owner, component, requireNonNull(replacement, "replacement")));
  }

  private Model<S> with(Removal removal) {
    if (!isTransactional()) {
      throw new IllegalArgumentException(
          format(
              "%s applies only to a transactional model: convert any other state with after",
              removal.step()));
    }
    return with(
        copy -> {
          copy.removals = Stream.concat(removals.stream(), Stream.of(removal)).toList();
          copy.schema = null;
        });
  }

  private void requireNoRows(String method, String remedy) {
    if (hasRows()) {
      throw new IllegalArgumentException(
          format(
              "%s does not apply to a %s model: %s",
              method, isTransactional() ? "transactional" : "managed", remedy));
    }
  }

  @Override
  public RaftModel<S> afterLoad(Consumer<S> rebuild) {
    requireNoRows("afterLoad", "declare an @Index, or keep derived data in a StateMap of its own");
    return with(copy -> copy.afterLoad = requireNonNull(rebuild, "rebuild"));
  }

  @Override
  public RaftModel<S> snapshots(
      BiFunction<S, SnapshotWriter, Future<Void>> newSave,
      Function<SnapshotReader, Future<S>> newLoad) {
    requireNoRows("snapshots", "remove the call, because the library saves it");
    return with(
        copy -> {
          copy.save = requireNonNull(newSave, "save");
          copy.load = requireNonNull(newLoad, "load");
        });
  }

  @Override
  public RaftModel<S> checksum(ToLongFunction<S> newChecksum) {
    requireNoRows("checksum", "remove the call, because the library keeps one");
    return with(copy -> copy.checksum = requireNonNull(newChecksum, "checksum"));
  }

  // --- lookup -----------------------------------------------------------------------------------

  /**
   * Returns the registration of a value's class.
   *
   * @throws IllegalArgumentException if there is none
   */
  public Registered<S> registered(Kind kind, Object value) {
    if (value == null) {
      throw new IllegalArgumentException(format("the %s is null", kind));
    }
    return registeredClass(
        kind, value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
  }

  /** Like {@link #registered}, given the class. */
  public Registered<S> registeredClass(Kind kind, Class<?> type) {
    String builtIn = OperatorCalls.builtInTag(type);
    Registered<S> registered = builtIn == null ? byClass.get(kind).get(type) : find(builtIn);
    if (registered == null) {
      throw new IllegalArgumentException(
          format(
              "%s is not a registered %s: add .%2$s(tag, %s.class%s) to the model",
              type.getName(), kind, type.getSimpleName(), kind.isCall() ? ", handler" : ""));
    }
    return registered;
  }

  /**
   * Returns the registration of a tag.
   *
   * @throws IllegalArgumentException if there is none
   */
  public Registered<S> tagged(Kind kind, String tag) {
    if (!has(kind, tag)) {
      throw new IllegalArgumentException(
          format(
              "the model of this member has no %s '%s': deploy a model that registers it",
              kind, tag));
    }
    return find(tag);
  }

  private Registered<S> find(String tag) {
    Registered<S> own = byTag.get(tag);
    return own == null && isTransactional() ? OperatorCalls.builtIn(this, tag) : own;
  }

  boolean has(Kind kind, String tag) {
    Registered<S> registered = find(tag);
    return registered != null && registered.kind() == kind;
  }

  /**
   * Returns the version that a group needs for a write. Before a conversion, that is one which the
   * earlier model can apply too.
   *
   * @throws RuntimeException if this model cannot decode the write
   */
  public int versionFor(Frame frame) {
    if (AttemptEnd.isIn(frame) && isTransactional()) {
      Frame result = AttemptEnd.parse(frame).result();
      return Math.max(result == null ? 0 : versionForWrite(result), firstVersion());
    }
    return KeyedWrite.isIn(frame) ? versionFor(KeyedWrite.parse(frame)) : versionForWrite(frame);
  }

  private int versionForWrite(Frame frame) {
    Registered<S> write = tagged(Kind.WRITE, frame.tag());
    write.decode(frame.payload());
    if (conversion == null || write.since() >= conversion.version()) {
      return write.since();
    }
    try {
      return frame.ignored() == null && conversion.earlier().has(Kind.WRITE, frame.tag())
          ? Math.max(write.since(), conversion.earlier().versionFor(frame))
          : conversion.version();
    } catch (CodecException ofAnotherForm) {
      return conversion.version();
    }
  }

  /** Returns the registration of a caller's write, which may have an idempotency key. */
  public Registered<S> writeOf(Write<?> write) {
    return registered(Kind.WRITE, KeyedWrite.withoutKey(write));
  }

  /** No predecessor supports keys. */
  int versionFor(KeyedWrite keyed) {
    if (!isTransactional()) {
      throw new IllegalArgumentException(
          "only a transactional model supports idempotency keys: send the write without one");
    }
    return Math.max(versionForWrite(keyed.write()), firstVersion());
  }

  /** Returns the lowest version at which this model runs, and not a predecessor. */
  int firstVersion() {
    return conversion == null ? 0 : conversion.version();
  }

  /** Returns the model that runs while the group has a version: this one, or a predecessor. */
  public Model<?> at(int groupVersion) {
    return conversion == null || groupVersion >= conversion.version()
        ? this
        : conversion.earlier().at(groupVersion);
  }

  /**
   * Returns a group's version, limited to those at which this model runs. They differ only if the
   * switch was skipped, or if a test has lowered the version.
   */
  int nearestOwn(int groupVersion) {
    return Math.min(version, Math.max(groupVersion, firstVersion()));
  }

  /**
   * Returns the tags of the events of a type.
   *
   * @throws IllegalArgumentException if there are none
   */
  public List<String> eventTags(Class<?> type) {
    List<String> tags =
        byTag.values().stream()
            .filter(each -> each.kind() == Kind.EVENT && type.isAssignableFrom(each.type()))
            .map(Registered::tag)
            .toList();
    if (tags.isEmpty()) {
      throw new IllegalArgumentException(
          format(
              "no registered event is of type %s: add .event(tag, class) to the model",
              type.getName()));
    }
    return tags;
  }

  /** Returns the writes, queries, events and tasks. */
  public Collection<Registered<S>> all() {
    return byTag.values();
  }

  /** Returns whether only the leader runs the handlers of writes. */
  public boolean isTransactional() {
    return modelKind == ModelKind.TRANSACTIONAL;
  }

  /** Returns whether the state is a row state: that of a transactional or managed model. */
  public boolean hasRows() {
    return modelKind == ModelKind.MANAGED || isTransactional();
  }

  /** Returns the types of a row state; otherwise null. */
  public Schema<S> schema() {
    return schema;
  }

  /** Names the fields that the JSON of a write or query omits; null if there are none. */
  String loss() {
    return all().stream()
        .map(each -> each.encoding().losses().text())
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  Replica.State<S> newState() {
    if (!hasRows()) {
      return prepared(
          requireNonNull(initial.get(), "the supplier of the initial state returned null"));
    }
    ManagedState<S> rows = new ManagedState<>(schema);
    return new Replica.State<>(this, rows.state(), rows);
  }

  /** Runs {@link #afterLoad} on a state without rows, and that no handler has seen. */
  Replica.State<S> prepared(S state) {
    afterLoad.accept(state);
    return new Replica.State<>(this, state, null);
  }

  /** Returns whether a query may run on its caller's thread. */
  public boolean hasThreadSafeQueries() {
    return hasThreadSafeQueries;
  }

  /** Returns whether neither a mapper nor a codec of the application encodes any value. */
  boolean hasStandardJson() {
    return json == JsonFormat.standard() && codecs.isEmpty();
  }

  /** Returns whether any event is registered. */
  public boolean hasEvents() {
    return !byClass.get(Kind.EVENT).isEmpty();
  }

  /** Returns this model with repeatable random numbers, for the testkit. */
  public Model<S> seeded() {
    return hasSeededRandom() ? this : with(copy -> copy.isSeeded = true);
  }

  /** Returns whether {@code ctx.random()} follows from the revision. */
  boolean hasSeededRandom() {
    return isSeeded || !isTransactional();
  }

  /** Returns whether the model has tasks or an expiry. */
  boolean actsByItself() {
    return !taskTags().isEmpty() || (isTransactional() && !schema.expiries().isEmpty());
  }

  /** Returns the tags of the tasks. */
  public List<String> taskTags() {
    return byClass.get(Kind.TASK).values().stream().map(Registered::tag).sorted().toList();
  }

  /** Returns the newest version that the model supports. */
  public int version() {
    return version;
  }

  int retainEventBytes() {
    return retainEventBytes;
  }

  /** Returns whether the model handles the end of a session. */
  public boolean hasSessionEnd() {
    return sessionEnd != null;
  }

  BiConsumer<S, WriteContext> sessionEnd() {
    return sessionEnd == null ? (state, context) -> {} : sessionEnd;
  }

  Conversion<?, S> conversion() {
    return conversion;
  }

  BiFunction<S, SnapshotWriter, Future<Void>> save() {
    return save;
  }

  Function<SnapshotReader, Future<S>> load() {
    return load;
  }

  ToLongFunction<S> checksum() {
    return checksum;
  }
}
