/** Registers with a race, which only the judge's aimed sequences catch with most sets of seeds. */
import type { WrongProgram } from "../exercise-programs.ts";

const explanation = /^the answers for key \d+ do not fit a single copy: /;
const put = `await node.disk.put("entries", entries);`;
const call = `await node.call(peer, type, body, "200ms")`;

export const registerRaces: { readonly [title: string]: WrongProgram } = {
	"gives two concurrent writes of one node the same version": {
		program: [["tag: node.random()", "tag: node.nodes.indexOf(node.id)"]],
		explanation,
	},
	"uses a version again after a crash": {
		program: [
			["const replica", "let writeCount = 0;\nconst replica"],
			["tag: node.random()", "tag: 3 * ++writeCount + node.nodes.indexOf(node.id)"],
			["[await replica[type](body)]", "[]"],
			["node.peers.map", "node.nodes.map"],
			[call, `peer === node.id ? { ok: true, body: await replica[type](body) } : ${call}`],
		],
		explanation,
	},
	"compares versions while another handler writes to the disk": {
		program: [
			["({ key }) => entries[key] ?? empty", "async ({ key }) => (await node.disk.get(String(key))) ?? empty"],
			["isNewer(entry, entries[key] ?? empty)", "isNewer(entry, await replica.get({ key }))"],
			[put, "await node.disk.put(String(key), entry);"],
		],
		explanation,
	},
	"saves an outdated copy of the other keys": {
		program: [
			["const replica", "const synced = { ...entries };\nconst replica"],
			[put, `await node.disk.put("entries", { ...synced, [key]: entry });`],
			["await node.disk.sync();", "await node.disk.sync();\nsynced[key] = entries[key] ?? empty;"],
		],
		explanation,
	},
	"relies on a sync that began before the write": {
		program: [
			["const replica", "let syncing = null;\nconst replica"],
			["await node.disk.sync();", "syncing ??= node.disk.sync().then(() => (syncing = null));\nawait syncing;"],
		],
		explanation,
	},
	"answers before it has read its disk": {
		program: [
			[`const entries = (await node.disk.get("entries")) ?? {}`, "let entries = {}"],
			["node.show(", `entries = (await node.disk.get("entries")) ?? {};\nnode.show(`],
		],
		explanation,
	},
};
