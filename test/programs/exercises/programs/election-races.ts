/** Elections with a race, which only the judge's aimed sequences catch with most sets of seeds. */
import type { Edit, WrongProgram } from "../exercise-programs.ts";

const explanation = /^term \d+ has two leaders: |Asked afterwards, n\d answered as leader of the older term/;
const sync = "await node.disk.sync();";
const heartbeats = `for (const peer of node.peers) node.send(peer, "heartbeat", { term });`;
const confirmation = `(await askMajority("heartbeat", { term: ownTerm }))`;

const withoutTermCheck: readonly Edit[] = [
	[" || term !== ownTerm", ""],
	["while (isLeader && term === ownTerm)", "while (isLeader)"],
];

const waitingAfterVictory = (waitMs: number): readonly Edit[] => [
	["let timer;", "let timer;\nlet wonAt = 0;"],
	["isLeader = true;", "isLeader = true;\nwonAt = node.uptime();"],
	["const leader = isLeader", `const leader = isLeader && node.uptime() > wonAt + ${waitMs}`],
];

/** `start` is the time from which the lease counts. It can use `sentAt`, the time of the heartbeat. */
const withLeaseFrom = (start: string): readonly Edit[] => [
	["let timer;", "let timer;\nlet leaseEnd = 0;"],
	[
		heartbeats,
		`const sentAt = node.uptime();
		askMajority("heartbeat", { term }).then((isConfirmed) => {
			if (isConfirmed) leaseEnd = ${start} + 240;
		});`,
	],
	[confirmation, "node.uptime() < leaseEnd"],
];

/** `handler` is the code for a message with another node's term, `body.term`. */
const withGossip = (handler: string): Edit => [
	"node.show(",
	`node.every(50, () => node.peers.forEach((peer) => node.send(peer, "gossip", { term })));
	node.on("gossip", (body) => {\n${handler}\n});
	node.show(`,
];

export const electionRaces: { readonly [title: string]: WrongProgram } = {
	"does not check its term again after the votes": {
		program: withoutTermCheck,
		explanation,
	},
	"does not check its term again after the votes, and has long timeouts": {
		program: [...withoutTermCheck, ["250 + 250 *", "400 + 400 *"]],
		explanation,
	},
	"answers with the term that it has after the confirmation": {
		program: [["leader, term: ownTerm }", "leader, term }"]],
		explanation,
	},
	"remembers its vote only after the sync": {
		program: [
			[
				"vote = from;\n      await save();",
				`await node.disk.put("state", { term, vote: from });\n${sync}\nvote = from;`,
			],
		],
		explanation,
	},
	"awaits the sync as a candidate, but not as a voter": {
		program: [["vote = from;\n      await save();", "vote = from;\nvoid save();"]],
		explanation,
	},
	"confirms with a ping that has no term, and waits before it leads": {
		program: [
			[heartbeats, `if (!(await askMajority("heartbeat", { term }))) adopt(term + 1);`],
			[confirmation, `(await askMajority("ping", {})) && isLeader`],
			["node.show(", `node.on("ping", () => ({ term: 0, agrees: true }));\nnode.show(`],
			...waitingAfterVictory(500),
		],
		explanation,
	},
	"learns terms from gossip, and checks its connection with pings": {
		program: [
			withGossip("adopt(body.term);"),
			["node.show(", `node.on("ping", () => ({ term: 0, agrees: true }));\nnode.show(`],
			[
				confirmation,
				`(await askMajority("ping", {})) && (await node.sleep(120).then(() => askMajority("ping", {}))) && isLeader`,
			],
		],
		explanation,
	},
	"resigns after a gap in the gossip, and waits before it leads": {
		program: [
			[
				"let timer;",
				`let timer;
				let heardAt = 0;
				function stillLeads() {
					if (isLeader && node.uptime() > heardAt + 180) adopt(term + 1);
					return isLeader;
				}`,
			],
			withGossip("stillLeads();\nadopt(body.term);\nheardAt = node.uptime();"),
			[confirmation, "stillLeads()"],
			...waitingAfterVictory(700),
		],
		explanation,
	},
	"measures a sync before it writes, and then waits that long": {
		program: [
			[sync, "void node.disk.sync();\nawait node.sleep(node.uptime() - startedAt + 5);"],
			["async function save() {", `async function save() {\nconst startedAt = node.uptime();\n${sync}`],
		],
		explanation,
	},
	"awaits no sync, and has random terms with a margin for each boot": {
		program: [
			[sync, "void node.disk.sync();"],
			["let timer;", "let timer;\nterm += 100;\nvoid save();"],
			["adopt(term + 1)", "adopt(term + 1 + node.random())"],
		],
		explanation,
	},
	"syncs later, and waits that long before it leads": {
		program: [[sync, "node.after(1500, () => node.disk.sync());"], ...waitingAfterVictory(1600)],
		explanation,
	},
	"counts its lease from the arrival of an acknowledgement": {
		program: [[`"100ms"`, `"1s"`], ...withLeaseFrom("node.uptime()"), ...waitingAfterVictory(300)],
		explanation,
	},
	"trusts late acknowledgements, and waits 1.4 s before it leads": {
		program: [[`"100ms"`, `"10s"`], ...withLeaseFrom("node.uptime()"), ...waitingAfterVictory(1400)],
		explanation,
	},
	"forgets at a restart that it has granted a lease": {
		program: [
			...withLeaseFrom("sentAt"),
			["let timer;", "let timer;\nlet promiseEnd = 0;"],
			[
				"if (request.term === term) restartTimer();",
				"if (request.term === term) {\nrestartTimer();\npromiseEnd = node.uptime() + 245;\n}",
			],
			["{ from }) => {", "{ from }) => {\nif (node.uptime() < promiseEnd) return { term, agrees: false };"],
		],
		explanation,
	},
};
