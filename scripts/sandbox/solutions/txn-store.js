// Totally available transactions: a node answers from its own copy, and then passes the writes on.
import { on, self } from "./node.js";

const store = new Map();

function execute(txn) {
	return txn.map(([kind, key, value]) => {
		if (kind === "w") store.set(key, value);
		return [kind, key, store.get(key) ?? null];
	});
}

export function serve(replicate) {
	on("apply", ({ writes }) => void execute(writes));
	on("txn", ({ txn }) => {
		const writes = txn.filter(([kind]) => kind === "w");
		if (writes.length > 0) for (const peer of self.peers) void replicate(peer, { type: "apply", writes });
		return { txn: execute(txn) };
	});
}
