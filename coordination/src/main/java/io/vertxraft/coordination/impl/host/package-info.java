/** The threads of a node: it runs the client and the voter on private Vert.x instances. */
package io.vertxraft.coordination.impl.host;
