package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Changes;
import io.vertxraft.Command;
import io.vertxraft.CommandFailedException;
import io.vertxraft.CommandValidator;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.index.IndexBuild;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.rows.FileHold;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.layers.LayeredState;
import io.vertxraft.impl.layers.StateFiles;
import io.vertxraft.impl.rows.RetainedRows;
import io.vertxraft.impl.state.ComposedState;
import io.vertxraft.impl.state.ConvertingState;
import io.vertxraft.impl.state.CountedState;
import io.vertxraft.impl.state.PublishedState;
import io.vertxraft.impl.state.StateAccount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * Runs a model as a state machine: applies the log, answers queries, and saves, loads and converts
 * the state. {@link ModelEvaluation} has the work of a leader, and {@link ModelReports} the alarms.
 * {@code StateLayers} keeps the files of a state that exceeds the heap.
 *
 * <p>Unless the state has rows, snapshots, checksums and large replies read much of it, so they run
 * on the worker. The next batch waits for them, which keeps the state consistent without a copy.
 * Queries only read, and continue.
 *
 * <p>Until the group has the version of the model's conversion, the replica is of its predecessor.
 *
 * <p>Indexes are built once, when the replay after a start has ended, because maintaining them for
 * each replayed entry would take most of a restart. Core runs no handler before that.
 *
 * @param <S> the type of the state
 */
public final class ModelStateMachine<S>
    implements StateMachine,
        ComposedState,
        CountedState,
        ConvertingState,
        LayeredState,
        PublishedState {
  private static final Reply NO_REPLY = Reply.encoded(Buffer.buffer(0));

  private final Model<S> model;
  private final StateLayers layers = new StateLayers(() -> replica().managed());
  private final StartCheck startCheck = new StartCheck();
  private final ModelEvaluation evaluation;
  private final ModelReports reports;
  private Worker worker;
  private volatile Replica<?> replica;

  /**
   * Null during a load, without the indexes, while a predecessor runs, and unless the queries are
   * thread-safe.
   */
  private volatile PublishedRows<?> published;

  private long loads;

  /** The log index of the last command or snapshot. */
  private volatile long lastIndex;

  /** The log time of the last command; a snapshot has none. */
  private long lastTimeMs;

  /** The last task that reads the state on the worker. */
  private Future<?> reading = Future.succeededFuture();

  /** Queries wait for it, because it may change the old state. */
  private Future<?> converting = Future.succeededFuture();

  private volatile StateAccount account = StateAccount.unlimited();
  private boolean checksMutations;
  private long retainedBytesMax = RetainedRows.bytesMaxOfMember();

  /** Creates a state machine in the model's initial state. */
  public ModelStateMachine(Model<S> model, Worker worker) {
    this.model = model;
    this.worker = worker;
    this.evaluation = new ModelEvaluation(this, model, startCheck, layers);
    this.reports = new ModelReports(this::replica, evaluation, model, startCheck);
    Replica<?> initial = Replica.initial(model.at(0));
    if (initial.managed() != null) {
      initial.managed().dropIndexes();
    }
    use(initial);
    publish();
  }

  @Override
  public List<Object> parts() {
    return List.of(evaluation, reports);
  }

  public ModelEvaluation evaluation() {
    return evaluation;
  }

  public ModelReports reports() {
    return reports;
  }

  /** Returns the applied state, which a load or a conversion replaces; any thread may ask. */
  Replica<?> replica() {
    return replica;
  }

  private void publish() {
    layers.changed();
    if (publishes() && running() == model && !lacksIndexes()) {
      published = PublishedRows.of(replica, loads);
    }
    if (running().isTransactional()) {
      evaluation.publishWork(lastTimeMs);
    }
  }

  private boolean lacksIndexes() {
    return replica.managed() != null && replica.managed().lacksIndexes();
  }

  /** Builds missing indexes on the worker. Call it only while core waits with the next batch. */
  private Future<Void> buildIndexes() {
    if (!lacksIndexes()) {
      return Future.succeededFuture();
    }
    ManagedState<?> rows = replica.managed();
    FileHold hold = rows.holdFiles();
    return layers
        .write(worker, store -> indexed(rows), () -> replica.managed() == rows)
        .<Void>map(
            indexed -> {
              useIndexes(indexed);
              return null;
            })
        .andThen(ended -> hold.release());
  }

  private ManagedState.Version indexed(ManagedState<?> rows) {
    IndexBuild build = layers.newIndexBuild();
    reports.builds(Optional.of(build));
    try {
      return rows.indexed(build);
    } finally {
      reports.builds(Optional.empty());
    }
  }

  /** Builds missing indexes at once, for a caller that ends no replay, such as the testkit. */
  private void requireIndexes() {
    if (lacksIndexes()) {
      useIndexes(indexed(replica.managed()));
    }
  }

  private void useIndexes(ManagedState.Version indexed) {
    if (lacksIndexes()) {
      replica.managed().adoptIndexed(indexed);
      countLoaded();
      publish();
    }
  }

  @Override
  public boolean publishes() {
    return model.hasThreadSafeQueries();
  }

  @Override
  public PublishedRows<?> published() {
    return published;
  }

  private void use(Replica<?> next) {
    if (checksMutations && next.managed() != null) {
      next.managed().checkMutations();
    }
    if (next.managed() != null) {
      next.managed().limitReaders(retainedBytesMax);
    }
    reports.runs(next.model());
    evaluation.discardFork();
    replica = next;
  }

  /** Makes a write throw {@link AssertionError} if it changes a stored value but not its row. */
  public ModelStateMachine<S> checkingMutations() {
    checksMutations = true;
    use(replica);
    return this;
  }

  /** Sets how many bytes of replaced rows its snapshots and long queries may keep. */
  public ModelStateMachine<S> retaining(long bytesMax) {
    retainedBytesMax = bytesMax;
    use(replica);
    return this;
  }

  @Override
  public void countIn(StateAccount newAccount) {
    account = newAccount;
    layers.countIn(newAccount);
    newAccount.partsFrom(() -> PartSizes.of(replica));
  }

  @Override
  public boolean countsAll() {
    return running().hasRows();
  }

  private void countLoaded() {
    account.loaded(replica.storedBytes() + replica.events().bytes());
    account.total(replica.totalBytes() + replica.events().bytes());
  }

  /** A leader counts its fork instead, which is ahead. */
  private void countChanges() {
    if (evaluation.evaluator() == null) {
      account.changed(replica.storedBytes() + replica.events().bytes());
      account.total(replica.totalBytes() + replica.events().bytes());
    }
  }

  /** Sets when rows move to files; call before the first command. */
  public ModelStateMachine<S> layering(Layering layering) {
    layers.use(layering);
    return this;
  }

  @Override
  public void storeIn(StateFiles files) {
    layers.storeIn(files);
  }

  @Override
  public void runOn(LayeredState.Context context) {
    layers.runOn(context);
    worker = worker.on(context);
  }

  /** Writes the files of a container that the current command has frozen. */
  void flush(Table frozen) {
    countChanges();
    layers.flush(frozen, worker);
  }

  /** Returns the model whose handlers run: the given one, or a predecessor. */
  public Model<?> running() {
    return replica.model();
  }

  /** Returns whether the state must be converted before a command of this version. */
  public boolean convertsAt(int version) {
    return model.at(version).version() > running().version();
  }

  /**
   * Returns the live state; only for use on the state machine's context.
   *
   * @throws IllegalStateException if it is still that of a predecessor
   */
  @SuppressWarnings("unchecked") // the replica has this model
  public S state() {
    if (running() != model) {
      throw new IllegalStateException(
          format(
              "the state is still that of version %d: use a query, or set a later version",
              running().version()));
    }
    requireIndexes();
    return (S) replica.state();
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    return reading.isComplete() ? applyNow(batch) : reading.transform(read -> applyNow(batch));
  }

  private Future<List<Buffer>> applyNow(List<Command> batch) {
    replica.events().beginBatch();
    return applyRest(batch, new ArrayList<>(batch.size()));
  }

  /** Applies the commands that have no reply yet. */
  private Future<List<Buffer>> applyRest(List<Command> batch, List<Buffer> replies) {
    for (Command command : batch.subList(replies.size(), batch.size())) {
      // Checked for each command, because a small one may replace many rows.
      ManagedState<?> rows = replica.managed();
      Future<Void> room = rows == null ? null : rows.readers().whenWithinLimit();
      room = room == null || room.isComplete() ? layers.obstacle() : room;
      if (room != null) {
        return room.compose(within -> applyRest(batch, replies));
      } else if (convertsAt(command.applicationVersion())) {
        return convert(command.applicationVersion(), command.formatVersion())
            .compose(done -> applyRest(batch, replies), ModelStateMachine::failedConversion);
      }
      try {
        Reply reply = apply(command);
        if (reply.isLarge()) {
          return read(reply::encode)
              .compose(
                  bytes -> {
                    replies.add(bytes);
                    return applyRest(batch, replies);
                  });
        }
        replies.add(reply.encode());
      } catch (ConversionFailure e) {
        return Future.failedFuture(e);
      } catch (RuntimeException e) {
        return Future.failedFuture(new CommandFailedException(command, e));
      }
    }
    publish();
    countChanges();
    return Future.succeededFuture(replies);
  }

  private static <T> Future<T> failedConversion(Throwable cause) {
    String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    return Future.failedFuture(new ConversionFailure(reason, cause));
  }

  /** A state in the model's own format cannot be copied, so only its snapshots are rehearsed. */
  @Override
  public Future<Void> rehearse(int formatVersion) {
    try {
      startCheck.replayed(transactionalRows());
    } catch (ConversionFailure misfit) {
      return Future.failedFuture(misfit);
    }
    if (running() == model || !running().hasRows()) {
      return buildIndexes().recover(ModelStateMachine::failedConversion);
    }
    Replica<?> current = replica;
    return this.<Void>read(
            () -> {
              Conversion.rehearsePending(model, current, formatVersion);
              return null;
            })
        .recover(ModelStateMachine::failedConversion);
  }

  private ManagedState<?> transactionalRows() {
    return running().isTransactional() ? replica.managed() : null;
  }

  private Future<?> convert(int version, int formatVersion) {
    Replica<?> old = replica;
    converting =
        worker
            .<Replica<?>>run(() -> Conversion.to(model.at(version), old, formatVersion))
            .map(
                converted -> {
                  use(converted);
                  return null;
                });
    return converting;
  }

  private Reply apply(Command command) {
    lastIndex = command.index();
    lastTimeMs = command.timeMs();
    replica.enter(command.term());
    if (running().isTransactional()) {
      return Reply.encoded(evaluation.applyEffects(command));
    } else if (Effects.isIn(command.payloadView())) {
      throw new ConversionFailure(
          "the group runs a transactional model, but this member does not: start it with the"
              + " release that the others run; its data is unchanged",
          null);
    }
    Replica.Position at =
        new Replica.Position(
            command.index(),
            command.timeMs(),
            command.applicationVersion(),
            command.formatVersion());
    replica.advance(at);
    if (command.isSessionEnd()) {
      replica.sessionEnded(at, command.sessionId());
    } else if (!command.isWakeUp()) {
      return replica.write(at, command.sessionId(), command.payload());
    }
    return NO_REPLY;
  }

  /** Returns an evaluator on a new fork of the applied state. */
  Evaluator<?> fork(TaskFeed tasks) {
    requireIndexes();
    return new Evaluator<>(replica, layers.freezes(), tasks);
  }

  @Override
  public Future<Buffer> query(Buffer query) {
    if (!converting.succeeded()) {
      return converting.compose(converted -> query(query));
    }
    requireIndexes();
    QueryCall<?> call = new QueryCall<>(replica, query, running() == model, lastIndex);
    if (running().hasRows()) {
      return layers.ifIntact(call.answerFromRows(worker));
    }
    Reply reply = call.answer();
    return reply.isLarge() ? read(reply::encode) : Future.succeededFuture(reply.encode());
  }

  @Override
  public Changes changes(Buffer query, long fromIndex, int bytesMax) {
    return replica.events().changes(EventQuery.parse(Frame.parse(query)), fromIndex, bytesMax);
  }

  @Override
  public long wakeAtMs() {
    Evaluator<?> evaluator = evaluation.evaluator();
    long timerMs = evaluator == null ? replica.timers().nextDueMs() : evaluator.wakeAtMs();
    return Math.min(
        timerMs, Math.min(replica.nextKeyDueMs(), evaluation.tasks().view().nextDueMs()));
  }

  /** Always true, because the answer must not change when a version adds a handler. */
  @Override
  public boolean wantsSessionEnds() {
    return true;
  }

  @Override
  public int applicationVersion() {
    return model.version();
  }

  @Override
  public boolean wantsWakeUpAt(int version) {
    return version > 0 && model.at(version) != model.at(version - 1);
  }

  @Override
  public int formatVersion() {
    return ModelCapability.FORMAT_VERSION;
  }

  /** Omits later writes, so that a release which only adds some is compared with the one before. */
  @Override
  public long replyEncoding(int applicationVersion) {
    if (evaluation.evaluatesAt(applicationVersion)) {
      // The replies are in the log.
      return 0;
    }
    Checksum checksum = new Checksum();
    model.at(applicationVersion).all().stream()
        .filter(each -> each.kind() == Kind.WRITE && each.since() <= applicationVersion)
        .map(each -> each.tag() + each.reply().description().types())
        .sorted()
        .map(text -> text.getBytes(UTF_8))
        .forEach(bytes -> checksum.write(bytes, 0, bytes.length));
    return checksum.value() | 1;
  }

  @Override
  public CommandValidator commandValidator() {
    return command -> {
      Frame frame = Frame.parse(command);
      if (AttemptEnd.isIn(frame) && model.isTransactional()) {
        // A result that this release cannot apply is stored, so that its worker is not repeated.
        AttemptEnd.parse(frame);
        return model.firstVersion();
      }
      KeyedWrite keyed = KeyedWrite.isIn(frame) ? KeyedWrite.parse(frame) : null;
      int since = (keyed == null ? frame : keyed.write()).since();
      if (since > model.version()) {
        // Core rejects it, and names the members that need an upgrade.
        return since;
      }
      return Math.max(keyed == null ? model.versionFor(frame) : model.versionFor(keyed), since);
    };
  }

  private <T> Future<T> read(Callable<T> task) {
    Future<T> result = worker.run(task);
    // The result may be large, and must not stay reachable.
    reading = result.transform(done -> Future.succeededFuture());
    return result;
  }

  // --- checksums --------------------------------------------------------------------------------

  /**
   * Omits the payloads of timers and events. They keep the encoding of the release that produced
   * them, which differs between members that were upgraded at different log indexes.
   */
  @Override
  public Future<Long> stateChecksum() {
    Replica<?> current = replica;
    if (running().hasRows()) {
      return Future.succeededFuture(StateChecks.checksumOfRows(current));
    }
    return running().checksum() != null
        ? read(() -> StateChecks.checksum(current))
        : Future.succeededFuture();
  }

  /** Returns a hash of everything that a snapshot holds, for members that run the same model. */
  public long fullHash() {
    return StateChecks.fullHash(replica);
  }

  /**
   * Names what differs from another state machine of the same model: the timers, the revisions or a
   * container. Returns null if nothing does.
   */
  public String differenceFrom(ModelStateMachine<S> other) {
    return StateChecks.difference(replica, other.replica);
  }

  /** Returns the rows of a row state; otherwise null. */
  public ManagedState<?> rows() {
    requireIndexes();
    return replica.managed();
  }

  /** Returns when the first timer of each write is due, by the name of the write. */
  public Map<String, Long> pendingTimers() {
    Map<String, Long> dueMs = new TreeMap<>();
    replica.timers().all().stream()
        .filter(timer -> timer.endedSession() == 0)
        .forEach(timer -> dueMs.merge(timer.tag(), timer.dueMs(), Math::min));
    Map<String, Long> named = new TreeMap<>();
    dueMs.forEach((tag, due) -> named.put("write '" + tag + "'", due));
    return named;
  }

  // --- snapshots --------------------------------------------------------------------------------

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return new ModelSnapshots(worker, layers).save(replica, writer, this::read);
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    published = null;
    loads++;
    replica.dropState();
    layers.replaced();
    converting = Future.succeededFuture();
    evaluation.discardWork();

    return new ModelSnapshots(worker, layers)
        .load(model, reader)
        .compose(
            loaded -> {
              lastIndex = reader.lastIndex();
              loaded.skipRevisions(reader.skippedIndexes(), reader.lastIndex());
              use(loaded);
              countLoaded();
              startCheck.changed(transactionalRows());
              startCheck.declared(transactionalRows());
              publish();
              return startCheck.isReplayed() ? buildIndexes() : Future.succeededFuture();
            });
  }
}
