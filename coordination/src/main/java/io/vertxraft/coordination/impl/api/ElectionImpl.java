package io.vertxraft.coordination.impl.api;

import static java.util.Objects.requireNonNull;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.coordination.Election;
import io.vertxraft.coordination.LeaderTerm;
import io.vertxraft.coordination.MapWatch;
import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.function.Function;

/** A candidate whose terms are reported to handlers. */
final class ElectionImpl extends Leadership implements Election {
  private final CoordinationImpl owner;
  private final String name;
  private volatile Handler<LeaderTerm> elected = term -> {};
  private volatile Function<LeaderTerm, Future<Void>> revoked = term -> Future.succeededFuture();

  ElectionImpl(CoordinationImpl owner, String name) {
    super(owner, LockKind.ELECTION, name);
    this.owner = owner;
    this.name = name;
  }

  @Override
  Future<?> begin(LeaderTerm term) {
    elected.handle(term);
    return Future.succeededFuture();
  }

  @Override
  Future<?> end(LeaderTerm term) {
    return revoked.apply(term);
  }

  @Override
  public Election onElected(Handler<LeaderTerm> handler) {
    elected = requireNonNull(handler, "handler");
    return this;
  }

  @Override
  public Election onRevoked(Runnable handler) {
    requireNonNull(handler, "handler");
    return onRevokedAsync(
        term -> {
          handler.run();
          return Future.succeededFuture();
        });
  }

  @Override
  public Election onRevokedAsync(Function<LeaderTerm, Future<Void>> handler) {
    revoked = requireNonNull(handler, "handler");
    return this;
  }

  @Override
  public Future<Void> campaign() {
    return offer();
  }

  @Override
  public boolean isLeader() {
    return leads(false);
  }

  @Override
  public Future<String> leader() {
    return owner
        .read(
            new Query.Holders(owner.cluster(), name),
            name.length(),
            () -> Protocol.checkName("election name", name))
        .map(
            page ->
                page.items().stream()
                    .filter(holder -> holder.kind() == LockKind.ELECTION)
                    .findAny()
                    .map(Views.Holder::nodeName)
                    .orElse(null));
  }

  @Override
  public MapWatch<String, String> watch() {
    Protocol.checkName("election name", name);
    Codec<String> keys = Codec.of(same -> Protocol.leaderKey(name).toBuffer(), key -> name);
    Codec<String> leaders =
        Codec.of(Buffer::buffer, value -> Views.Holder.read(new In(value)).nodeName());
    return new MapImpl<>(owner, Protocol.LEADERS, keys, leaders).watch(name);
  }

  @Override
  public Future<Void> resign() {
    return withdraw();
  }
}
