/** The manual's outbox for Spring, in an application that the test builds and kills. */
package selaras.acceptance.outbox;
