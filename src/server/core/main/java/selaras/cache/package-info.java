/**
 * A write-through cache on every node, in front of one shared origin. Invalidation messages keep
 * the copies of the nodes coherent, and a node passes its guarantees on to programs that keep
 * copies too. The package is pure Java; its interfaces to the outside are {@link
 * selaras.cache.Origin} and {@link selaras.cache.Invalidations}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li><b>Origin:</b> the source of truth. For each key it stores the value, the version and the
 *       directory.
 *   <li><b>Version:</b> a number that rises with every write and every deletion of the key.
 *   <li><b>Directory:</b> the nodes that hold a copy of the key (the holders). Each holder is
 *       entered with the number of the ticket of its copy.
 *   <li><b>Partition:</b> one of the parts into which the keys are divided.
 *   <li><b>Change:</b> a write, or a deletion that finds a value. The origin numbers the changes of
 *       each partition. The <b>change number</b> is the time of the origin's clock, or the previous
 *       number plus one if that is higher. So no number is used twice, even if the origin loses its
 *       last changes.
 *   <li><b>To include a change:</b> every response of the origin gives the number of the last
 *       change that it reflects. The response, and a copy made from it, include all changes of the
 *       partition up to that number.
 *   <li><b>Outdated:</b> a copy or a response is outdated if its key has a change that it does not
 *       include.
 *   <li><b>Copy:</b> what a node stores of a key. A copy can also say that the key is absent.
 *   <li><b>State</b> of a copy: M (this node wrote the value last, and no other node has a copy), E
 *       (this node loaded the value, and no other node has a copy), S (other nodes may have copies
 *       too) or I (the copy is gone). A copy that says that the key is absent has the state S.
 *   <li><b>Ticket:</b> a node's record of one call to the origin. It exists from before the call is
 *       sent until the response has been processed, and collects what the node learns about the key
 *       in the meantime.
 *   <li><b>Heartbeat:</b> a message that a node regularly sends to itself on its subscription.
 *   <li><b>Proof:</b> the time at which the last heartbeat that came back was begun, by the node's
 *       own clock. The node has no copy that was outdated at that time.
 *   <li><b>Maximum silence</b> ({@code cache.silence.max_ms}): the age up to which a proof allows
 *       hits. It is the bound of staleness.
 *   <li><b>Repair:</b> after a missed message, a node drops the copies of the partition that do not
 *       include the missed change.
 * </ul>
 *
 * <h2>The rule</h2>
 *
 * <p>When a node learns of a change, it drops the copy of the key unless the copy includes the
 * change. It also does not store a response in flight that does not include the change; only the
 * callers that already wait for such a response receive it.
 *
 * <h2>Operations and their messages</h2>
 *
 * <p>Each call to the origin is atomic, including the messages that it publishes.
 *
 * <ul>
 *   <li><i>Read, hit:</i> The node sends nothing.
 *   <li><i>Read, miss:</i> The origin enters the reader in the directory. If there is no other
 *       holder, the state of the new copy is E, otherwise S. If there is exactly one other holder,
 *       its copy may be in M or E. The origin then publishes {@code key|reader} on the channel for
 *       loads, and that copy becomes S.
 *   <li><i>Write:</i> The origin replaces the value, makes the writer the only holder (M) and gives
 *       the change its number. It publishes {@code number|previous number|key|writer} on the
 *       channel for changes and, if the key existed, {@code key|writer} on the channel for
 *       invalidations. Every other copy becomes I. Then the writer stores its own copy. This copy
 *       includes the change, so the message about the change does not remove it.
 *   <li><i>Deletion:</i> The same as a write, but without a value and a holder. A deletion that
 *       finds no value publishes nothing.
 *   <li><i>Eviction of a recomputable value at the origin:</i> The same as a deletion.
 *   <li><i>Write of a value that a reader loaded elsewhere after a miss:</i> Every key has a mark
 *       at the origin. Every write and every deletion of the key raises the mark, even a deletion
 *       that finds no value. A read that finds the key absent returns the mark. The later write
 *       passes this mark as its condition, and the origin refuses the write if the mark has changed
 *       since. The origin itself compares the marks, so the write is safe however old the reader's
 *       response was.
 *   <li><i>Write or deletion with a fence:</i> The same as without a fence, if the origin has seen
 *       no newer token of the lock. Otherwise nothing changes, neither at the origin nor on the
 *       node, and nothing is published.
 *   <li><i>Read with a fence:</i> The node shows the token to the origin and then reads the value
 *       there, never from a copy. From then on no earlier holder of the lock can write.
 *   <li><i>Strict read:</i> The node reads the value at the origin, which is a single register for
 *       each key.
 *   <li><i>Strict write or deletion:</i> The same as the plain one, followed by a question: the
 *       writer publishes {@code partition|number|writer} to all nodes, and the origin returns the
 *       nodes that may be serving copies. Each node sends the acknowledgement {@code
 *       partition|number|node} as soon as it has processed that change. The client gets its
 *       response when all those nodes have acknowledged the change, or when the maximum silence has
 *       passed.
 *   <li><i>Heartbeat, at regular intervals:</i> The node reads its clock. Then it registers at the
 *       origin as a node that may serve copies. Then it reads the last change number of every
 *       partition. Finally it sends the clock time and the numbers to itself, behind all earlier
 *       messages.
 *   <li><i>Eviction, repair, loss of the subscription:</i> The node removes its dropped copies from
 *       the directory, later and if possible.
 *   <li><i>Expiry:</i> Nothing is sent. A copy expires no later than the value at the origin,
 *       because the node counts the remaining time from before the call that returned it.
 * </ul>
 *
 * <h2>The bound of staleness</h2>
 *
 * <p>When a heartbeat comes back, the node compares its change numbers with the last change that it
 * has heard of in each partition. If the node is behind in a partition, it repairs the partition:
 * it drops the copies that do not include the change with the number from the heartbeat, and it
 * does not store responses that do not include it. Then the node has no copy that was outdated when
 * the numbers were read. The numbers were read after the heartbeat was begun, so the time at which
 * it was begun is the new proof.
 *
 * <p>The node serves hits only while its proof is not older than the maximum silence. So no hit is
 * staler than that, whatever happens to messages: the bound does not depend on their delivery. On
 * one Redis, a heartbeat arrives after all messages that were published before it. This order only
 * avoids needless repairs, which would drop copies although the message about the change is still
 * on its way.
 *
 * <p>A node without copies and calls lets its proof and its registration end, unless the origin may
 * lose confirmed writes. Its next call resumes the heartbeats ({@code ProofRest}).
 *
 * <p>A process that was stopped finds its proof too old when it continues. For this its clock has
 * to run while the process is stopped. The monotonic clock does so. On some systems, Linux among
 * them, it stops while the whole machine is suspended. After the resume, such a node serves its old
 * copies until a message or a heartbeat arrives, for at most the time that was left of its proof.
 *
 * <p>A node also finds lost messages and lost changes in other ways:
 *
 * <ul>
 *   <li>A message about a change contains the number of the previous change. If that number is
 *       higher than the last one that the node has heard of, a message was lost. The node repairs
 *       the partition at once, without waiting for a heartbeat.
 *   <li>If the previous number is lower than the last one that the node has heard of, the origin
 *       may have lost changes, or the message is late or repeated. The node drops all copies of the
 *       partition and stores no response of a call in flight.
 *   <li>If the numbers read for a heartbeat are lower than those that the node had heard of before,
 *       the origin has lost changes. The node renews its subscription and starts with an empty
 *       cache.
 * </ul>
 *
 * <p>Changes made after such a loss have higher numbers than the lost ones. So a node that had
 * heard of the lost changes drops the copies made from them as soon as it learns of a later change,
 * by a message, a heartbeat or a question. This requires that the clock of a Redis that takes over
 * is behind by less than the duration of the failover. A node that had not heard of a lost change
 * can keep a copy made from it, up to the maximum age of the copy, if the next message directly
 * follows the last change that the node has heard of.
 *
 * <h2>Strict writes</h2>
 *
 * <p>A node that has acknowledged a change never again serves an older value. It has heard of the
 * change or has repaired the partition, and everything that it loads afterwards is newer.
 *
 * <p>A node that does not acknowledge the change serves hits only while it has a valid proof. There
 * are two cases:
 *
 * <ul>
 *   <li>The numbers of the heartbeat were read after the change. Then the node has dropped the old
 *       copy.
 *   <li>The numbers were read before the change. Then the heartbeat was begun before the origin
 *       responded to the write, and the proof ends at most the maximum silence after that response.
 *       The writer waits for that time, and for one hundredth more, because the clocks of two nodes
 *       may differ in speed by that much.
 * </ul>
 *
 * <p>A node registers at the origin before it reads the numbers for a heartbeat. The registration
 * lasts for twice the maximum silence plus two seconds. So a node that is not registered after the
 * write has no valid proof from before the write. The margin covers a Redis that has lost its last
 * registrations.
 *
 * <p>Therefore a plain read that begins after the response to a strict write returns the written
 * value or a newer one, on any node.
 *
 * <p>This holds with one Redis that keeps every write that it has acknowledged, or loses at most
 * the last two seconds of them. There are two gaps:
 *
 * <ul>
 *   <li>A replica takes over, and the first registration of a node that has just started was not
 *       replicated. The replica does not know this node, and strict writes do not wait for it until
 *       its next heartbeat.
 *   <li>The wall clock of Redis is set forward by more than the maximum silence plus two seconds.
 *       Then the registrations end too early.
 * </ul>
 *
 * <h2>Copies in programs</h2>
 *
 * <p>A program can keep copies in its own heap. It never talks to the origin. Its node tells it
 * what to drop, and lends it what is left of its proof. {@link selaras.cache.Watches} is the node's
 * side of this, and {@code selaras.client.cache.HeapCopies} the side of the Java client.
 *
 * <ul>
 *   <li><b>Watch:</b> a node's record of one program, with the keys that the program may hold. It
 *       exists only in the memory of that node, and its id is never used again.
 *   <li><b>Notice:</b> the order to drop the copy of one key, or all copies. The notices of a watch
 *       are numbered, and the node repeats them in every response until they are acknowledged.
 *   <li><b>Poll:</b> the call that a program always has open. It acknowledges the notices that the
 *       program has followed, and is answered as soon as there is a notice or a new proof.
 *   <li><b>Lease:</b> the time for which the program may serve its copies.
 * </ul>
 *
 * <p><i>A read.</i> After a miss, the program makes a strict read that names its watch. The node
 * adds the key to the watch before it calls the origin. So each change is either included in the
 * response, or heard of while the key is in the watch. The response says for how long the copy may
 * be kept, as for a copy of the node. A node that does not have the watch, or has no subscription,
 * leaves that out, and the program keeps nothing. Absences are never kept.
 *
 * <p><i>A change.</i> When the node hears of a change, it takes the key out of each watch that has
 * it, and gives that watch a notice. A repair does so for all keys of the partition, and the loss
 * of the subscription for all keys. The program drops the copy, and does not keep the response to a
 * read of the key that is in flight. A notice that is older than the copy only costs a miss.
 *
 * <p><i>The bound of staleness.</i> The response to a poll has all open notices, and the time from
 * the arrival of the poll to the end of the node's proof, less one hundredth for a slower clock.
 * The program follows the notices, and then counts that time from the moment when it sent the poll.
 * So its lease never outlives the proof, however late the response is. The node gives its notices
 * before it renews its proof, so the program has no copy that was outdated at the time of that
 * proof. A hit reads the clock and checks the lease before it looks up the copy. So a program that
 * is stopped or cut off, or whose node is, serves nothing older than the maximum silence. If its
 * polls no longer reach the watch, it drops all copies, ends the watch at all nodes so that no
 * write waits for it, and opens another.
 *
 * <p>A hit reads only the monotonic clock, which may stop while the machine is suspended. The Java
 * client compares it with the wall clock ten times a second, and drops all copies after a
 * suspension. It can serve old copies until the first such comparison.
 *
 * <p><i>Strict writes.</i> Each notice remembers the end of the last lease that was given without
 * it. A node acknowledges a question only when, for each open notice of that partition, the program
 * has acknowledged the notice, has closed its watch, or that lease has ended. The writer's own node
 * gives notice of the key itself, and waits in the same way. So no write waits for a program that
 * has no notice, and a program that is dead delays writes only until its lease ends. A question
 * names no key, so during that time it also delays the writes of other keys in a partition where
 * one of its keys has changed.
 *
 * <p>If a node does not acknowledge, the writer waits until the node's proof from before the write
 * has ended, and with it every lease from that proof. For this the node stays registered as long as
 * a lease runs. A node that stops gives notice of all keys, and ends its registration only when
 * they are acknowledged or the leases have ended. A node that has started again knows nothing of
 * the leases that it gave before, so it acknowledges nothing until its process is as old as the
 * maximum silence. The messages between the nodes are the same with and without programs.
 *
 * <p><i>No older version after a newer one.</i> The reads of a program that keeps copies are
 * strict, whichever node gets them, so none is older than what the program saw before it began.
 * Each response drops a copy with another version, and keeps the reads in flight from storing one.
 * The end of every other call of the program for the key, such as its own write, drops the copy
 * before the caller continues.
 *
 * <p><i>Releases.</i> The node does not see hits, so only the program knows which keys it still
 * needs. It numbers its reads, and each read releases keys of which it has neither a copy nor a
 * read in flight: those that were absent, evicted or expired. The node takes such a key out of the
 * watch without a notice, unless a read with a higher number has added it. So a release that
 * arrives late or twice takes out no key of a later copy, and one that is lost only leaves a
 * needless key.
 *
 * <p><i>Limits.</i> The watch of a program that does not number its reads has at most twice as many
 * keys as the program has copies. All watches of a node have a common limit. To make room, the node
 * gives notice of the key that was read longest ago. More than 1,000 open notices become one for
 * all keys. A watch is forgotten when it has had no poll and no lease for five times the maximum
 * silence.
 *
 * <h2>Races between nodes, and why they are harmless</h2>
 *
 * <ol>
 *   <li><i>A read races with a write of another node.</i> The node creates the ticket before it
 *       sends the call. If it hears of the change before that, the call finds the new value. If it
 *       hears of the change after it has stored the copy, it removes the copy, unless the copy
 *       includes the change. If it hears of the change in between, it records the change number on
 *       the ticket; a response that does not include the change is returned to the caller but not
 *       stored. Storing a copy and recording a number exclude each other by a lock for each
 *       partition.
 *   <li><i>A node writes, then another node writes, and the first node hears of the second write
 *       before it gets the response to its own.</i> The same rule applies: the response has the
 *       lower change number, and its copy is not stored.
 *   <li><i>Two calls of one node are answered in reverse order.</i> Every response with a version
 *       removes a copy with a lower version. It also raises the minimum version on the other
 *       tickets of the key, whether or not its own copy is stored, and no further reader joins the
 *       calls of these tickets. So one reader of one node never sees a version go backwards.
 *   <li><i>One read finds the key absent, another finds a value.</i> An absence has no version that
 *       can be compared, but it has a change number. A response that says that the key is absent
 *       removes every copy that does not include that change. The absence itself is not stored if
 *       the node has learned a version of the key in the meantime. A deletion that finds no value
 *       is treated like such a read, but its absence is never stored, because the origin may have
 *       repeated a remembered response.
 *   <li><i>The origin has carried out a write of this node but has not yet responded, and the node
 *       still has a copy of the old value.</i> The message about the node's own write, or a repair,
 *       drops that copy. The response to the write brings the new copy, which includes the change.
 *   <li><i>The response to a write is lost.</i> If the write is carried out, then or later, this
 *       node receives the message about it as every other node does.
 *   <li><i>An invalidation arrives without the message about its change.</i> Directly after that
 *       message an invalidation contains nothing new. Alone it has no change number, so the node
 *       drops the copy and stores no response of a call in flight. (So an operator can invalidate a
 *       key by publishing such a message by hand.)
 *   <li><i>Another node loads the key while this node has a call in flight.</i> The message about
 *       the load marks the ticket as shared, and the stored copy gets the state S. If the message
 *       is about an older value, it only changes a copy from M or E to S. If the message is lost,
 *       the copy stays in M or E instead of S until the next write. That is harmless, because every
 *       write goes to the origin in any case.
 *   <li><i>A node removes an old copy from the directory while it has a newer one.</i> The newer
 *       copy has another ticket, so its directory entry stays. After a response that was not
 *       stored, the node does not remove the ticket while it has another copy of the key or another
 *       call for it in flight, because the directory may have that copy under this ticket. If two
 *       calls return the same version and the copy from the first has been evicted, the response to
 *       the second is not stored, because the eviction may have removed the directory entry of
 *       both. A directory entry without a copy only gives the next reader the state S instead of E.
 *   <li><i>The subscription is lost.</i> The node invalidates all tickets and drops all copies.
 *       Until the first heartbeat of a new subscription comes back, every read makes its own call
 *       to the origin, and nothing is stored. The changes that the node hears of before that
 *       heartbeat count as heard.
 *   <li><i>A hit races with a heartbeat.</i> A read checks the proof before it looks up the copy,
 *       and a heartbeat drops the outdated copies before it renews the proof. So a read that sees
 *       the renewed proof does not find an outdated copy.
 *   <li><i>Another node begins a read before a strict write and returns its result afterwards.</i>
 *       The two overlap, so either order is correct. A read that begins after the response to the
 *       strict write does not join such an older read, because the node recorded the change on the
 *       ticket of the older read before it acknowledged the change.
 *   <li><i>A question arrives before the message about its change.</i> The node sees from the
 *       question that it is behind, repairs the partition, and then acknowledges the change.
 *   <li><i>The key expires and is written again, and no invalidation is published because the key
 *       did not exist.</i> A copy of the old value has expired too, and a response in flight with
 *       the old value has expired when it is stored. A copy that says that the key is absent is
 *       removed by the message on the channel for changes.
 *   <li><i>The key is deleted or expires, and is created again.</i> The partition stores a version
 *       that is at least as high as that of every entry that is gone. The new entry gets a higher
 *       one.
 *   <li><i>The origin loses a key without a message (by Redis's own eviction, or a flush by an
 *       operator).</i> A copy is not served beyond its maximum age. In this case the maximum age
 *       bounds the staleness, not the maximum silence.
 *   <li><i>Several reads share one call.</i> A read joins a call in flight only if nothing recorded
 *       on its ticket can make the response outdated, and if the node's proof would allow a hit. So
 *       no reader gets a response that is older than what the node knew when the read began, not
 *       even from a call that was in flight while the process was stopped. A read also does not
 *       join a call that began longer ago than the maximum silence, because the value may have
 *       expired since, and no message is sent about that.
 * </ol>
 *
 * <p>{@code SimulationTest} produces all these races in random order. It checks the bound of
 * staleness and the guarantee of strict writes. It also checks that no reader sees a version older
 * than one that it saw before or that its node wrote, and that all nodes agree when nothing is in
 * flight any more. {@code ProgramSimulationTest} adds programs with the copies of the real client,
 * and nodes that start again.
 */
package selaras.cache;
