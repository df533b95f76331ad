/** What the adapter reads from the configuration of its server. It is internal. */
package selaras.connector.config;
