/**
 * The files that hold the rows and index entries of a state which exceeds the heap.
 *
 * <p>A <em>layer</em> is an immutable file of sorted changes. Each change has a <em>weight</em>: 1
 * adds an entry, 0 replaces it, and -1 removes it. The number of entries below a key is therefore a
 * sum of weights. A <em>segment</em> is a range of keys with a few layers. {@code
 * docs/managed-format.md} specifies the bytes.
 *
 * <p>Files are read by position, through a cache. They are not mapped, because JDK 17 cannot unmap
 * safely, Windows cannot delete a mapped file, and a page fault delays safepoints.
 */
package io.vertxraft.impl.layers;
