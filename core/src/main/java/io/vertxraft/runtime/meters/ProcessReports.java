package io.vertxraft.runtime.meters;

import io.vertxraft.ProcessStatus;
import io.vertxraft.impl.state.StateBudget;
import io.vertxraft.impl.state.StateBytes;
import io.vertxraft.spi.ProcessUse;
import io.vertxraft.spi.Room;

/** Describes the resources of a process, for the status of a member or a host. */
public final class ProcessReports {
  private ProcessReports() {}

  /** Returns a status without a start time and pauses. */
  public static ProcessStatus of(ProcessUse use, Room room) {
    return new ProcessStatus()
        .setCpuPercent(use.cpuPercent())
        .setHeapUsedBytes(use.heapUsedBytes())
        .setHeapMaxBytes(use.heapMaxBytes())
        .setHeapLiveBytes(use.heapLiveBytes())
        .setDiskTotalBytes(room.totalBytes())
        .setVersion(ProcessStatus.class.getPackage().getImplementationVersion())
        .setCollectorMs(use.collectorMs())
        .setOpenFiles(use.openFiles())
        .setOpenFilesMax(use.openFilesMax())
        .setDiskFreeBytes(room.usableBytes() == Long.MAX_VALUE ? -1 : room.usableBytes());
  }

  /** Adds a node's own limits, and the size of its states for the one that they are nearer to. */
  public static ProcessStatus withState(
      ProcessStatus target, StateBudget budget, StateBytes limits) {
    StateBytes size = budget.size();
    boolean isTotal = budget.isTotalNearer(size, limits);
    return target
        .setStateBytes(isTotal ? size.total() : size.heap())
        .setStateBytesMax(isTotal ? limits.total() : limits.heap())
        .setStateHeapBytesMax(limits.heap())
        .setStateTotalBytesMax(limits.total());
  }
}
