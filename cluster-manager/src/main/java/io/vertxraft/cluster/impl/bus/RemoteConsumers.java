package io.vertxraft.cluster.impl.bus;

import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The consumers of one address on other nodes: the answer to a query, plus the newer events of the
 * feed. The feed may be ahead of an answer or behind it, so revisions decide.
 */
final class RemoteConsumers {
  /** An event, as its effect on the set; {@code apply} returns whether the set has changed. */
  record Edit(long revision, Predicate<Set<Views.Subscriber>> apply) {}

  private Set<Views.Subscriber> subscribers;
  private long revision;

  /** The events since the query in flight was sent; null if there is no such query. */
  private List<Edit> sinceQuery;

  /** Returns whether there has been an answer. */
  boolean isKnown() {
    return subscribers != null;
  }

  boolean isQuerying() {
    return sinceQuery != null;
  }

  void queryStarted() {
    sinceQuery = new ArrayList<>();
  }

  void queryEnded() {
    sinceQuery = null;
  }

  /** Accepts any revision next, because events were skipped or the group was replaced. */
  void forgetRevision() {
    revision = 0;
  }

  /** Applies an event, and returns whether the set has changed. */
  boolean apply(Edit edit) {
    if (sinceQuery != null) {
      sinceQuery.add(edit);
    }
    return applyIfNewer(edit);
  }

  private boolean applyIfNewer(Edit edit) {
    return isKnown() && edit.revision > revision && edit.apply.test(subscribers);
  }

  /** Takes an answer, and returns whether a known set has changed. */
  boolean replace(Page<Views.Subscriber> page) {
    Set<Views.Subscriber> before = subscribers;
    subscribers = new LinkedHashSet<>(page.items());
    revision = page.revision();
    if (sinceQuery != null) {
      sinceQuery.forEach(this::applyIfNewer);
    }
    return before != null && !before.equals(subscribers);
  }

  /** Adds the consumers to a list, except those of one node. */
  void addTo(List<RegistrationInfo> list, String exceptNodeId) {
    if (isKnown()) {
      for (Views.Subscriber each : subscribers) {
        if (!each.nodeId().equals(exceptNodeId)) {
          list.add(new RegistrationInfo(each.nodeId(), each.seq(), false));
        }
      }
    }
  }
}
