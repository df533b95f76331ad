/**
 * The long polls and message streams of this node, as adapters on {@link selaras.queue.dispatch}.
 * Pure Java, like {@link selaras.queue}.
 */
package selaras.queue.consumer;
