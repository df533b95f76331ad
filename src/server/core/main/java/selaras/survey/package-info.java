/**
 * One reading of all queues, topics, schedules and worker pools, from which the console learns what
 * needs attention. All viewers on a node share it, and none is taken while nobody asks.
 */
package selaras.survey;
