package io.vertxraft.runtime.host.listing;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.host.link.HostCalls;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.ListingMessages.Changes;
import io.vertxraft.runtime.host.wire.ListingMessages.ChangesSince;
import io.vertxraft.runtime.host.wire.ListingMessages.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A copy of one node's {@link ReplicaFeed}. Confined to the host's context. */
public final class ReplicaMirror {
  private final HostCalls calls;
  private final String nodeId;
  private final Consumer<String> changed;
  private final Map<String, ReplicaRow> rows = new TreeMap<>();
  private long epoch;
  private long since;
  private int groupsMax;
  private Resources resources = Resources.UNKNOWN;

  /** The fetch in flight, and the one that its later callers wait for; each may be null. */
  private Promise<Void> current;

  private Promise<Void> next;

  /** Creates an empty copy; {@code changed} receives the id of each group whose row changes. */
  ReplicaMirror(HostCalls calls, String nodeId, Consumer<String> changed) {
    this.calls = calls;
    this.nodeId = nodeId;
    this.changed = changed;
  }

  public Map<String, ReplicaRow> rows() {
    return rows;
  }

  public int groupsMax() {
    return groupsMax;
  }

  public Resources resources() {
    return resources;
  }

  /** Completes when the copy includes everything that happened before this call. */
  Future<Void> sync() {
    if (next == null) {
      next = Promise.promise();
    }
    Future<Void> synced = next.future();
    begin();
    return synced;
  }

  private void begin() {
    if (current == null && next != null) {
      current = next;
      next = null;
      fetch(new ArrayList<>(), epoch, since);
    }
  }

  /** Collects all pages before it applies any, so that the copy is never incomplete. */
  private void fetch(List<Changes> pages, long pageEpoch, long upTo) {
    calls
        .call(nodeId, HostProtocol.CHANGES, new ChangesSince(pageEpoch, upTo, pages.isEmpty()))
        .onComplete(
            (page, cause) -> {
              if (cause != null) {
                end(Future.failedFuture(cause));
                return;
              }
              pages.add(page);
              if (page.hasMore()) {
                fetch(pages, page.epoch(), page.upTo());
              } else {
                end(
                    GuardedCalls.guarded(
                        () -> {
                          pages.forEach(this::apply);
                          return Future.succeededFuture();
                        }));
              }
            });
  }

  private void end(Future<Void> outcome) {
    Promise<Void> ended = current;
    current = null;
    ended.handle(outcome);
    begin();
  }

  private void apply(Changes page) {
    if (page.epoch() != epoch) {
      epoch = page.epoch();
      since = 0;
      rows.keySet().forEach(changed);
      rows.clear();
    }
    RowCodec codec = new RowCodec();
    for (JsonArray json : page.rows()) {
      ReplicaRow row = codec.decode(json);
      rows.put(row.info().groupId(), row);
      changed.accept(row.info().groupId());
    }
    for (String id : page.removed()) {
      rows.remove(id);
      changed.accept(id);
    }
    since = page.upTo();
    groupsMax = page.groupsMax();
    resources = page.resources();
  }
}
