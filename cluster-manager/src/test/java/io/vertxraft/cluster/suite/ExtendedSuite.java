package io.vertxraft.cluster.suite;

/** The JUnit 4 category that stands for the tag {@code extended}; see {@link LongSuite}. */
public interface ExtendedSuite {}
