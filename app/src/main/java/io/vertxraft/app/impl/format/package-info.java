/** Internal: what each format version of a model's calls and snapshots has added. */
package io.vertxraft.app.impl.format;
