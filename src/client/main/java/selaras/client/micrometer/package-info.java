/** The metrics of the client for Micrometer, which the application has to bring. */
package selaras.client.micrometer;
