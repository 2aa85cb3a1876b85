package io.vertxraft.impl.client;

import io.vertxraft.ApplyOptions;

/**
 * Marks the commands of a stream. A stream slows its writer down instead of failing, so its
 * commands wait out a backlog, and a full client is no sign of an overload.
 */
public final class StreamedOptions extends ApplyOptions {}
