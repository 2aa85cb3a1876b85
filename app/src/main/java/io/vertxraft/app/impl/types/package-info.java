/** Internal: the encodings of the keys and values of rows. */
package io.vertxraft.app.impl.types;
