/**
 * Internal: the selectors of JMS, which choose messages by their properties. The server shares no
 * code with the client, so {@code selaras.queue.selector} has these classes too, without "Local".
 * {@code SelectorCopiesTest} checks that the two are the same.
 */
package selaras.client.selector;
