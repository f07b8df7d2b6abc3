/**
 * Source files of small programs for the workloads `txn-rw-register` and `txn-list-append`: correct ones, and ones with
 * a typical mistake. All but `available.js` serve both workloads.
 */

/** Runs the steps on a copy of `data`, an object with a register or a list for each key. */
const execute = `function execute(data, steps) {
	const after = { ...data };
	const txn = steps.map(([kind, key, value]) => {
		if (kind === "r") return [kind, key, after[key] ?? null];
		after[key] = kind === "w" ? value : [...(after[key] ?? []), value];
		return [kind, key, value];
	});
	return { txn, after, written: steps.filter(([kind]) => kind !== "r").map(([, key]) => key) };
}`;

/** A program that keeps its data in `lin-kv`. `handler` is the body of the handler for a transaction's `steps`. */
const overLinKv = (handler: string): string => `${execute}
export default function (node) {
	let cache = {};
	async function load(key = "root", empty = {}) {
		const result = await node.call("lin-kv", "read", { key });
		if (!result.ok && result.code !== 20) throw node.error(13, "lin-kv did not answer");
		return result.ok ? result.body.value : empty;
	}
	async function swap(from, to, key = "root") {
		const result = await node.call("lin-kv", "cas", { key, from, to, create_if_not_exists: true });
		if (!result.ok && result.code !== 22) throw node.error(13, "lin-kv did not answer");
		return result.ok;
	}
	const conflict = () => node.error(30, "another transaction came first");
	node.on("txn", async ({ txn: steps }) => {${handler}
	});
}`;

const commitOrAbort = `
		const before = await load();
		const { txn, after, written } = execute(before, steps);
		if (written.length > 0 && !(await swap(before, after))) throw conflict();`;

export const transactionPrograms = {
	/** Read committed, and totally available: each key keeps the write with the greatest Lamport timestamp. */
	"available.js": `${execute}
export default function (node) {
	const data = {};
	const stamps = {};
	let clock = 0;
	function merge({ writes, stamp }) {
		clock = Math.max(clock, Math.floor(stamp / node.nodes.length));
		for (const [key, value] of writes) {
			if (stamp <= (stamps[key] ?? 0)) continue;
			data[key] = value;
			stamps[key] = stamp;
		}
	}
	node.on("replicate", merge);
	node.on("txn", ({ txn: steps }) => {
		const { txn, after, written } = execute(data, steps);
		const stamp = (clock + 1) * node.nodes.length + node.nodes.indexOf(node.id);
		const update = { writes: written.map((key) => [key, after[key]]), stamp };
		merge(update);
		if (written.length > 0)
			node.peers.forEach(async (peer) => {
				while (!(await node.call(peer, "replicate", update)).ok);
			});
		return { txn };
	});
}`,

	/** Strict serializable: the whole database is one value, replaced by compare-and-set. */
	"serial.js": overLinKv(`${commitOrAbort}
		return { txn };`),

	/** Serializable, but not strictly: a transaction that only reads gets the last state that its node has seen. */
	"cached-reads.js": overLinKv(`
		if (steps.every(([kind]) => kind === "r")) return { txn: execute(cache, steps).txn };${commitOrAbort}
		cache = after;
		return { txn };`),

	/** Snapshot isolation, but not serializable: only the written keys are checked for conflicts. */
	"write-skew.js": overLinKv(`
		const snapshot = await load();
		const { txn, after, written } = execute(snapshot, steps);
		for (let current = snapshot; written.length > 0; current = await load()) {
			if (written.some((key) => String(current[key]) !== String(snapshot[key]))) throw conflict();
			const changes = Object.fromEntries(written.map((key) => [key, after[key]]));
			if (await swap(current, { ...current, ...changes })) break;
		}
		return { txn };`),

	/** Each step is atomic, but the transaction is not. */
	"step-by-step.js": overLinKv(`
		const txn = [];
		for (const step of steps) {
			for (;;) {
				const key = step[1];
				const before = await load(key, null);
				const result = execute({ [key]: before }, [step]);
				if (step[0] !== "r" && !(await swap(before, result.after[key], key))) continue;
				txn.push(...result.txn);
				break;
			}
		}
		return { txn };`),

	/** Aborts at the first conflict, and leaves the earlier steps in place. */
	"no-rollback.js": overLinKv(`
		const txn = [];
		for (const step of steps) {
			const before = await load();
			const result = execute(before, [step]);
			if (step[0] !== "r" && !(await swap(before, result.after))) throw conflict();
			txn.push(...result.txn);
		}
		return { txn };`),

	/** Writes the database back without checking that it is unchanged. */
	"blind-write.js": overLinKv(`
		const { txn, after, written } = execute(await load(), steps);
		if (written.length > 0) await node.call("lin-kv", "write", { key: "root", value: after });
		return { txn };`),

	/** Answers every read from the state before the transaction, which lacks the transaction's own writes. */
	"own-writes.js": overLinKv(`${commitOrAbort}
		return { txn: txn.map(([kind, key, value]) => [kind, key, kind === "r" ? (before[key] ?? null) : value]) };`),
} as const;
