/** What a node does when it hears that messages were discarded. */
package selaras.queue.discard.notice;
