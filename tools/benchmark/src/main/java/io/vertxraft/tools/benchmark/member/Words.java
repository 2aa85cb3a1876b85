package io.vertxraft.tools.benchmark.member;

/** The commands that a member process reads, and the first words of its answers. */
public final class Words {
  public static final String MARK = "@raft-bench ";
  public static final String STARTED = "started";
  public static final String LEADER = "leader";
  public static final String USAGE = "usage";
  public static final String COLLECT = "collect";
  public static final String LOG_BYTES = "log-bytes";
  public static final String LOAD = "load";
  public static final String OPENED = "opened";
  public static final String CLOSED = "closed";
  public static final String RESULT = "result";
  public static final String PROBE = "probe";
  public static final String ACKNOWLEDGED = "acknowledged";
  public static final String TROUBLE = "trouble";

  private Words() {}
}
