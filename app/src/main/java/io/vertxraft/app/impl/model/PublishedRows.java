package io.vertxraft.app.impl.model;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Revised;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.ReadBudget;
import io.vertxraft.impl.reads.EncodedQueries;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The applied rows between two batches. Immutable and thread-safe.
 *
 * @param loads how many snapshots the state machine had loaded
 * @param <S> the type of the state
 */
public record PublishedRows<S>(Model<S> model, ManagedState<S> rows, long revision, long loads)
    implements EncodedQueries {
  /** A longer query may take too long to decode. */
  private static final int QUERY_BYTES_MAX = 4 * 1024;

  static <S> PublishedRows<S> of(Replica<S> replica, long loads) {
    ManagedState<S> rows = replica.managed().fork(ReadBudget.UNLIMITED);
    return new PublishedRows<>(replica.model(), rows, replica.revisions().revision(), loads);
  }

  /** Returns whether a caller's query is this model's own, because a host may run several. */
  @SuppressWarnings("ReferenceEquality")
  public boolean handles(Registered<?> query) {
    // An operator also sees the timers, which are not published.
    return query.type() != OperatorCalls.Browse.class
        && model.has(Kind.QUERY, query.tag())
        && model.tagged(Kind.QUERY, query.tag()) == query;
  }

  /** Returns whether a caller may pass its own object of a query, instead of a decoded copy. */
  public boolean shares(Registered<?> query) {
    return plainTypesOf(query).query();
  }

  private PlainTypes plainTypesOf(Registered<?> query) {
    return model.hasStandardJson() ? PlainTypes.of(query.type()) : PlainTypes.NONE;
  }

  /**
   * Runs a query that this model {@link #handles}.
   *
   * @param query returns the handler's argument
   * @return a complete future; null if the query is long or its handler fails
   */
  @SuppressWarnings("unchecked") // by the query's type argument
  public <R> Future<Revised<R>> answer(Registered<?> type, Supplier<Object> query) {
    Function<Object, Future<Revised<R>>> revised =
        value -> Future.succeededFuture(new Revised<>(revision, (R) value));
    return run(
        (Registered<S>) type,
        query,
        plainTypesOf(type).reply() ? revised : null,
        bytes ->
            Future.succeededFuture(bytes).compose(it -> revised.apply(Replies.decode(type, it))));
  }

  @Override
  public String kindOf(Buffer query) {
    String tag;
    try {
      tag = Frame.parse(query).tag();
    } catch (IllegalArgumentException reportedByTheStateMachine) {
      return null;
    }
    boolean isOwn = model.has(Kind.QUERY, tag) && handles(model.tagged(Kind.QUERY, tag));
    return isOwn && query.length() <= QUERY_BYTES_MAX ? tag : null;
  }

  @Override
  public Buffer answer(Buffer query) {
    Frame frame = Frame.parse(query);
    Registered<S> type = model.tagged(Kind.QUERY, frame.tag());
    return run(
        type,
        () -> type.decode(frame.payload()),
        null,
        bytes -> Replies.atRevision(revision, bytes));
  }

  /**
   * Returns null if the query is long or its handler fails.
   *
   * @param plain takes the handler's value; null if that must be encoded
   * @param encoded takes the encoded value or refusal
   */
  private <T> T run(
      Registered<S> type,
      Supplier<Object> query,
      Function<Object, T> plain,
      Function<Buffer, T> encoded) {
    ReadBudget budget = ReadBudget.ofShortQuery();
    Buffer bytes;
    try {
      Object value =
          budget.fromCache(
              () -> type.handler().handle(rows.fork(budget).state(), query.get(), null));
      if (plain != null && !budget.isExhausted()) {
        return plain.apply(value);
      }
      bytes = budget.fromCache(() -> encodeIfShort(type, value, budget));
    } catch (CommandRefusedException refused) {
      bytes = refused.toReply();
    } catch (Throwable repeatedByTheStateMachine) {
      bytes = null;
    }
    return bytes == null || budget.isExhausted() ? null : encoded.apply(bytes);
  }

  private static Buffer encodeIfShort(Registered<?> type, Object value, ReadBudget budget) {
    Reply reply = Reply.of(type, value, ModelCapability.FORMAT_VERSION);
    return budget.isExhausted() || reply.isLarge() ? null : reply.encode();
  }
}
