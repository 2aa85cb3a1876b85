package io.vertxraft.runtime;

import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;

/** The stages that complete a command, in order; snapshots finally replace its log entry. */
record WritePath(PendingProposals proposals, Applier applier, SnapshotExecutor snapshots) {}
