/**
 * Decides who may use the memory of Redis, and reports who does.
 *
 * <p>Every key belongs to an {@link selaras.memory.Account}. Each reading of Redis becomes one
 * immutable {@link selaras.memory.Allowances}, which holds the formula, and {@link
 * selaras.memory.MemoryPolicy#admit} applies it wherever a caller stores bytes.
 *
 * <p>Queues and topics count their own bytes, so their scripts receive the quota and enforce it
 * atomically. The other accounts are judged by the latest {@link selaras.memory.MemoryCensus}.
 */
package selaras.memory;
