/**
 * Lets an operator find the message that hangs, and free or delete it.
 *
 * <p>Producers and consumers pay nothing for this: there is no index, and a list scans the ids of
 * all messages in its state, in small parts. The holder of a message is read from the token of its
 * receipt, which begins with the mark of its program. The token itself is never shown, since it
 * would let a reader acknowledge the message.
 */
package selaras.queue.inspection;
