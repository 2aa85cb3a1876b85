package io.vertxraft.coordination.impl.state;

import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.List;
import java.util.stream.Stream;

/**
 * What format version 1 adds to the record of a job; see {@link Views.Runs}.
 *
 * @param startMs the wall-clock time after which the schedule applies
 */
record JobDetails(String schedule, long startMs, long requestedMs, List<Views.Run> runs) {
  /** Takes no bytes, so that a record of format version 0 keeps its encoding. */
  static final JobDetails NONE = new JobDetails("", 0, 0, List.of());

  JobDetails withSchedule(String other, long afterMs) {
    return new JobDetails(other, afterMs, requestedMs, runs);
  }

  JobDetails withRequest(long wallMs) {
    return new JobDetails(schedule, startMs, wallMs, runs);
  }

  /** Adds or replaces the newest run. */
  JobDetails withRun(Views.Run run) {
    Stream<Views.Run> older = runs.stream().filter(each -> each.token() != run.token());
    return new JobDetails(
        schedule,
        startMs,
        requestedMs,
        Stream.concat(Stream.of(run), older).limit(Protocol.JOB_RUNS_MAX).toList());
  }

  void write(Out out) {
    if (!equals(NONE)) {
      out.text(schedule).number(startMs).number(requestedMs).list(runs, Views.Run::write);
    }
  }

  static JobDetails read(In in) {
    return in.hasMore()
        ? new JobDetails(
            in.text(), in.number(), in.number(), in.list(Protocol.JOB_RUNS_MAX, Views.Run::read))
        : NONE;
  }
}
