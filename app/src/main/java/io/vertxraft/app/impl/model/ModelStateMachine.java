package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.Changes;
import io.vertxraft.Command;
import io.vertxraft.CommandFailedException;
import io.vertxraft.CommandValidator;
import io.vertxraft.SnapshotPostponedException;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.app.impl.json.Checksum;
import io.vertxraft.app.impl.json.Chunks;
import io.vertxraft.app.impl.json.HashOrder;
import io.vertxraft.app.impl.json.Marks;
import io.vertxraft.app.impl.json.StateJson;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.SnapshotFiles.Details;
import io.vertxraft.impl.state.ObservedState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a model as a state machine.
 *
 * <p>Snapshots, checksums and large replies read much of the state, so they run on the worker. The
 * next batch waits for them, which keeps the state consistent without a copy. Queries only read,
 * and continue.
 *
 * @param <S> the type of the state
 */
public final class ModelStateMachine<S> implements StateMachine, ObservedState {
  private static final Reply NO_REPLY = Reply.encoded(Buffer.buffer(0));

  private static final long TIMER_BYTES = 256;

  private final Model<S> model;
  private final Worker worker;
  private Replica<S> replica;

  private final String lossOfModel;

  /** Names what the latest load has not restored; null if it was complete. */
  private volatile String lossOfLoad;

  /** The last task that reads the state on the worker. */
  private Future<?> reading = Future.succeededFuture();

  /** Creates a state machine in the model's initial state. */
  public ModelStateMachine(Model<S> model, Worker worker) {
    this(
        new Replica<>(model, model.newState(), new Revisions(0, 0, 0, 0), new EventLog.Lost(0, 0)),
        worker);
  }

  private ModelStateMachine(Replica<S> replica, Worker worker) {
    this.model = replica.model();
    this.worker = worker;
    this.lossOfModel = model.loss();
    this.replica = replica;
  }

  /** Returns the live state; only for use on the state machine's context. */
  public S state() {
    return replica.state();
  }

  @Override
  public String loss() {
    String ofLoad = lossOfLoad;
    return ofLoad == null ? lossOfModel : ofLoad;
  }

  /** Names a constant that the latest load has not restored, or returns null. */
  public String lossOfLoad() {
    return lossOfLoad;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    return reading.isComplete() ? applyNow(batch) : reading.transform(read -> applyNow(batch));
  }

  private Future<List<Buffer>> applyNow(List<Command> batch) {
    return applyRest(batch, new ArrayList<>(batch.size()));
  }

  /** Applies the commands that have no reply yet. */
  private Future<List<Buffer>> applyRest(List<Command> batch, List<Buffer> replies) {
    for (Command command : batch.subList(replies.size(), batch.size())) {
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
      } catch (RuntimeException e) {
        return Future.failedFuture(new CommandFailedException(command, e));
      }
    }
    return Future.succeededFuture(replies);
  }

  private Reply apply(Command command) {
    Replica.Position at =
        new Replica.Position(
            command.index(),
            command.timeMs(),
            command.applicationVersion(),
            command.formatVersion());
    replica.enter(command.term());
    replica.advance(at);
    if (command.isSessionEnd()) {
      replica.sessionEnded(at, command.sessionId());
    } else if (!command.isWakeUp()) {
      return replica.write(at, command.sessionId(), command.payload());
    }
    return NO_REPLY;
  }

  @Override
  public Future<Buffer> query(Buffer query) {
    Reply reply = replica.query(query);
    return reply.isLarge() ? read(reply::encode) : Future.succeededFuture(reply.encode());
  }

  @Override
  public Changes changes(Buffer query, long fromIndex, int bytesMax) {
    return replica.events().changes(EventQuery.parse(Frame.parse(query)), fromIndex, bytesMax);
  }

  @Override
  public long wakeAtMs() {
    return replica.timers().nextDueMs();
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
  public int formatVersion() {
    return Replica.FORMAT_VERSION;
  }

  /** Omits later writes, so that a release which only adds some is compared with the one before. */
  @Override
  public long replyEncoding(int applicationVersion) {
    Checksum checksum = new Checksum();
    model.all().stream()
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
      if (frame.since() > model.version()) {
        // Core rejects it, and names the members that need an upgrade.
        return frame.since();
      }
      Registered<S> write = model.tagged(Kind.WRITE, frame.tag());
      write.decode(frame.payload());
      return Math.max(write.since(), frame.since());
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
   * them, which differs between members that were upgraded at different log indexes. Under format
   * version 0 there is none for JSON, because earlier releases compute another.
   */
  @Override
  public Future<Long> stateChecksum() {
    Replica<S> current = replica;
    if (model.checksum() == null
        && (model.stateJson() == null || current.revisions().formatVersion() == 0)) {
      return Future.succeededFuture();
    }
    S state = current.state();
    return read(
        () -> {
          Checksum checksum = new Checksum();
          checksum.add(current.revisions().lastCall());
          for (Timers.Timer timer : current.timers().all()) {
            checksum.add(timer.id());
            checksum.add(timer.dueMs());
          }
          addState(state, current.revisions().formatVersion(), checksum);
          return checksum.value();
        });
  }

  /** Returns a hash of everything that a snapshot holds, for members that run the same model. */
  public long fullHash() {
    try {
      Checksum checksum = new Checksum();
      SnapshotFiles.writeHead(replica, false, checksum);
      checksum.add(replica.revisions().lastCall());
      checksum.add(replica.revisions().lastTimer());
      addState(replica.state(), Replica.FORMAT_VERSION, checksum);
      return checksum.value();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Names what differs from another state machine of the same model: the timers, or a property of a
   * JSON state. Returns null if nothing does.
   */
  public String differenceFrom(ModelStateMachine<S> other) throws IOException {
    if (!pendingWrites().equals(other.pendingWrites())) {
      return "the pending timers";
    }
    if (replica.revisions().lastCall() != other.replica.revisions().lastCall()) {
      return "the revisions";
    }
    return model.save() == null ? model.stateJson().difference(state(), other.state()) : null;
  }

  /** Returns how often a JSON state refers again to a mutable object. */
  public long repeats() throws IOException {
    return model.save() == null ? model.stateJson().repeats(state()) : 0;
  }

  /** Encodes the writes again, because a timer keeps the bytes of the release that created it. */
  private List<List<Object>> pendingWrites() {
    List<List<Object>> writes = new ArrayList<>();
    for (Timers.Timer timer : replica.timers().all()) {
      Registered<S> write = model.tagged(Kind.WRITE, timer.tag());
      Buffer payload = write.encode(write.decode(Buffer.buffer(timer.payload())));
      writes.add(List.of(timer.id(), timer.dueMs(), timer.tag(), payload));
    }
    return writes;
  }

  private void addState(S state, int formatVersion, Checksum checksum) throws IOException {
    if (model.checksum() != null) {
      checksum.add(model.checksum().applyAsLong(state));
    } else if (model.stateJson() != null) {
      checksum.add(model.stateJson().checksum(state, formatVersion));
    }
  }

  // --- snapshots --------------------------------------------------------------------------------

  /**
   * Checks on the calling thread that a JSON state would load as it is.
   *
   * @return the approximate size of its JSON and its timers; 0 if the model has its own snapshots
   * @throws IOException if it would not
   */
  public long verifyState() throws IOException {
    if (model.save() != null) {
      return 0;
    }
    StateJson.Saved saved = model.stateJson().save(replica.state(), replica.mayLink());
    model.stateJson().verify(saved);
    return saved.json().bytes() + replica.timers().all().size() * TIMER_BYTES;
  }

  /** Loads copies of a state machine as it was at one time. */
  public interface Copies<S> {
    /** Returns a copy; {@code order} is null to keep its hash tables as they are. */
    ModelStateMachine<S> load(HashOrder order) throws IOException;
  }

  /** Saves the state on the calling thread; returns null if the model has its own snapshots. */
  public Copies<S> copies() throws IOException {
    if (model.save() != null) {
      return null;
    }
    StateJson.Saved saved = model.stateJson().save(replica.state(), true);

    Replica<S> rest = replica.withState(null);
    return order ->
        new ModelStateMachine<>(
            rest.withState(model.prepared(model.stateJson().copy(saved, order))), worker);
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    if (model.convertsState() && writer.applicationVersion() < model.version()) {
      return Future.failedFuture(
          new SnapshotPostponedException(
              format(
                  "the snapshot is postponed, because the group is at version %d and such members"
                      + " cannot read the converted state: run version %d on all members",
                  writer.applicationVersion(), model.version())));
    }
    Replica<S> current = replica;
    S state = current.state();
    Details details = Details.of(current);
    // The worker captures the state before the head.
    AtomicBoolean needsMarks = new AtomicBoolean();
    Future<Details> stateSaved =
        model.save() == null
            ? saveJson(state, writer, needsMarks).map(details::withMarks)
            : Objects.requireNonNull(model.save().apply(state, writer), "save returned null")
                .map(details);
    Chunks head = new Chunks();
    Future<?> headCaptured =
        read(
            () -> {
              SnapshotFiles.writeHead(current, needsMarks.get(), head);
              return null;
            });
    return headCaptured
        .compose(captured -> stateSaved)
        .compose(complete -> saveDetails(complete, writer))
        .compose(saved -> write(head, writer.file(SnapshotFiles.HEAD_FILE)));
  }

  /** The load function of an earlier release may not expect another file. */
  private Future<Void> saveDetails(Details details, SnapshotWriter writer) {
    return details.state() == null && details.formatVersion() == 0
        ? Future.succeededFuture()
        : worker
            .runAside(details::toFile)
            .compose(file -> write(file, writer.file(SnapshotFiles.MODEL_FILE)));
  }

  /** Returns the marks. Writes wait only until the state is captured. */
  private Future<Marks> saveJson(S state, SnapshotWriter writer, AtomicBoolean needsMarks) {
    boolean mayLink = replica.mayLink();
    return read(() -> {
          StateJson.Saved saved = model.stateJson().save(state, mayLink);
          needsMarks.set(saved.needsMarks());
          return saved;
        })
        .compose(
            saved ->
                worker.runAside(
                    () -> {
                      model.stateJson().verify(saved);
                      return saved;
                    }))
        .compose(
            saved -> write(saved.json(), writer.file(SnapshotFiles.STATE_FILE)).map(saved.marks()));
  }

  /**
   * Ignores backpressure, because the chunks are in memory already. A failed write fails the end.
   */
  private static Future<Void> write(Chunks chunks, WriteStream<Buffer> file) {
    for (Buffer chunk; (chunk = chunks.poll()) != null; ) {
      file.write(chunk);
    }
    return file.end();
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    if (!reader.files().contains(SnapshotFiles.HEAD_FILE)) {
      return Future.failedFuture(
          new IOException(
              format(
                  "the snapshot has no file %s, so no RaftModel has written it: use the data"
                      + " directory of this application",
                  SnapshotFiles.HEAD_FILE)));
    }
    replica.dropState();
    lossOfLoad = null;
    Future<Details> details =
        reader.files().contains(SnapshotFiles.MODEL_FILE)
            ? collect(reader, SnapshotFiles.MODEL_FILE)
                .compose(file -> worker.run(() -> Details.read(file)))
            : Future.succeededFuture(Details.NONE);
    return details.compose(read -> load(reader, read));
  }

  private Future<Void> load(SnapshotReader reader, Details details) {
    return collect(reader, SnapshotFiles.HEAD_FILE)
        .compose(
            file ->
                worker.run(() -> SnapshotFiles.requireTimers(model, SnapshotFiles.readHead(file))))
        .compose(
            head ->
                loadState(reader, head.version(), details)
                    .compose(
                        state ->
                            worker.run(() -> SnapshotFiles.restore(model, head, details, state))))
        .map(
            loaded -> {
              loaded.skipRevisions(reader.skippedIndexes(), reader.lastIndex());
              replica = loaded;
              return null;
            });
  }

  /** Chooses by the files, so that a model can move from JSON to its own snapshots. */
  private Future<S> loadState(SnapshotReader reader, int writtenBy, Details details) {
    if (reader.files().contains(SnapshotFiles.STATE_FILE)) {
      return collect(reader, SnapshotFiles.STATE_FILE)
          .compose(
              file ->
                  worker.run(
                      () ->
                          SnapshotFiles.readState(
                              model, writtenBy, details, file, lost -> lossOfLoad = lost)));
    }
    if (model.load() == null) {
      return Future.failedFuture(
          new IOException(
              "the snapshot was written by a model with its own format: call snapshots(save, load)"
                  + " on this model too"));
    }
    return model
        .load()
        .apply(new OwnFiles(reader))
        .map(state -> Objects.requireNonNull(state, "load returned no state"));
  }

  private static Future<Chunks> collect(SnapshotReader reader, String name) {
    Promise<Chunks> collected = Promise.promise();
    Chunks chunks = new Chunks();
    reader
        .file(name)
        .exceptionHandler(collected::tryFail)
        .endHandler(end -> collected.tryComplete(chunks))
        .handler(chunks::add);
    return collected.future();
  }
}
