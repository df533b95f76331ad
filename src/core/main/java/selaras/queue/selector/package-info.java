/**
 * The selectors of JMS, which choose messages by their properties. The client checks selectors
 * without a call and must stay small, so it has a copy of these classes, and no library is used.
 * {@code SelectorCopiesTest} checks that the two are the same.
 */
package selaras.queue.selector;
