/** Dates the differences between releases, which the {@code compat} packages hold. Internal. */
package io.vertxraft.impl.release;
