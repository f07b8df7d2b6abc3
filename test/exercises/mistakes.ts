/** Wrong solutions of the exercises, each with the explanation that a student must get. */

/** Replaces a text of the reference solution. */
export type Edit = readonly [before: string, after: string];

export interface Mistake {
	/** Edits of the reference solution, or the body of a program's default function. */
	readonly program: string | readonly Edit[];
	readonly explanation: RegExp;
}

export type ExerciseName =
	| "at-most-once"
	| "lamport-clocks"
	| "load-balancer"
	| "broadcast"
	| "leader-election"
	| "register";

const never = "() => new Promise(() => {})";
const silentOn = (...types: readonly string[]): string =>
	types.map((type) => `node.on("${type}", ${never});`).join("\n");
const refusing = (...types: readonly string[]): string =>
	types.map((type) => `node.on("${type}", () => { throw node.error(11, "busy"); });`).join("\n");
const withoutSync: Edit = ["await node.disk.sync();", ""];

const chargedTwice = /^the bank charged payment \d+ of (alice|bob) twice, at .*s and at .*s\.$/;
const neverGot = /^n\d never got \d+, which n\d acknowledged at .*s; its final read at .* lacks \d+ of \d+ values?\.$/;
const formerLeader =
	/^at .*s, n\d answered as leader of term \d+\. Asked afterwards, at .*s, n\d answered as leader of the older term \d+\.$/;
const afterRestart =
	/^(n\d) .* with timestamp \d+ .*\1 restarted at .*s\. Then \1 .* which must be greater than \d+\.$/;
const sentThenReceived =
	/^n\d sent (\S+) with timestamp (\d+) .* Then n\d received \1 with timestamp \d+ .* which must be greater than \2\.$/;
const notOneCopy = /^the answers for key 0 do not fit a single copy: .*read by client-\d.* at .*found/;

export const mistakes: { readonly [name in ExerciseName]: { readonly [title: string]: Mistake } } = {
	"at-most-once": {
		"never answers": {
			program: silentOn("pay"),
			explanation: /^payment 1 of \w+ was repeated from .* and the last try still got no reply/,
		},
		"never charges": {
			program: `node.on("pay", () => ({ receipt: null }));`,
			explanation: /answered payment \d+ of \w+ without a receipt, although no message was lost/,
		},
		"makes up receipts": {
			program: `node.on("pay", () => ({ receipt: "R1" }));`,
			explanation: /with the receipt "R1", but the bank has not charged this payment/,
		},
		"remembers only finished payments": {
			program: `const done = new Map();
				node.on("pay", async (payment) => {
					const key = payment.customer + payment.number;
					if (!done.has(key)) done.set(key, (await node.call("bank", "charge", payment)).body?.receipt ?? null);
					return { receipt: done.get(key) };
				});`,
			explanation: chargedTwice,
		},
		"ignores the customer": {
			program: [["{customer}-$", ""]],
			explanation: /but that is the receipt for payment \d+ of (alice|bob)/,
		},
		"does not save the answer": {
			program: [["if (!answers.has(key)) answers.set", "if (answers.has(key)) return { receipt: null };\nanswers.set"]],
			explanation: /without a receipt, although/,
		},
		"retries the bank": {
			program: [["const reply = await", `let reply = { ok: false };\nwhile (!reply.ok) reply = await`]],
			explanation: chargedTwice,
		},
		"keeps payments only in memory": {
			program: [[`await node.disk.put(key, "begun");`, ""]],
			explanation: chargedTwice,
		},
		"does not sync": { program: [withoutSync], explanation: chargedTwice },
	},
	"lamport-clocks": {
		"never answers": {
			program: silentOn("local", "send"),
			explanation: /the request (local|send) to (n\d) got no reply, although \2 was running/,
		},
		"sends no messages": {
			program: [[`node.send(to, "note", { event, time });`, ""]],
			explanation: /n1 was asked to send \S+ to n2, but n2 did not report it/,
		},
		"always answers 1": {
			program: [["return time;", "return 1;"]],
			explanation: /with timestamp 1 .* which must be greater than 1\.$/,
		},
		"ignores the sender's time": { program: [["await tick(time)", "await tick()"]], explanation: sentThenReceived },
		"adds 1 only to its own time": {
			program: [["Math.max(clock, received) + 1", "Math.max(clock + 1, received)"]],
			explanation: sentThenReceived,
		},
		"copies the sender's time": {
			program: [["Math.max(clock, received) + 1", "(received || clock) + 1"]],
			explanation: /^(n\d) .* Then \1 .* which must be greater than/,
		},
		"keeps the clock only in memory": {
			program: [[`await node.disk.put("clock", time);`, ""]],
			explanation: afterRestart,
		},
		"does not sync": { program: [withoutSync], explanation: afterRestart },
		"asks one node for every timestamp": {
			program: [
				[
					"const time = clock;",
					`if (node.id !== "n1") for (;;) { const reply = await node.call("n1", "local"); if (reply.ok) return reply.body.time; }\nconst time = clock;`,
				],
			],
			explanation: /the request (local|send) to (n[23]) got no reply, although \2 was running/,
		},
	},
	"load-balancer": {
		"always refuses": {
			program: refusing("request"),
			explanation: /^request 1, sent at 500 ms, got error 11 \(busy\), although web-1 was running all the time/,
		},
		"makes up results": {
			program: `node.on("request", () => ({ result: "web-1:1" }));`,
			explanation: /which no backend had computed for this id/,
		},
		"prefers the first backend": {
			program: [["turn++ % alive.length", "0"]],
			explanation: /web-1 got 42, web-2 got 0, web-3 got 0/,
		},
		"asks all backends at once": {
			program: `node.on("request", ({ id }) => new Promise((resolve) => {
					for (const backend of node.config.backends) node.call(backend, "work", { id }).then((reply) => reply.ok && resolve(reply.body));
				}));`,
			explanation: /was worked on by web-\d and again by web-\d, although all backends were running/,
		},
		"has no health checks": {
			program: [["else dead.add(backend);", ""]],
			explanation: /took 1\d\d ms; the limit is 80 ms\. web-\d had been down since/,
		},
		"never retries": {
			program: [["tries < 8", "tries < 1"]],
			explanation: /got error 11 \(no backend answers\), although web-\d was running all the time/,
		},
		"never takes a backend back": {
			program: [["if (reply.ok) dead.delete(backend);", "if (reply.ok) return;"]],
			explanation: /web-\d got 0|although web-\d was running/,
		},
	},
	broadcast: {
		"always refuses": {
			program: refusing("broadcast", "read"),
			explanation: /^no broadcast request succeeded: .*error 11/,
		},
		"answers with a range of numbers": {
			program: `node.on("broadcast", () => ({}));\nnode.on("read", () => ({ messages: [...Array(100).keys()] }));`,
			explanation: /^n\d returned \d+ at .*, which no client had sent/,
		},
		"never retries": { program: [["if (reply.ok) return;", "return;"]], explanation: neverGot },
		"tries three times": { program: [["for (;;)", "for (let tries = 0; tries < 3; tries++)"]], explanation: neverGot },
		"waits for its peers before it answers": {
			program: [
				[`node.on("broadcast", (`, `node.on("broadcast", async (`],
				["for (const peer of node.peers) deliver", "for (const peer of node.peers) await deliver"],
			],
			explanation: /requests succeeded, but all must: .*broadcast.* got no reply/,
		},
		"passes on every copy": {
			program: [
				[
					`node.on("share", ({ message }) => {`,
					`node.on("share", ({ message }) => {\nfor (const peer of node.peers) deliver(peer, message);`,
				],
			],
			explanation: /Look for messages that nodes pass around forever/,
		},
	},
	"leader-election": {
		"never leads": {
			program: `node.on("status", () => ({ leader: false }));`,
			explanation: /^at 4\.5 s, after the faults, no node answered as leader/,
		},
		"has a fixed leader": {
			program: `node.on("status", () => ({ leader: node.id === "n3", term: 1 }));`,
			explanation:
				/with the former leader n3 cut off from the others, n3 answered as leader of term 1, and no other node had taken over/,
		},
		"gives every node a term of its own": {
			program: `node.on("status", () => ({ leader: true, term: node.nodes.indexOf(node.id) }));`,
			explanation: formerLeader,
		},
		"trusts that it still leads": {
			program: [[`isLeader && (await askMajority("heartbeat", { term: ownTerm }))`, "isLeader"]],
			explanation: formerLeader,
		},
		"needs every vote": {
			program: [["++agreed > node.nodes.length / 2", "++agreed === node.nodes.length"]],
			explanation: /cut off from the others, no node answered as leader/,
		},
		"sends no heartbeats": {
			program: [["if (request.term === term) restartTimer();", ""]],
			explanation: /the leader and its term must stay|no node answered as leader/,
		},
		"keeps terms only in memory": {
			program: [[`await node.disk.put("state", { term, vote });`, ""]],
			explanation: /has two leaders|leader of the older term/,
		},
		"does not sync": { program: [withoutSync], explanation: /has two leaders|leader of the older term/ },
	},
	register: {
		"always refuses": {
			program: refusing("read", "write"),
			explanation: /when only n1 was down, a write at n\d got error 11/,
		},
		"keeps everything on one node": {
			program: `node.on("get", async ({ key }) => {
					const value = (await node.disk.get(String(key))) ?? null;
					await node.disk.sync();
					return { value };
				});
				node.on("put", async ({ key, value }) => { await node.disk.put(String(key), value); await node.disk.sync(); return {}; });
				for (const [type, inner] of [["read", "get"], ["write", "put"]]) node.on(type, async (body) => {
					const reply = await node.call("n2", inner, body, "200ms");
					if (!reply.ok) throw node.error(13, "n2 does not answer");
					return reply.body;
				});`,
			explanation: /when only n2 was down, a write at n[13] got error 13 \(n2 does not answer\)/,
		},
		"waits for all replicas": {
			program: [["replies.push(reply.body) > node.nodes.length / 2", "replies.push(reply.body) === node.nodes.length"]],
			explanation: /when only n1 was down, a write at n\d got error 13 \(no majority\)/,
		},
		"reads only its own copy": {
			program: [["const latest = await findLatest(key);", "const latest = replica.get({ key });"]],
			explanation: notOneCopy,
		},
		"does not write back what it reads": {
			program: [[`await askMajority("store", { key, entry: latest });`, ""]],
			explanation: notOneCopy,
		},
		"takes the version from its own copy": {
			program: [["const { counter } = await findLatest(key);", "const { counter } = replica.get({ key });"]],
			explanation: /do not fit a single copy|acknowledged a write of \d+, but a read at n\d then found/,
		},
		"gives concurrent writes one version": { program: [["tag: node.random()", "tag: 0"]], explanation: notOneCopy },
		"keeps values only in memory": {
			program: [[`await node.disk.put("entries", entries);`, ""]],
			explanation: notOneCopy,
		},
		"does not sync": { program: [withoutSync], explanation: notOneCopy },
	},
};
