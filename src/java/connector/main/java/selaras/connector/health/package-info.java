/**
 * Tells operators about message-driven beans: their names, their failures, and which are stuck.
 * This package is internal.
 */
package selaras.connector.health;
