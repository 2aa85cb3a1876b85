package io.vertxraft.impl.options;

/**
 * One key of a configuration file.
 *
 * @param line where the key is, from 1
 * @param value a string or any JSON value
 * @param asPath the value for options that are paths; null if it is the same
 * @param earlier the value as earlier releases read it; null if it is the same or was refused
 */
record ConfigEntry(int line, String key, Object value, String asPath, String earlier) {}
