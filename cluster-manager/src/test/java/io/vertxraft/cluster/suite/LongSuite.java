package io.vertxraft.cluster.suite;

/**
 * The JUnit 4 category that stands for the tag {@code long}, which JUnit 4 tests cannot carry. The
 * pom of this module maps one to the other.
 */
public interface LongSuite {}
