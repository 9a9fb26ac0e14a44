/**
 * The node as a program: its command line and the assembly of its parts. The packages below do not depend on this one.
 *
 * <h2>Packages</h2>
 *
 * <p>Each package uses only those before it in this list.
 *
 * <ol>
 * <li>{@code safeguard}: an annotation for code that tests remove, to show that it is needed
 * <li>{@code timer}: the time of a turn, and the interface of the parts that have work at a certain time
 * <li>{@code wire}: parsing and encoding of messages
 * <li>{@code intake}: the hand-over from handlers to the flusher, with ring buffers, queue and {@code LongAdder}
 * <li>{@code crdt}: the counter as a vector of totals, and the gossip that spreads it
 * <li>{@code store}: calls to seq-kv
 * <li>{@code reply}: replies, and the requests that wait for one
 * <li>{@code flusher}: group commit, reads, timers, and the choice of the thread that runs them
 * <li>{@code handler}: the thread that reads stdin
 * <li>{@code rehearsal}: scripted requests before {@code init_ok}, which load and compile the code
 * </ol>
 *
 * <h2>Threads</h2>
 *
 * <p>A <em>handler</em> is a thread that submits requests: the main thread, which reads stdin, or an event loop of the
 * daemon. Each handler is the only writer of its parser, its {@code Submitter} and the columns of its {@code Lane}.
 *
 * <p>The <em>flusher</em> is a role, and not a thread. Whoever holds the {@code TurnLock} is the flusher for one turn:
 * usually a handler that has just published a batch, and otherwise the <em>flusher's thread</em>. Only the holder of
 * the lock uses the counter, the slots, the waiting requests, the timers and the output, so these classes have plain
 * fields. A comment that says "Flusher" means this role.
 *
 * <h2>Which write pairs with which read</h2>
 *
 * <ul>
 * <li><b>Requests.</b> A handler fills its columns, adds to the {@code LongAdder}, and then raises the lane's count in
 *     {@code Lane.publish}. The flusher reads that count in {@code Lane.drain}, then the columns, and then the sum. So
 *     the sum covers every drained add. The JCTools queue carries the lane itself, and the rarer events.
 * <li><b>Room.</b> The flusher raises the count of free places in {@code Lane.release}, after it has read them. The
 *     handler reads that count before it writes to those places again.
 * <li><b>The flusher's state.</b> {@code TurnLock.unlock} publishes it to the next {@code tryLock} that succeeds.
 * <li><b>Waking.</b> A handler publishes and then looks for a sleeper. The flusher's thread announces its sleep and
 *     then looks for work. The {@code Doorbell} fences both sides, so at least one sees the other.
 * <li><b>Timers.</b> A handler's turn writes {@code Deadlines.nextTurn} and then reads {@code DutyCycle.sleepsUntil}.
 *     The flusher's thread writes the second and then reads the first. Both are volatile, so again one sees the other.
 * <li><b>Limits.</b> The flusher writes the {@code Gate} before it releases a lane. A handler reads its lane first and
 *     then the gate, so it may count a waiting add twice. It can miss only a deferred add, within the turn
 *     that decides on it: see {@code Gate.waiting}.
 * <li><b>The end.</b> Any thread sets the volatile flags of {@code Shutdown} and {@code Stdin}, and reads how many
 *     replies the {@code StreamOutbox} has written.
 * </ul>
 */
package gcounter.node;
