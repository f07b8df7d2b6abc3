/** Solutions of the Kafka challenges of Gossip Glomers, and the mistakes that people make in them. */

/** Challenge 5a. Offsets are sparse and begin at 10, and a poll returns at most five messages of a key. */
const singleNode = `
export default function (node) {
	const logs = new Map();
	const committed = {};
	node.on("send", ({ key, msg }) => {
		const log = logs.get(key) ?? [];
		logs.set(key, log);
		const offset = 10 * (log.length + 1);
		log.push([offset, msg]);
		return { offset };
	});
	node.on("poll", ({ offsets }) => {
		const msgs = {};
		for (const [key, from] of Object.entries(offsets))
			msgs[key] = (logs.get(key) ?? []).filter(([offset]) => offset >= from).slice(0, 5);
		return { msgs };
	});
	node.on("commit_offsets", ({ offsets }) => void Object.assign(committed, offsets));
	node.on("list_committed_offsets", ({ keys }) => {
		const known = keys.filter((key) => key in committed);
		return { offsets: Object.fromEntries(known.map((key) => [key, committed[key]])) };
	});
}`;

/** Challenge 5b. Each log is one value of lin-kv, and a message's offset is its index. */
const sharedStore = `
export default function (node) {
	async function read(key, fallback) {
		const result = await node.call("lin-kv", "read", { key });
		if (result.ok) return result.body.value;
		if (result.code === 20) return fallback;
		throw node.error(11, "lin-kv does not answer");
	}
	async function append(key, msg) {
		for (;;) {
			const log = await read(key, []);
			const result = await node.call("lin-kv", "cas", { key, from: log, to: [...log, msg], create_if_not_exists: true });
			if (result.ok) return log.length;
			if (result.code !== 22) throw node.error(13, "the outcome is unknown");
		}
	}
	node.on("send", async ({ key, msg }) => ({ offset: await append(key, msg) }));
	node.on("poll", async ({ offsets }) => {
		const msgs = {};
		for (const [key, from] of Object.entries(offsets))
			msgs[key] = (await read(key, [])).map((msg, offset) => [offset, msg]).slice(from);
		return { msgs };
	});
	node.on("commit_offsets", async ({ offsets }) => {
		for (const [key, value] of Object.entries(offsets)) await node.call("lin-kv", "write", { key: "done " + key, value });
	});
	node.on("list_committed_offsets", async ({ keys }) => {
		const offsets = {};
		for (const key of keys) offsets[key] = await read("done " + key, 0);
		return { offsets };
	});
}`;

function changed(source: string, original: string | RegExp, replacement: string): string {
	const result = source.replace(original, replacement);
	if (result === source) throw new Error(`the program does not contain ${original}`);
	return result;
}

const sendHandler = /\tnode\.on\("send".*\n/;

/** Challenge 5c. One node appends to each key. It remembers the log, and so saves the read before a swap. */
const keyOwners = changed(
	sharedStore,
	sendHandler,
	`	const owned = new Map();
	async function appendOwned(key, msg) {
		const from = owned.get(key) ?? [];
		const to = [...from, msg];
		owned.set(key, to);
		const result = await node.call("lin-kv", "cas", { key, from, to, create_if_not_exists: true });
		if (result.ok) return from.length;
		if (result.code !== 22) throw node.error(13, "the outcome is unknown");
		const offset = await append(key, msg);
		owned.set(key, await read(key, []).catch(() => []));
		return offset;
	}
	node.on("send", async ({ key, msg }) => {
		const owner = node.nodes[Number(key) % node.nodes.length];
		if (owner === node.id) return { offset: await appendOwned(key, msg) };
		const result = await node.call(owner, "send", { key, msg });
		if (!result.ok) throw node.error(13, "the outcome is unknown");
		return { offset: result.body.offset };
	});
`,
);

export const kafkaPrograms = {
	"single-node.js": singleNode,
	"shared-store.js": sharedStore,
	"key-owners.js": keyOwners,
	"write-without-cas.js": changed(sharedStore, /"cas", \{.*\}/, '"write", { key, value: [...log, msg] }'),
	"poll-after-offset.js": changed(singleNode, "offset >= from", "offset > from"),
	"poll-from-start.js": changed(sharedStore, ".slice(from)", ""),
	"lists-the-end.js": changed(sharedStore, 'await read("done " + key, 0)', "(await read(key, [])).length"),
	"hides-the-last.js": changed(sharedStore, ".slice(from)", ".slice(from, -1)"),
} as const;
