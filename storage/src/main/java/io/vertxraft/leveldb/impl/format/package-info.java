/** The formats of a data directory, which keep out the releases that would misread it. */
package io.vertxraft.leveldb.impl.format;
