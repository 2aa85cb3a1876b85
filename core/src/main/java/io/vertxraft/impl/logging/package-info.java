/** Routes the library's logging through the Vert.x logging backend. */
package io.vertxraft.impl.logging;
