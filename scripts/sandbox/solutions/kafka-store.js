// Kafka: each log is one value of lin-kv, which a send reads and swaps until it succeeds.
import { on, rpc } from "./node.js";

const read = async (key) => (await rpc("lin-kv", { type: "read", key })).value;

export async function append(key, msg) {
	for (;;) {
		const from = (await read(key)) ?? [];
		const reply = await rpc("lin-kv", { type: "cas", key, from, to: [...from, msg], create_if_not_exists: true });
		if (reply.type === "cas_ok") return { offset: from.length };
	}
}

on("send", ({ key, msg }) => append(key, msg));
on("poll", async ({ offsets }) => {
	const poll = async ([key, from]) => [key, ((await read(key)) ?? []).map((msg, at) => [at, msg]).slice(from)];
	return { msgs: Object.fromEntries(await Promise.all(Object.entries(offsets).map(poll))) };
});
on("commit_offsets", async ({ offsets }) => {
	for (const [key, value] of Object.entries(offsets)) await rpc("lin-kv", { type: "write", key: `done ${key}`, value });
});
on("list_committed_offsets", async ({ keys }) => {
	const offsets = {};
	for (const key of keys) offsets[key] = await read(`done ${key}`);
	return { offsets };
});
