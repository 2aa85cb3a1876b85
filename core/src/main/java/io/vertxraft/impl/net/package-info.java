/** Classifies host names and addresses without DNS lookups. */
package io.vertxraft.impl.net;
