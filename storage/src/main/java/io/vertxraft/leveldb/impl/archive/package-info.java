/** The backup files of a group and of a cluster, and their import into an empty directory. */
package io.vertxraft.leveldb.impl.archive;
