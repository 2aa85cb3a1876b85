package io.vertxraft.console.impl.outage;

/**
 * A period in which a member was not heard.
 *
 * @param sinceMs when it was last heard
 * @param noticeMs how long it took until another member acted on that
 * @param untilMs when the next leader was ready; {@link Long#MAX_VALUE} if there is none
 */
record Silence(long sinceMs, long noticeMs, long untilMs) {}
