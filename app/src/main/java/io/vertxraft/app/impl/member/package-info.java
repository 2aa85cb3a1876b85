/** Internal: the resources that a deployed application owns. */
package io.vertxraft.app.impl.member;
