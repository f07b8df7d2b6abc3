/** Registers with a race, which only the judge's aimed sequences catch with most sets of seeds. */
import type { Edit, WrongProgram } from "../exercise-programs.ts";

const explanation = /^the answers for key \d+ do not fit a single copy: /;
const put = `await node.disk.put("entries", entries);`;
const call = `await node.call(peer, type, body, "200ms")`;

const withGossip: readonly Edit[] = [
	[
		"const replica",
		`let highest = Math.max(0, ...Object.values(entries).map(({ counter }) => counter));
				let heardAt = -Infinity;
				node.every(50, () => node.peers.forEach((peer) => node.send(peer, "gossip", { highest })));
				node.on("gossip", (body) => {
					highest = Math.max(highest, body.highest);
					heardAt = node.uptime();
				});
				const replica`,
	],
	[put, `highest = Math.max(highest, entry.counter);\n${put}`],
];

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
	"tests its disk first, and then waits instead of awaiting the sync": {
		program: [
			["await node.disk.sync();", "void node.disk.sync();\nawait node.sleep(15);"],
			["({ key }) => entries[key] ?? empty", "({ key }) => node.disk.sync().then(() => entries[key] ?? empty)"],
		],
		explanation,
	},
	"waits instead of awaiting the sync of a write-back": {
		program: [
			["store({ key, entry })", "store({ key, entry, isWriteBack })"],
			[put, `${put}\nif (isWriteBack) return void node.disk.sync();`],
			["entry: latest });", "entry: latest, isWriteBack: true });\nawait node.sleep(170);"],
		],
		explanation,
	},
	"takes the version of a write from gossip": {
		program: [
			...withGossip,
			[
				"const { counter } = await findLatest(key);",
				`await node.sleep(300);
				if (node.uptime() > heardAt + 140) throw node.error(13, "alone");
				const counter = highest;`,
			],
		],
		explanation,
	},
	"takes the version of a write from the gossip between two pings": {
		program: [
			...withGossip,
			[
				"const { counter } = await findLatest(key);",
				`await askMajority("get", { key: -1 });
				await node.sleep(160);
				await askMajority("get", { key: -1 });
				const counter = highest;`,
			],
		],
		explanation,
	},
	"keeps a value that a read got from another node only in memory": {
		program: [
			["store({ key, entry })", "store({ key, entry, reader })"],
			[put, `if (reader !== node.id) ${put}`],
			["entry: latest }", "entry: latest, reader: node.id }"],
		],
		explanation,
	},
	"counts the copy in another node's memory for its write-back": {
		program: [
			[
				`await askMajority("store", { key, entry: latest });`,
				`if (isNewer(latest, replica.get({ key }))) await replica.store({ key, entry: latest });
				else await askMajority("store", { key, entry: latest });`,
			],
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
