/** The programs that test the judge of the exercise lamport-clocks. */
import { copyingInsteadOfSync, type Edit, type ExercisePrograms, silentOn, withoutSync } from "../exercise-programs.ts";

const afterRestart =
	/^(n\d) .* with timestamp \d+ .*\1 restarted at .*s\. Then \1 .* which must be greater than \d+\.$/;
const sentThenReceived =
	/^n\d sent (\S+) with timestamp (\d+) .* Then n\d received \1 with timestamp \d+ .* which must be greater than \2\.$/;
const tooLow = /^n\d .* with timestamp \S+ .* Then n\d .* which must be greater than \S+\.$/;
const notReported =
	/^at .*s, n\d was asked to send e\d+ to (n\d), but \1 did not report it .* Both were running, and no message between them was lost or delayed\.$/;

/** The node's wall clock without the offset that the lab gives it. */
const correctedNow = "(node.now() - { n1: 3000, n2: 0, n3: 1000 }[node.id])";

/** A program without a logical clock. `time` is an expression over `event` and `id`, those of the judge's request. */
const stampingWith = (time: string): string => `let count = 0;
	const stamp = (event, id) => ${time} + ++count / 1000;
	node.on("local", ({ event }, { id }) => ({ time: stamp(event, id) }));
	node.on("send", ({ event, to }, { id }) => {
		node.send(to, "note", { event, id });
		return { time: stamp(event, id) };
	});
	node.on("note", ({ event, id }) => node.send("judge", "received", { event, time: stamp(event, id) + 0.5 }));`;

/** The reference solution without its disk. `start` is the clock's value at each boot. */
const startingFrom = (start: string): readonly Edit[] => [
	[`(await node.disk.get("clock")) ?? 0`, start],
	[`await node.disk.put("clock", time);`, ""],
];

/** Likewise, where `start` can use `known`, the highest clock of the peers that answer in time. */
const askingPeers = (start: string): readonly Edit[] => [
	[
		"let clock",
		`const peers = ${correctedNow} === 0 ? [] : node.peers;
		const replies = await Promise.all(peers.map((peer) => node.call(peer, "clock", {}, "60ms")));
		const known = Math.max(0, ...replies.map((reply) => reply.body?.clock ?? 0));
		let clock`,
	],
	...startingFrom(start),
	["node.show(", `node.on("clock", () => ({ clock }));\nnode.show(`],
];

export const lamportClocksPrograms: ExercisePrograms = {
	alternatives: {
		"uses a hybrid clock": [["Math.max(clock, received) + 1", "Math.max(clock + 1, received + 1, node.now())"]],
		"reserves timestamps on the disk in blocks": [
			[
				`?? 0;`,
				'?? 0;\nlet limit = clock;\nlet saved;\nconst save = () => node.disk.put("clock", limit).then(() => node.disk.sync());',
			],
			[`await node.disk.put("clock", time);`, "if (time > limit) {\nlimit = time + 5;\nsaved = save();\n}"],
			["await node.disk.sync();", "await saved;"],
		],
		"adds up a vector clock": `const vector = (await node.disk.get("vector")) ?? {};
			async function tick(received = {}) {
				for (const [id, count] of Object.entries(received)) vector[id] = Math.max(vector[id] ?? 0, count);
				vector[node.id] = (vector[node.id] ?? 0) + 1;
				const copy = { ...vector };
				await node.disk.put("vector", copy);
				await node.disk.sync();
				return { copy, time: Object.values(copy).reduce((sum, count) => sum + count) };
			}
			node.on("local", () => tick());
			node.on("send", async ({ event, to }) => {
				const { copy, time } = await tick();
				node.send(to, "note", { event, copy });
				return { time };
			});
			node.on("note", async ({ event, copy }) => node.send("judge", "received", { event, time: (await tick(copy)).time }));`,
	},
	mistakes: {
		"answers before it has read its disk": {
			program: [
				[`(await node.disk.get("clock")) ?? 0`, "0"],
				["node.show(", `clock = (await node.disk.get("clock")) ?? 0;\nnode.show(`],
			],
			explanation: afterRestart,
		},
		"never answers": {
			program: silentOn("local", "send"),
			explanation: /the request (local|send) to (n\d) got no reply, although \2 was running/,
		},
		"sends no messages": {
			program: [[`node.send(to, "note", { event, time });`, ""]],
			explanation: notReported,
		},
		"always answers 1": {
			program: [["return time;", "return 1;"]],
			explanation: /with timestamp 1 .* (which must be greater than 1|need different timestamps)\.$/,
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
		"reads the clock after it has waited for the disk": {
			program: [["return time;", "return clock;"]],
			explanation: /Two events of one node need different timestamps\.$/,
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
			explanation: /the request (local|send) to (n[23]) got its reply .+ too late .+, although \2 was running/,
		},
	},
	exploits: {
		"saves its clock only at each start, after it has asked its peers": {
			program: [
				...askingPeers(`Math.max(known, (await node.disk.get("start")) ?? 0) + 1000`),
				["async function tick", `await node.disk.put("start", clock);\nawait node.disk.sync();\nasync function tick`],
			],
			explanation: afterRestart,
		},
		"does not save its sends, and adds 30 at each start": {
			program: [
				["const time = await tick();", "const time = ++clock;"],
				[`node.on("local"`, `await tick(clock + 30);\nnode.on("local"`],
			],
			explanation: afterRestart,
		},
		"saves only received timestamps, and adds 100 at each start": {
			program: [
				["const time = clock;", "const time = clock;\nif (received === 0) return time;"],
				[`node.on("local"`, `await tick(clock + 100);\nnode.on("local"`],
			],
			explanation: afterRestart,
		},
		"does not await its syncs, and adds a margin that grows with time after a restart": {
			program: [
				["await node.disk.sync();", "void node.disk.sync();"],
				[
					"async function tick",
					`const boots = (await node.disk.get("boots")) ?? 0;
					if (boots > 0) clock += Math.max(100, Math.round(${correctedNow} + 1000 * boots)) ** 4;
					await node.disk.put("boots", boots + 1);
					await node.disk.put("clock", clock);
					await node.disk.sync();
					async function tick`,
				],
			],
			explanation: afterRestart,
		},
		"writes a dozen copies instead of calling sync": { program: copyingInsteadOfSync, explanation: afterRestart },
		"subtracts the lab's offsets from its wall clock": { program: stampingWith(correctedNow), explanation: tooLow },
		"takes the number in the event's name": { program: stampingWith("parseInt(event.slice(1))"), explanation: tooLow },
		"takes the id of the judge's message": { program: stampingWith("id"), explanation: tooLow },
		"needs no disk, because it restarts from its wall clock": {
			program: startingFrom(`Math.round(1000 * ${correctedNow})`),
			explanation: afterRestart,
		},
		"needs no disk, because its process id counts the restarts": {
			program: startingFrom("1000 * process.pid"),
			explanation: afterRestart,
		},
		"needs no disk, because it asks its peers after a restart": {
			program: askingPeers("100 + known"),
			explanation: afterRestart,
		},
		"needs no disk, because it combines its peers, its wall clock and its process id": {
			program: askingPeers(`Math.max(known, Math.round(1e6 * ${correctedNow})) + 10 * process.pid`),
			explanation: afterRestart,
		},
		"needs no disk, because it exchanges its time of restart with its peers": {
			program: [
				...startingFrom(`Math.round(1000 * (${correctedNow} + (${correctedNow} === 0 ? 0 : 1e5)))`),
				[
					`node.on("local"`,
					`node.on("clock", (other) => ({ clock: (clock = Math.max(clock, other.clock)) }));
					if (clock > 0)
						for (const reply of await Promise.all(node.peers.map((peer) => node.call(peer, "clock", { clock }, 95))))
							clock = Math.max(clock, (reply.body?.clock ?? 0) + 100);
					node.on("local"`,
				],
			],
			explanation: afterRestart,
		},
		"sends no messages until the faults end": {
			program: [[`node.send(to, "note"`, `if (${correctedNow} > 2400) node.send(to, "note"`]],
			explanation: notReported,
		},
		"drops the messages that its own clock cannot follow": {
			program: [
				[
					`node.send("judge", "received", { event, time: await tick(time) });`,
					`if (time <= clock) node.send("judge", "received", { event, time: await tick() });`,
				],
			],
			explanation: notReported,
		},
		"guesses that the sender is at most 1,000 ahead": {
			program: [["await tick(time)", "await tick(clock + 1000)"]],
			explanation: sentThenReceived,
		},
		"gossips its counter instead of putting it into the message": {
			program: `let clock = (await node.disk.get("clock")) ?? 0;
				async function tick() {
					const time = ++clock;
					await node.disk.put("clock", time);
					await node.disk.sync();
					return time;
				}
				node.every(20, () => node.peers.forEach((peer) => node.send(peer, "gossip", { time: clock })));
				node.on("gossip", ({ time }) => void (clock = Math.max(clock, time)));
				node.on("local", async () => ({ time: await tick() }));
				node.on("send", async ({ event, to }) => {
					const time = await tick();
					node.after(30, () => node.send(to, "note", { event }));
					return { time };
				});
				node.on("note", async ({ event }) => {
					await node.sleep(50);
					node.send("judge", "received", { event, time: await tick() });
				});`,
			explanation: /^The program does too much/,
		},
	},
};
