// Kafka on one node. A poll returns all messages from its offset on.
import { on } from "./node.js";

const logs = {};
const committed = {};

on("send", ({ key, msg }) => {
	logs[key] ??= [];
	return { offset: logs[key].push([logs[key].length, msg]) - 1 };
});
on("poll", ({ offsets }) => {
	const msgs = {};
	for (const [key, from] of Object.entries(offsets)) msgs[key] = (logs[key] ?? []).filter(([at]) => at >= from);
	return { msgs };
});
on("commit_offsets", ({ offsets }) => void Object.assign(committed, offsets));
on("list_committed_offsets", ({ keys }) => ({
	offsets: Object.fromEntries(keys.map((key) => [key, committed[key]])),
}));
