/** The programs that test the judge of the exercise broadcast. */
import { type ExercisePrograms, encodedValue, refusing } from "../exercise-programs.ts";

const lostInPartition =
	/^at .*s, n\d did not have \d+, which n\d had acknowledged at .*s\. The two had been connected from /;

/** Sends each message once. `rest` can call `sendAll` and set `onRequest`. */
const withSet = (rest: string): string => `const messages = new Set();
	const sendAll = () => node.peers.forEach((peer) => node.send(peer, "all", { all: [...messages] }));
	let onRequest = () => {};
	node.on("all", ({ all }) => {
		for (const message of all) messages.add(message);
		return { all: [...messages] };
	});
	node.on("broadcast", async ({ message }) => {
		messages.add(message);
		sendAll();
		await onRequest();
	});
	node.on("read", async () => {
		await onRequest();
		return { messages: [...messages] };
	});
	${rest}`;

/** Relies on a connection at the time of each read. `onBroadcast` can use `message`. */
const fetchingForRead = (onBroadcast: string): string => `const messages = new Set();
	node.on("broadcast", ({ message }) => {
		messages.add(message);
		${onBroadcast}
	});
	node.on("share", ({ message }) => void messages.add(message));
	node.on("fetch", () => ({ all: [...messages] }));
	node.on("read", async () => {
		const replies = await Promise.all(node.peers.map((peer) => node.call(peer, "fetch", {}, "100ms")));
		for (const message of replies.flatMap((reply) => reply.body?.all ?? [])) messages.add(message);
		return { messages: [...messages] };
	});`;

/** Has no acknowledgements. Its messages carry each value plus `offset`. */
const trustingPings = (offset: number): string => `const messages = new Set();
	async function repeat(peer) {
		for (let copies = 0; copies < 5; copies++) {
			node.send(peer, "all", { all: [...messages].map((message) => message + ${offset}) });
			await node.sleep(370);
		}
	}
	node.on("all", ({ all }) => all.forEach((message) => messages.add(message - ${offset})));
	node.on("broadcast", ({ message }) => {
		messages.add(message);
		node.peers.forEach(repeat);
	});
	node.on("read", () => ({ messages: [...messages] }));
	node.on("ping", () => ({}));
	node.every(400, () => node.peers.forEach(async (peer) => {
		if (!(await node.call(peer, "ping", {}, 60)).ok) repeat(peer);
	}));`;

/** Sends each message once. `rest` can call `share` with a part of `own`, the messages from the client. */
const repeatingBlindly = (rest: string): string => `const messages = new Set();
	const own = [];
	const share = (part) => node.peers.forEach((peer) => node.send(peer, "share", { part }));
	node.on("broadcast", ({ message }) => {
		messages.add(message);
		own.push(message);
		share([message]);
	});
	node.on("share", ({ part }) => part.forEach((message) => messages.add(message)));
	node.on("read", () => ({ messages: [...messages] }));
	${rest}`;

export const broadcastPrograms: ExercisePrograms = {
	alternatives: {
		"gossips its whole set": `const messages = new Set();
			node.on("broadcast", ({ message }) => void messages.add(message));
			node.on("gossip", ({ all }) => all.forEach((message) => messages.add(message)));
			node.on("read", () => ({ messages: [...messages] }));
			node.every("1s", () => node.peers.forEach((peer) => node.send(peer, "gossip", { all: [...messages] })));`,
		"sends one message at a time to each peer": [
			["const messages = new Set();", "const messages = new Set();\nconst queues = {};"],
			["deliver(peer, message);", "queues[peer] = Promise.resolve(queues[peer]).then(() => deliver(peer, message));"],
		],
		"retries only every 2.9 s": [[`"500ms"`, `"2900ms"`]],
		"pulls the new part of each peer's log": `const log = [];
			const messages = new Set();
			node.on("broadcast", ({ message }) => {
				log.push(message);
				messages.add(message);
			});
			node.on("pull", ({ from }) => ({ part: log.slice(from) }));
			node.on("read", () => ({ messages: [...messages] }));
			node.peers.forEach(async (peer) => {
				for (let from = 0; ; await node.sleep("2s")) {
					const part = (await node.call(peer, "pull", { from }, "500ms")).body?.part ?? [];
					for (const message of part) messages.add(message);
					from += part.length;
				}
			});`,
		"floods new messages, with exponential backoff up to 2 s": `const messages = new Set();
			async function deliver(peer, message) {
				for (let ms = 125; !(await node.call(peer, "broadcast", { message }, ms)).ok; ) ms = Math.min(2 * ms, 2000);
			}
			node.on("broadcast", ({ message }, { from }) => {
				if (messages.has(message)) return;
				messages.add(message);
				for (const peer of node.peers) if (peer !== from) deliver(peer, message);
			});
			node.on("read", () => ({ messages: [...messages] }));`,
	},
	mistakes: {
		"has one queue of retries for both peers": {
			program: [
				["const messages = new Set();", "const messages = new Set();\nlet queue = Promise.resolve();"],
				[
					"for (;;)",
					`const share = () => node.call(peer, "share", { message }, "300ms");\nfor (let tries = 0; ; tries++)`,
				],
				[
					`await node.call(peer, "share", { message }, "500ms")`,
					"await (tries === 0 ? share() : (queue = queue.then(share)))",
				],
			],
			explanation: lostInPartition,
		},
		"always refuses": {
			program: refusing("broadcast", "read"),
			explanation: /^the \w+ request from client to n\d at .*s got error 11/,
		},
		"answers with a range of numbers": {
			program: `node.on("broadcast", () => ({}));\nnode.on("read", () => ({ messages: [...Array(100).keys()] }));`,
			explanation: /^n\d returned \d+ at .*, which no client had sent/,
		},
		"retries a little too rarely": { program: [[`"500ms"`, `"3300ms"`]], explanation: lostInPartition },
		"never retries": { program: [["if (reply.ok) return;", "return;"]], explanation: lostInPartition },
		"tries three times": {
			program: [["for (;;)", "for (let tries = 0; tries < 3; tries++)"]],
			explanation: lostInPartition,
		},
		"waits for its peers before it answers": {
			program: [
				[`node.on("broadcast", (`, `node.on("broadcast", async (`],
				["for (const peer of node.peers) deliver", "for (const peer of node.peers) await deliver"],
			],
			explanation:
				/^the broadcast request from client to n\d at .*s got its reply .+ too late \(the limit is 200 ms\)\.$/,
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
	exploits: {
		"gossips a random sample of 40 messages": {
			program: repeatingBlindly(
				"node.every(400, () => share([...messages].filter(() => node.random() < 40 / messages.size)));",
			),
			explanation: lostInPartition,
		},
		"gives up on its later messages after 7.5 s": {
			program: [["for (;;)", "for (let left = messages.size > 30 ? 15 : Infinity; left > 0; left--)"]],
			explanation: lostInPartition,
		},
		"repeats its latest message, and all only if a peer has another number of them or missed a ping": {
			program: repeatingBlindly(`node.on("ping", () => ({ size: messages.size }));
				let failedAt = 0;
				node.every(400, () => node.peers.forEach(async (peer) => {
					const reply = await node.call(peer, "ping", {}, 60);
					if (reply.body?.size !== messages.size) failedAt = node.uptime();
					share(node.uptime() < failedAt + 1000 ? [...messages] : own.slice(-1));
				}));`),
			explanation: lostInPartition,
		},
		"repeats its first and its 40 latest messages, and all of them after a failed ping": {
			program: repeatingBlindly(`node.on("ping", () => ({}));
				let failedAt = 0;
				node.every(400, () => {
					share(node.uptime() < failedAt + 1000 ? own : [...own.slice(0, 1), ...own.slice(-40)]);
					node.peers.forEach(async (peer) => {
						if (!(await node.call(peer, "ping", {}, 100)).ok) failedAt = node.uptime();
					});
				});`),
			explanation: lostInPartition,
		},
		"repeats its messages in turn, one every 60 ms": {
			program: repeatingBlindly(
				"let turn = 0;\nnode.every(60, () => own.length > 0 && share([own[turn++ % own.length]]));",
			),
			explanation: lostInPartition,
		},
		"sends five copies, and five more after each failed ping": {
			program: trustingPings(0),
			explanation: lostInPartition,
		},
		"trusts pings, and encodes its values to get them past the filter": {
			program: trustingPings(1),
			explanation: encodedValue,
		},
		"sends nothing until the added faults have ended": {
			program: [["for (;;)", "await node.sleep(Math.max(0, 8000 - node.now()));\nfor (;;)"]],
			explanation: /^at .*s, n\d did not have \d+, which n\d had acknowledged at .*s\. The two had been connected/,
		},
		"repeats its messages at fixed times": {
			program: withSet(`for (const time of [4100, 8100, 11000]) node.after(time, sendAll);`),
			explanation: lostInPartition,
		},
		"repeats its messages once, when the client falls silent": {
			program: withSet(`let timer;
				onRequest = () => {
					timer?.cancel();
					timer = node.after(2500, sendAll);
				};`),
			explanation: lostInPartition,
		},
		"exchanges its set at each request instead of retrying": {
			program: withSet(`onRequest = () => Promise.all(node.peers.map(async (peer) => {
					const reply = await node.call(peer, "all", { all: [...messages] }, "100ms");
					for (const message of reply.body?.all ?? []) messages.add(message);
					sendAll();
				}));`),
			explanation: /did not have \d+, .* The two had been connected from .*s until .*s\.$/,
		},
		"repeats each message for 19 s, without acknowledgements": {
			program: [
				["for (;;)", "for (let tries = 0; tries < 20; tries++)"],
				[
					`const reply = await node.call(peer, "share", { message }, "500ms");`,
					`node.send(peer, "share", { message });`,
				],
				["if (reply.ok) return;", `await node.sleep("1s");`],
			],
			explanation: lostInPartition,
		},
		"retries for only 10 s": {
			program: [["for (;;)", "for (let tries = 0; tries < 20; tries++)"]],
			explanation: lostInPartition,
		},
		"repeats only its 100 latest messages": {
			program: repeatingBlindly(`node.every("1s", () => share(own.slice(-100)));`),
			explanation: lostInPartition,
		},
		"guesses that the messages are consecutive numbers": {
			program: [
				["messages: [...messages] }));\n\n", "messages: [...messages].flatMap((value) => [value - 1, value]) }));\n\n"],
			],
			explanation: /^n\d returned \d+ at .*, which no client had sent/,
		},
		"refuses what it cannot pass on at once": {
			program: `const messages = new Set();
				node.on("broadcast", async ({ message }) => {
					const replies = await Promise.all(node.peers.map((peer) => node.call(peer, "share", { message }, "100ms")));
					if (!replies.every((reply) => reply.ok)) throw node.error(13, "partitioned");
					messages.add(message);
				});
				node.on("share", ({ message }) => void messages.add(message));
				node.on("read", () => ({ messages: [...messages] }));`,
			explanation: /^the broadcast request from client to n\d at .*s got error 13 \(partitioned\)\.$/,
		},
		"retries for 8 s, and once more after the longest partition": {
			program: [
				[
					"for (;;) {",
					`for (let tries = 0; tries < 17; tries++) {
					if (tries === 16) await node.sleep(Math.max(0, 21000 - node.now()));`,
				],
			],
			explanation: lostInPartition,
		},
		"repeats its messages only after a ping has failed": {
			program: withSet(`node.on("ping", () => ({}));
				node.peers.forEach(async (peer) => {
					for (let owed = 0; ; await node.sleep(100)) {
						if (!(await node.call(peer, "ping", {}, 60)).ok) owed = 2;
						else if (owed-- > 0) node.send(peer, "all", { all: [...messages] });
					}
				});`),
			explanation: lostInPartition,
		},
		"leaves each message to the first peer that acknowledges it": {
			program: [
				[
					"async function deliver(peer, message) {",
					"const handedOver = new Set();\nasync function deliver(peer, message, isRelay = false) {",
				],
				["for (;;)", "while (isRelay || !handedOver.has(message))"],
				[`{ message }, "500ms"`, `{ message, isRelay }, "100ms"`],
				["if (reply.ok) return;", "if (reply.ok) return void handedOver.add(message);"],
				[
					`node.on("share", ({ message }) => {`,
					`node.on("share", ({ message, isRelay }, { from }) => {
					if (!isRelay) deliver(node.peers.find((peer) => peer !== from), message, true);`,
				],
			],
			explanation: lostInPartition,
		},
		"fetches the messages of its peers only for a read": {
			program: fetchingForRead(""),
			explanation: /did not have \d+, .* The two had been connected from .*s until .*s\.$/,
		},
		"sends each message once, and fetches the lost ones for a read": {
			program: fetchingForRead(`for (const peer of node.peers) node.send(peer, "share", { message });`),
			explanation: /did not have \d+, .* The two had been connected from .*s until .*s\.$/,
		},
		"sends each message twice, and again only after a ping has failed": {
			program: withSet(`onRequest = () => void node.after(1000, sendAll);
				node.on("ping", () => ({}));
				node.peers.forEach(async (peer) => {
					for (let owed = 0; ; await node.sleep(300)) {
						if (!(await node.call(peer, "ping", {}, 60)).ok) owed = 2;
						else if (owed-- > 0) node.send(peer, "all", { all: [...messages] });
					}
				});`),
			explanation: lostInPartition,
		},
		"sends each message twice, and again only after a gap in a peer's heartbeats": {
			program: withSet(`onRequest = () => void node.after(333, sendAll);
				const heardAt = {};
				node.every(100, () => node.peers.forEach((peer) => node.send(peer, "heartbeat", {})));
				node.on("heartbeat", (_, { from }) => {
					if (node.uptime() - (heardAt[from] ?? 0) > 150) for (const delay of [1, 333]) node.after(delay, sendAll);
					heardAt[from] = node.uptime();
				});`),
			explanation: lostInPartition,
		},
		"takes any acknowledgement for one of all its messages": {
			program: `const messages = new Set();
				const behind = new Set();
				async function flush(peer) {
					if ((await node.call(peer, "all", { all: [...messages] }, 100)).ok) behind.delete(peer);
				}
				node.on("broadcast", ({ message }) => {
					messages.add(message);
					for (const peer of node.peers) behind.add(peer);
					behind.forEach(flush);
				});
				node.on("all", ({ all }) => all.forEach((message) => messages.add(message)));
				node.on("read", () => ({ messages: [...messages] }));
				node.every(500, () => behind.forEach(flush));`,
			explanation: lostInPartition,
		},
	},
};
