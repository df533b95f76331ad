/**
 * What the adapter does with the internals of Payara, which it reaches by reflection ({@code
 * PayaraObject}).
 *
 * <p>Payara Micro has the API of Jakarta Messaging and injects a {@code JMSContext}, but it has no
 * broker. Beans and definitions that name no adapter look for the adapter {@code jmsra} of Payara
 * Server, and nothing serves {@code java:comp/DefaultJMSConnectionFactory}. Deploying this adapter
 * under that name does not help, since Payara then ignores its inbound side. So {@code
 * PayaraMessaging} takes the place of the missing broker.
 *
 * <p>Payara Server and GlassFish have the same internals, and a broker. There, {@code
 * PayaraMessaging} takes its place only if the operator sets {@code replaceBroker}.
 */
package selaras.connector.payara;
