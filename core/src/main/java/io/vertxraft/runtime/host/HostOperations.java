package io.vertxraft.runtime.host;

import io.vertx.core.Future;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupPage;
import io.vertxraft.HostStatus;
import io.vertxraft.runtime.Attributes;

/** Lists groups, balances leaders and drains nodes. Confined to the host's context. */
public final class HostOperations {
  HostOperations(
      HostParts parts, GroupLifecycle lifecycle, GroupRouter router, Attributes attributes) {}

  Future<Void> start() {
    return Future.succeededFuture();
  }

  Future<Void> close() {
    return Future.succeededFuture();
  }

  Future<GroupPage> listGroups(GroupFilter filter) {
    throw new UnsupportedOperationException();
  }

  Future<HostStatus> nodeStatus(String nodeId) {
    throw new UnsupportedOperationException();
  }

  Future<DrainReport> drain(DrainOptions options) {
    throw new UnsupportedOperationException();
  }

  Future<Void> undrain(String nodeId) {
    throw new UnsupportedOperationException();
  }

  Future<DrainReport> decommission(DrainOptions options) {
    throw new UnsupportedOperationException();
  }

  Future<DrainReport> rebalance(DrainOptions options) {
    throw new UnsupportedOperationException();
  }

  Future<Void> cancelRebalance() {
    throw new UnsupportedOperationException();
  }
}
