/**
 * Internal: the lock that a thread can acquire again. The annotation {@code @Locked} and the lock
 * registry for Spring are faces of it.
 */
package selaras.client.reentrant;
