/** Internal: the declared indexes of a row state, which change together with its rows. */
package io.vertxraft.app.impl.index;
