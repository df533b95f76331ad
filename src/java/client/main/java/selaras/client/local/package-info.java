/**
 * Internal: helpers that stay within this process. They call the application's listeners with its
 * class loader, remember recent entries, and line up the threads that wait for one lock.
 */
package selaras.client.local;
