// The safety rules of a replicated log. They hold whatever faults happen. The optional fields of the reports, `log` and
// `term`, are only for the evidence, and never decide a run.

const noSuchKeyCode = 20;
/** A write that a cut-off leader has accepted can be answered much later. */
const patienceMs = 10_000;

const show = (value) => String(JSON.stringify(value)).slice(0, 40);

function describeEntry(value, term) {
  const origin = Number.isInteger(term) ? ` of term ${term}` : "";
  return value === null ? `an empty entry${origin}` : `${show(value)}${origin}`;
}

const describeRefusal = (to, type, reply) =>
  `${to} ${reply.error === "timeout" ? `did not answer a ${type} in time` : `refused a ${type} with error ${reply.code}`}`;

export class Rules {
  /** The winner of the highest term so far. */
  leader = null;
  term = Number.NEGATIVE_INFINITY;
  /** The highest index that a client has seen. */
  confirmedIndex = 0;
  /** A node that has been cut off since it started. */
  loner = null;
  hasFailed = false;
  /** Evaluates the condition of `until` again. */
  wake = () => {};

  #node;
  #history;
  #winnersByTerm = new Map();
  /** The first report of each index. */
  #entries = new Map();
  #written = new Set();
  #indexesByValue = new Map();
  #lastIndexes = new Map();

  constructor(node, history) {
    this.#node = node;
    this.#history = history;
    node.on("leader", (report, { from }) => this.#onLeader(from, report));
    node.on("applied", (report, { from }) => this.#onApplied(from, report));
  }

  get entryCount() {
    return this.#entries.size;
  }

  lastIndexOf(name) {
    return this.#lastIndexes.get(name) ?? 0;
  }

  /** @param subject the index and the values that the evidence is about */
  fail(reason, subject = {}) {
    if (!this.hasFailed) this.#node.judge.fail([reason, ...this.#history.describe(subject)].join("\n"));
    this.hasFailed = true;
  }

  /** Resolves with true as soon as the condition holds, and with false after the time. One caller at a time. */
  until(condition, ms) {
    return new Promise((resolve) => {
      const finish = (isMet) => {
        this.wake = () => {};
        timer.cancel();
        resolve(isMet);
      };
      const timer = this.#node.after(Math.max(1, ms), () => finish(false));
      this.wake = () => {
        if (condition()) finish(true);
      };
      this.wake();
    });
  }

  #onLeader(from, { term, log }) {
    if (!Number.isInteger(term)) return this.fail(`${from} reported “leader” with the term ${show(term)}, which is not a whole number`);
    const first = this.#winnersByTerm.get(term);
    if (first === from) return;
    this.#history.addLeader(from, term, log);
    if (first !== undefined) return this.fail(`Term ${term} has two leaders: ${first} and ${from}`, { hidesLogs: true });
    if (from === this.loner)
      return this.fail(`${from} became the leader of term ${term}, although the judge had cut it off before it started`, { hidesLogs: true });
    this.#winnersByTerm.set(term, from);
    if (term > this.term) {
      this.leader = from;
      this.term = term;
    }
    this.wake();
  }

  #onApplied(from, { index, term, value = null }) {
    const nextIndex = this.lastIndexOf(from) + 1;
    if (!Number.isInteger(index) || index < 1)
      return this.fail(`${from} reported “applied” with the index ${show(index)}, but indexes are whole numbers from 1`);
    if (index > nextIndex) return this.fail(`${from} applied index ${index}, but has never applied index ${nextIndex}`, { index });
    if (value !== null && !this.#written.has(value)) return this.fail(`${from} applied ${show(value)} at index ${index}, which nobody wrote`, { index });
    const entry = { from, value, text: describeEntry(value, term) };
    const first = this.#entries.get(index) ?? entry;
    if (index === nextIndex || first.value !== value) this.#history.addApplied(from, index, entry.text);
    if (first.value !== value)
      return this.fail(`The logs differ at index ${index}: ${from} applied ${entry.text}, but ${first.from} had applied ${first.text}`, {
        index,
        values: [first.value, value],
      });
    this.#entries.set(index, first);
    if (value !== null) this.#indexesByValue.set(value, Math.max(index, this.#indexesByValue.get(value) ?? 0));
    this.#lastIndexes.set(from, Math.max(index, nextIndex - 1));
    this.wake();
  }

  /** Resolves with null if the write is confirmed, and otherwise with what went wrong. */
  async write(to, timeoutMs = patienceMs) {
    // A program cannot guess a value before it is written.
    const value = (this.#written.size + 1) * 100 + Math.floor(this.#node.random() * 100);
    this.#written.add(value);
    this.#history.addRequest(`${to} gets the write of ${value}`, value);
    const reply = await this.#node.call(to, "write", { key: 0, value }, timeoutMs);
    if (!reply.ok) return describeRefusal(to, "write", reply);
    const index = this.#indexesByValue.get(value);
    this.#history.addRequest(`${to} confirms ${value}`, value);
    if (index === undefined) this.fail(`${to} confirmed the write of ${value}, which no node has reported as applied`, { values: [value] });
    this.confirmedIndex = Math.max(this.confirmedIndex, index ?? 0);
    return null;
  }

  /** Resolves like `write`. */
  async read(to, timeoutMs) {
    const leastIndex = this.confirmedIndex;
    const reply = await this.#node.call(to, "read", { key: 0 }, timeoutMs);
    if (!reply.ok && reply.code !== noSuchKeyCode) return describeRefusal(to, "read", reply);
    const value = reply.ok ? (reply.body.value ?? null) : null;
    const index = this.#indexesByValue.get(value) ?? 0;
    if (value !== null && index === 0) this.fail(`${to} answered a read with ${show(value)}, which no node has reported as applied`, { values: [value] });
    if (index < leastIndex) {
      const latest = this.#entries.get(leastIndex).value;
      const missing = reply.ok ? "no value" : "“no such key”";
      const answer = value === null ? missing : `${value} (index ${index})`;
      this.#history.addRequest(`${to} answers a read with ${value ?? missing}`, latest);
      this.fail(`${to} answered a read with ${answer}, but a client had seen ${latest} (index ${leastIndex}) before that read began`, {
        index: leastIndex,
        values: [latest],
      });
    }
    this.confirmedIndex = Math.max(this.confirmedIndex, index);
    return null;
  }
}
