package io.vertxraft.coordination.impl.client;

/**
 * A job as one node has scheduled it. A limit of 0 is no limit.
 *
 * @param scheduleText what the group stores to notice a change of the schedule
 */
public record JobSettings(
    String name,
    Schedule schedule,
    String scheduleText,
    boolean atMostOnce,
    long timeoutMs,
    int retries,
    long retryDelayMs,
    long latenessMsMax) {}
