/**
 * Helpers for asynchronous responses: futures, the threads that send responses, background work,
 * and a throttle.
 */
package selaras.async;
