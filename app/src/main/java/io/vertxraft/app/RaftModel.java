package io.vertxraft.app;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertx.core.Future;
import io.vertxraft.Codec;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.app.impl.json.JsonFormat;
import io.vertxraft.app.impl.model.Model;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Describes a replicated state with its writes, queries and events.
 *
 * <pre>{@code
 * record Accounts(StateMap<String, Long> balances) {}
 *
 * static final RaftModel<Accounts> BANK = RaftModel.transactional(Accounts.class)
 *     .write("deposit", Deposit.class, (s, d, ctx) -> s.balances().merge(d.account(), d.amount(), Long::sum))
 *     .query("balance", Balance.class, (s, q) -> s.balances().getOrDefault(q.account(), 0L));
 * }</pre>
 *
 * <p>Start with {@link #transactional(Class)}. The other kinds exist for special needs; methods
 * that apply only to some kinds say so first, and throw for the others.
 *
 * <table class="striped">
 *   <caption>The kinds of model</caption>
 *   <tr><th>Kind<th>State<th>Handlers run on<th>Use it for
 *   <tr><td>{@link #transactional(Class) transactional}<td>rows<td>the leader<td>every new model
 *   <tr><td>{@link #managed(Class) managed}<td>rows<td>every member
 *       <td>small writes that change very many rows, and conversions of the kind below
 *   <tr><td>{@link #of of}<td>any object, which you save<td>every member
 *       <td>a data structure of your own
 * </table>
 *
 * <p>A <em>row state</em> is that of the first two kinds: a record of {@link StateMap}s and {@link
 * StateValue}s, which the library stores.
 *
 * <p>A model is immutable and thread-safe: each method returns a new one. Tags identify types in
 * the log and on the network, so classes can be renamed but tags cannot. A tag has 1 to 64
 * characters of {@code A-Z a-z 0-9 . _ -}. Writes, queries, replies and events are mapped to JSON
 * by their fields, whatever the visibility; {@code transient} fields are omitted.
 *
 * <p>The methods throw {@link IllegalArgumentException} for a tag or class that is registered
 * twice, and for a type that cannot be stored or read back.
 *
 * <p>Not to be implemented by applications.
 *
 * @param <S> the type of the state
 */
public interface RaftModel<S> {
  /** Default of {@link #retainEventBytes}: {@value}. */
  int DEFAULT_RETAIN_EVENT_BYTES = 4 * 1024 * 1024;

  /**
   * Creates a model whose writes are transactions: the leader runs a handler, and the log carries
   * the rows that it has changed, its timers, its events and its reply. Handlers may therefore read
   * clocks, and change between releases. They must have no effect outside the state, because a call
   * may run again after a failover. Records may gain and lose components.
   *
   * <p>The library holds the state in encoded form. Writes are atomic, a restart changes nothing,
   * and snapshots and checksums do not pause writes.
   *
   * <p>A key is a string, a number, a boolean, a {@code UUID}, {@code Instant}, {@code Duration},
   * {@code LocalDate}, {@code LocalDateTime}, {@code YearMonth} or enum, or a record of these. A
   * value is one of these, a {@code char}, a {@code java.time} value except {@code ZonedDateTime},
   * a {@code URI}, {@code Currency} or {@code Locale}, a {@code byte[]}, a record, a sealed
   * interface, an optional, a {@code List}, {@code Set}, {@code EnumSet}, {@code Map}, {@code
   * Queue}, {@code Deque}, {@code JsonObject} or {@code JsonArray}, or a class with a {@linkplain
   * #codec codec}. Kotlin's data and value classes count as records, as does a class whose
   * constructor only assigns its final fields; the {@code init} block of a value class does not run
   * at a read. Every component is stored, by its name, whatever its annotations, and arrives in
   * writes, queries, replies and events too. Any other type fails the registration of the first
   * write or query.
   *
   * @param type a record whose components are each a {@link StateMap}, a {@link StateValue} or a
   *     {@link StateIndex}
   */
  static <S> RaftModel<S> transactional(Class<S> type) {
    return Model.transactional(JsonFormat.standard(), type);
  }

  /**
   * Like {@link #transactional(Class)}, with a mapper for writes, queries, replies and events,
   * whose modules and settings apply, except those that would drop unknown data. It has no effect
   * on the state.
   *
   * @param mapper is copied and not modified; it must write JSON
   */
  static <S> RaftModel<S> transactional(ObjectMapper mapper, Class<S> type) {
    return Model.transactional(new JsonFormat(mapper), type);
  }

  /**
   * Creates a model with the state of a {@linkplain #transactional(Class) transactional} one, whose
   * log carries the writes instead of their effects. Every member runs every handler, also in each
   * replay, so handlers must be deterministic, and may change only with the {@link #version}.
   *
   * @param type a record whose components are each a {@link StateMap} or a {@link StateValue}
   */
  static <S> RaftModel<S> managed(Class<S> type) {
    return Model.managed(JsonFormat.standard(), type);
  }

  /**
   * Like {@link #managed(Class)}, with a mapper for writes, queries, replies and events, as in
   * {@link #transactional(ObjectMapper, Class)}.
   */
  static <S> RaftModel<S> managed(ObjectMapper mapper, Class<S> type) {
    return Model.managed(new JsonFormat(mapper), type);
  }

  /**
   * Creates a model whose state is any object, which the application saves. It needs {@link
   * #snapshots}, and should have a {@link #checksum}.
   *
   * @param initial returns a new initial state, the same each time and on every member
   */
  static <S> RaftModel<S> of(Supplier<S> initial) {
    return Model.custom(initial);
  }

  /** Registers a write and its handler. */
  <R, W extends Write<R>> RaftModel<S> write(
      String tag, Class<W> type, WriteHandler<S, W, R> handler);

  /** Registers a write whose handler returns nothing. */
  <W extends Write<Void>> RaftModel<S> writeVoid(
      String tag, Class<W> type, WriteHandler.WithoutReply<S, W> handler);

  /**
   * Registers a query and its handler, which must neither change the state nor block. The result is
   * encoded at once, so it may refer to the state. An exception fails only that read. With a row
   * state, a query that reads more than a few hundred rows starts again on a worker thread, where
   * it sees the same rows while writes continue. It is rejected as {@code OVERLOADED} if the rows
   * that they replace meanwhile exceed an eighth of the heap, or a sixteenth on a host.
   */
  <R, Q extends Query<R>> RaftModel<S> query(
      String tag, Class<Q> type, BiFunction<S, Q, R> handler);

  /**
   * Declares that the handlers of all queries may run on any thread, at the same time as each other
   * and as writes. That holds if they do not block, and use only their arguments and constants.
   *
   * <p>A short query in a member's process then runs on its caller's thread, with the same
   * consistency, and not through {@code StateMachine.query}. Use {@link AppClient#readBlocking} on
   * a thread without a Vert.x context. A remote client's query runs on the event loop of the
   * member, as long as the recent calls of its handler have been short. A handler that suddenly
   * computes for longer than the election timeout can therefore cause an election. The member then
   * keeps that handler off its event loop until it restarts. If a {@code DelegatingStateMachine}
   * wraps the model's state machine, every remote query passes it, on the state machine's thread.
   *
   * @throws IllegalArgumentException unless the model is transactional or managed
   */
  default RaftModel<S> threadSafeQueries() {
    throw new UnsupportedOperationException("this model does not support threadSafeQueries");
  }

  /** Registers a class that handlers may {@linkplain WriteContext#emit emit}. */
  RaftModel<S> event(String tag, Class<?> type);

  /**
   * Only for {@link #transactional(Class) transactional} models: registers a class that handlers
   * may {@linkplain WriteContext#enqueue enqueue}, and that a {@linkplain RaftApp#worker worker}
   * runs. It is encoded like a write. A release without the tag or its worker keeps such tasks.
   */
  default RaftModel<S> task(String tag, Class<?> type) {
    throw new UnsupportedOperationException("this model does not support tasks");
  }

  /** Like {@link #task(String, Class)}, with a handler for a task that has failed for good. */
  default <T> RaftModel<S> task(String tag, Class<T> type, TaskFailureHandler<S, T> onFailure) {
    throw new UnsupportedOperationException("this model does not support tasks");
  }

  /**
   * Sets the handler for a session that was closed or has expired, for example to release its
   * locks. {@link WriteContext#sessionId()} identifies the session. The rules of {@link
   * WriteHandler} apply.
   */
  RaftModel<S> onSessionEnd(BiConsumer<S, WriteContext> handler);

  /**
   * Sets how many bytes of the newest events are kept for readers that lag or resume. They are part
   * of each snapshot.
   */
  RaftModel<S> retainEventBytes(int bytes);

  /**
   * Declares the newest version that this code supports; 0 by default. The group switches to it
   * once all members support it. See {@link StateMachine#applicationVersion()}.
   */
  RaftModel<S> version(int version);

  /**
   * Makes the write that was registered last need a version. Until all members support that
   * version, the write is rejected before it enters the log.
   */
  RaftModel<S> since(int version);

  /**
   * Only for {@link #managed(Class) managed} models: makes this one the successor of one with
   * another state, from the {@link #version} that was set before this call. Until the group
   * switches to that version, the earlier model runs and saves, so members can be rolled back. At
   * the switch every member converts its state at the same log index, while calls wait. Timers,
   * events and revisions continue.
   *
   * <p>This model must register every write of the earlier one, and {@link #onSessionEnd} if that
   * has it. Its other writes are rejected until the switch. The call can be removed once every
   * member keeps only snapshots from after the switch; a member that would have to replay the
   * switch without it stops.
   *
   * @param earlier the model that the group runs, with a lower version
   * @param convert fills the new state from the old one, on a worker thread. It finds every
   *     container empty. One that it neither fills nor clears as a whole keeps the earlier rows of
   *     that name; if they do not fit its types, the member refuses to start. It must be
   *     deterministic, like a handler. An exception stops the member, so a member rehearses the
   *     conversion when it loads a snapshot of the earlier model, and after it has replayed its log
   */
  default <E> RaftModel<S> after(RaftModel<E> earlier, BiConsumer<E, S> convert) {
    throw new UnsupportedOperationException("this model does not support after");
  }

  /**
   * Only for {@link #transactional(Class) transactional} models: makes this one the successor of a
   * managed one, from the {@link #version} that was set before this call. Until all members support
   * that version, the managed model runs, so they can be rolled back. The rows, timers, events and
   * revisions then continue without a pause.
   *
   * <p>The rules of {@link #after(RaftModel, BiConsumer)} for registrations and for removing the
   * call apply. Later releases keep the version.
   */
  default RaftModel<S> after(RaftModel<?> earlier) {
    throw new UnsupportedOperationException("this model does not support after");
  }

  /**
   * Only for {@link #transactional(Class) transactional} models: declares that this release still
   * writes a component, but neither reads nor requires it. The next release may then {@link
   * #discard(Class, String) discard} it, and be rolled back to this one.
   *
   * @param owner the record that has the component. For the state's own class, the component is a
   *     container
   */
  default RaftModel<S> retire(Class<?> owner, String component) {
    throw new UnsupportedOperationException("this model does not support retire");
  }

  /**
   * Like {@link #retire(Class, String)}, for the second step of a rename. This release and one that
   * lacks the replacement then refuse to follow each other.
   *
   * @param replacement the component of the same class that this release reads instead
   */
  default RaftModel<S> retire(Class<?> owner, String component, String replacement) {
    throw new UnsupportedOperationException("this model does not support retire");
  }

  /**
   * Only for {@link #transactional(Class) transactional} models: declares that a component was
   * removed on purpose. Rows keep its values, so that an earlier release can return, until {@link
   * RaftApp#deleteDiscarded} deletes them. Pending timers and the writes of earlier releases may
   * still hold a value, which is ignored. Keep the declaration in later releases.
   *
   * <p>A member does not start while the last leading release has the component without {@linkplain
   * #retire(Class, String) retiring} it. Once this release has led, such a release does not start
   * until the values are deleted. After a rename, it also needs a release without this declaration.
   *
   * @param owner the record that had the component. For the state's own class, the component is a
   *     container
   */
  default RaftModel<S> discard(Class<?> owner, String component) {
    throw new UnsupportedOperationException("this model does not support discard");
  }

  /**
   * Like {@link #discard(Class, String)}, for the last step of a rename. A member refuses to start
   * with a state that has the component but has never had its replacement, such as an old backup. A
   * deletion keeps each value whose replacement is unset, and all rows of a renamed container.
   *
   * @param replacement the component of the same class to which a backfill has copied the values
   */
  default RaftModel<S> discard(Class<?> owner, String component, String replacement) {
    throw new UnsupportedOperationException("this model does not support discard");
  }

  /**
   * Only for {@link #of}; a row state has {@link Index}. Sets the function that rebuilds derived
   * data, such as an index in a {@code transient} field. It runs once on every new state object
   * before a handler gets it: on the initial state, and on a worker thread after each load of a
   * snapshot. It must not change saved fields, because members load at different times. An
   * exception stops the member.
   */
  default RaftModel<S> afterLoad(Consumer<S> rebuild) {
    throw new UnsupportedOperationException("this model does not support afterLoad");
  }

  /**
   * Replaces JSON for one class of write, query, reply or event, for example with protobuf. Call it
   * before registering anything that uses the class. A row state stores values of the class with it
   * too, so it must then give equal values the same bytes, on every member. Within another class, a
   * managed model's calls use it only if Jackson cannot read the class.
   */
  <T> RaftModel<S> codec(Class<T> type, Codec<T> codec);

  /**
   * Only for {@link #of}: sets how the state is saved and loaded. Timers, events and the revision
   * are saved automatically, in files whose names begin with {@code raft-app}.
   *
   * @param save has the contract of {@link StateMachine#saveSnapshot}: it captures the state before
   *     it returns, and writes it while later writes are applied
   * @param load reads a new state, like {@link StateMachine#loadSnapshot}
   */
  RaftModel<S> snapshots(
      BiFunction<S, SnapshotWriter, Future<Void>> save, Function<SnapshotReader, Future<S>> load);

  /**
   * Only for {@link #of}: sets the checksum by which members detect divergence. It runs on a worker
   * thread while writes wait. Equal states must give equal checksums.
   */
  RaftModel<S> checksum(ToLongFunction<S> checksum);
}
