package io.vertxraft.coordination.impl.api;

import io.vertx.core.Future;
import io.vertxraft.coordination.CoordinationCounter;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;

/** A counter. */
final class CounterImpl implements CoordinationCounter {
  private final CoordinationImpl owner;
  private final String name;

  CounterImpl(CoordinationImpl owner, String name) {
    this.owner = owner;
    this.name = name;
  }

  private Future<Reply> add(long delta) {
    return owner.submit(new Op.Add(name, delta), name.length());
  }

  @Override
  public Future<Long> get() {
    return owner
        .read(
            new Query.Counter(owner.cluster(), name),
            name.length(),
            () -> Protocol.checkName("counter name", name))
        .map(Page::first);
  }

  @Override
  public Future<Long> incrementAndGet() {
    return addAndGet(1);
  }

  @Override
  public Future<Long> getAndIncrement() {
    return getAndAdd(1);
  }

  @Override
  public Future<Long> decrementAndGet() {
    return addAndGet(-1);
  }

  @Override
  public Future<Long> addAndGet(long delta) {
    return add(delta).map(Reply::value);
  }

  @Override
  public Future<Long> getAndAdd(long delta) {
    return add(delta).map(Reply::previous);
  }

  @Override
  public Future<Boolean> compareAndSet(long expected, long value) {
    return owner
        .submit(new Op.CompareAndSet(name, expected, value), name.length())
        .map(Reply::isOk);
  }
}
