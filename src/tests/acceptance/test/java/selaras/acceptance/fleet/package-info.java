/** Many instances of an application, each with a handler for each of many queues. */
package selaras.acceptance.fleet;
