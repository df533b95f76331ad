/**
 * Internal: the lock that a thread can acquire again. The annotation {@code @Locked} and the lock
 * registry for Spring are faces of it. Also the lines in which threads wait locally for a lock.
 */
package selaras.client.reentrant;
