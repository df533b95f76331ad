/** Passes context from senders to handlers, with interceptor beans and the MDC. */
package selaras.spring.context;
