/** What each release and each format version of a coordination group has added. */
package io.vertxraft.coordination.impl.compat;
