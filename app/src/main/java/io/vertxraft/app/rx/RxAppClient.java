package io.vertxraft.app.rx;

import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.core.Single;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.streams.ReadStream;
import io.vertx.rxjava3.FlowableHelper;
import io.vertxraft.ApplyOptions;
import io.vertxraft.Consistency;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Event;
import io.vertxraft.app.Query;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.app.Revised;
import io.vertxraft.app.Write;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The RxJava form of {@link AppClient}:
 *
 * <pre>{@code
 * RxAppClient.of(bank).rxApply(new Deposit("a", 5)).subscribe(total -> ...);
 * }</pre>
 *
 * <p>Calls are lazy: each subscription sends its own write, so {@code retry()} after an unknown
 * outcome may apply it twice. A null reply is an empty {@link Maybe}.
 */
public final class RxAppClient {
  private final AppClient delegate;

  private RxAppClient(AppClient delegate) {
    this.delegate = Objects.requireNonNull(delegate, "client");
  }

  /** Returns the RxJava form of a member or a remote connection. */
  public static RxAppClient of(AppClient client) {
    return new RxAppClient(client);
  }

  /** Returns the wrapped client. */
  public AppClient getDelegate() {
    return delegate;
  }

  /** See {@link AppClient#apply(Write)}. */
  public <R> Maybe<R> rxApply(Write<R> write) {
    return maybe(() -> delegate.apply(write));
  }

  /** See {@link AppClient#apply(Write, ApplyOptions)}. */
  public <R> Maybe<R> rxApply(Write<R> write, ApplyOptions options) {
    return maybe(() -> delegate.apply(write, options));
  }

  /** See {@link AppClient#applyEach(List)}. */
  public <R> Single<List<AsyncResult<R>>> rxApplyEach(List<? extends Write<? extends R>> writes) {
    return maybe(() -> delegate.<R>applyEach(writes)).toSingle();
  }

  /** See {@link AppClient#applyEach(List, ApplyOptions)}. */
  public <R> Single<List<AsyncResult<R>>> rxApplyEach(
      List<? extends Write<? extends R>> writes, ApplyOptions options) {
    return maybe(() -> delegate.<R>applyEach(writes, options)).toSingle();
  }

  /** See {@link AppClient#read(Query)}. */
  public <R> Maybe<R> rxRead(Query<R> query) {
    return maybe(() -> delegate.read(query));
  }

  /** See {@link AppClient#read(Query, Consistency)}. */
  public <R> Maybe<R> rxRead(Query<R> query, Consistency consistency) {
    return maybe(() -> delegate.read(query, consistency));
  }

  /** See {@link AppClient#read(Consistency, Query)}. */
  public <R> Maybe<R> rxRead(Consistency consistency, Query<R> query) {
    return rxRead(query, consistency);
  }

  /** See {@link AppClient#readWithRevision}. */
  public <R> Single<Revised<R>> rxReadWithRevision(Query<R> query) {
    return maybe(() -> delegate.readWithRevision(query)).toSingle();
  }

  /** See {@link AppClient#events()}. */
  public Flowable<Event<Object>> rxEvents() {
    return flowable(delegate::events);
  }

  /** See {@link AppClient#events(long)}. */
  public Flowable<Event<Object>> rxEvents(long afterRevision) {
    return flowable(() -> delegate.events(afterRevision));
  }

  /** See {@link AppClient#events(Class)}. */
  public <E> Flowable<Event<E>> rxEvents(Class<E> type) {
    return flowable(() -> delegate.events(type));
  }

  /** See {@link AppClient#events(Class, long)}. */
  public <E> Flowable<Event<E>> rxEvents(Class<E> type, long afterRevision) {
    return flowable(() -> delegate.events(type, afterRevision));
  }

  /** See {@link AppClient#whenReady()}. */
  public Completable rxWhenReady() {
    return maybe(delegate::whenReady).ignoreElement();
  }

  /** See {@link RemoteApp#close()}. Fails for a member, which is closed by undeploying it. */
  public Completable rxClose() {
    return delegate instanceof RemoteApp remote
        ? maybe(remote::close).ignoreElement()
        : Completable.error(
            new IllegalStateException("this client is a member: undeploy it to close it"));
  }

  private static <T> Maybe<T> maybe(Supplier<Future<T>> call) {
    return Maybe.create(
        result ->
            call.get()
                .onComplete(
                    value -> {
                      if (value == null) {
                        result.onComplete();
                      } else {
                        result.onSuccess(value);
                      }
                    },
                    result::tryOnError));
  }

  private static <T> Flowable<T> flowable(Supplier<ReadStream<T>> stream) {
    return Flowable.defer(() -> FlowableHelper.toFlowable(stream.get()));
  }
}
