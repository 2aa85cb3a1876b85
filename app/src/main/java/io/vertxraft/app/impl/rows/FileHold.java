package io.vertxraft.app.impl.rows;

import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the files of some trees, including those that a pending flush will give them. Take it where
 * flushes complete, from trees whose files are held already or have never been.
 */
public final class FileHold {
  private final List<Base<?>> bases = new ArrayList<>(0);

  /** Creates a hold on nothing. */
  public FileHold() {}

  /** Adds a tree, which may have no files. */
  public FileHold add(RowTree<?> tree) {
    tree.base().ifPresent(base -> base.holdIn(bases));
    return this;
  }

  /** Deletes the files that no other hold includes. Idempotent. */
  public void release() {
    bases.forEach(Base::release);
    bases.clear();
  }
}
