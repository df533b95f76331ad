/**
 * A transactional outbox in plain JDBC. {@link selaras.client.outbox.Outbox} inserts messages in
 * the application's transaction, and a relay sends the committed rows and then deletes them.
 *
 * <ul>
 *   <li>Every row has a job ID or a deduplication ID, so sending it again is harmless.
 *   <li>A row is sent only after the earlier rows with its key are confirmed. Each scan starts at a
 *       destination's oldest row, because a cursor would skip transactions that commit late. Only a
 *       queue with a full partition or a backlog has a temporary cursor, and the database then
 *       checks each key.
 *   <li>These two rules hold even if two relays overlap. The lease only avoids repeated sends.
 *   <li>Each statement of the relay commits by itself, so a frozen process holds no row lock. No
 *       connection is held during a send, so an outage of the cluster cannot drain the pool.
 * </ul>
 */
package selaras.client.outbox;
