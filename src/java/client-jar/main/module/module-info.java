/**
 * The Java client of Selaras. The exported packages are its API. It is open, since a CDI container
 * creates its interceptors by reflection.
 */
open module selaras.client {
  exports selaras.client;
  exports selaras.client.cdi;
  exports selaras.client.exceptions;
  exports selaras.client.job;
  exports selaras.client.lease;
  exports selaras.client.micrometer;
  exports selaras.client.outbox;
  exports selaras.client.queue;
  exports selaras.client.schedule;
  exports selaras.client.shedlock;
  exports selaras.client.temporary;
  exports selaras.client.value;
  exports selaras.client.cache to
      selaras.spring.boot.starter;
  exports selaras.client.outage to
      selaras.jms,
      selaras.spring.boot.starter;
  exports selaras.client.reentrant to
      selaras.spring.boot.starter;
  exports selaras.client.handler to
      selaras.jms,
      selaras.spring.boot.starter;
  exports selaras.client.http to
      selaras.jms,
      selaras.spring.boot.starter;
  exports selaras.client.json to
      selaras.jms;
  exports selaras.client.local to
      selaras.jms;
  exports selaras.client.messaging to
      selaras.jms,
      selaras.spring.boot.starter;
  exports selaras.client.xa to
      selaras.jms;

  // Gson creates objects without a constructor
  requires jdk.unsupported;

  // used only if the application has them
  requires static com.zaxxer.hikari;
  requires static io.opentelemetry.api;
  requires static io.opentelemetry.context;
  requires static jakarta.cdi;
  requires static jakarta.transaction;
  requires static java.naming;
  requires static java.sql;
  requires static micrometer.core;
  requires static microprofile.config.api;
  requires static microprofile.health.api;
  requires static net.javacrumbs.shedlock.core;
}
