package io.vertxraft.impl.layers;

import java.util.function.IntFunction;

/** A list of ascending keys, which creates each on demand. */
public record SortedKeys(int size, IntFunction<byte[]> keyAt) {}
