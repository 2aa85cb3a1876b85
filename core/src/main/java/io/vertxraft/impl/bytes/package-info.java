/** Hashes and copies bytes. Internal. */
package io.vertxraft.impl.bytes;
