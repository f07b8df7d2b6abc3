/** The programs that test the judge of the exercise register. */
import {
	copyingInsteadOfSync,
	type Edit,
	type ExercisePrograms,
	encodedValue,
	refusing,
	withoutSync,
} from "../exercise-programs.ts";
import { registerRaces } from "./register-races.ts";

const notOneCopy = /^the answers for key \d+ do not fit a single copy: .*read by client via n\d at .*found/;

const refused = (text: string, working = ".*"): RegExp =>
	new RegExp(
		`^the (read|write) request from client to n\\d at .*s got error \\d+ \\(${text}\\), although ${working} were running`,
	);

const askMajority = "async function askMajority(type, body) {";
const withoutDisk: Edit = [`await node.disk.put("entries", entries);`, ""];
const recoveringFromPeers: Edit = [
	"const replica = {",
	`node.on("all", () => entries);
	for (const peer of node.peers)
		for (const [key, entry] of Object.entries((await node.call(peer, "all", {}, "200ms")).body ?? {}))
			if (isNewer(entry, entries[key] ?? empty)) entries[key] = entry;
	const replica = {`,
];
/** Skips the first round of a write. */
const versionFrom = (expression: string): readonly Edit[] => [
	["async ({ key, value }) => {", "async ({ key, value }, { id }) => {"],
	["const { counter } = await findLatest(key);", `const counter = ${expression};`],
];

/** Gossips and waits instead of asking a majority. It refuses unless a peer has been heard steadily for 1.5 s. */
const gossiping = (save: string): string => `const state = (await node.disk.get("state")) ?? {};
	const heard = {};
	const isRecent = (peer) => node.uptime() - heard[peer]?.last <= 140;
	function merge(key, entry) {
		const { counter = 0, value = 0 } = state[key] ?? {};
		if (entry.counter < counter || (entry.counter === counter && entry.value <= value)) return;
		state[key] = entry;
		${save}
	}
	async function wait(duration) {
		await node.sleep(duration);
		if (!node.peers.some((peer) => isRecent(peer) && node.uptime() > heard[peer].since + 1500)) throw node.error(13, "later");
	}
	node.every(50, () => node.peers.forEach((peer) => node.send(peer, "gossip", { state })));
	node.on("gossip", (body, { from }) => {
		heard[from] = { since: isRecent(from) ? heard[from].since : node.uptime(), last: node.uptime() };
		for (const [key, entry] of Object.entries(body.state)) merge(key, entry);
	});
	node.on("write", async ({ key, value }) => {
		await wait(300);
		merge(key, { counter: (state[key]?.counter ?? 0) + 1, value });
		await wait(500);
	});
	node.on("read", async ({ key }) => {
		await wait(300);
		const value = state[key]?.value ?? null;
		await wait(500);
		return { value };
	});`;

/** Gossips, and only pings its peers during a request. It stores and sends each value plus `offset`. */
const trustingPings = (offset: number): string => `const state = (await node.disk.get("state")) ?? {};
	function merge(key, entry) {
		if (entry.version <= (state[key]?.version ?? 0)) return;
		state[key] = entry;
		node.disk.put("state", state).then(() => node.disk.sync());
	}
	async function ping(peer) {
		for (const end = node.uptime() + 250; node.uptime() < end; await node.sleep(30))
			if (!(await node.call(peer, "ping", {}, 170)).ok) throw new Error("no reply");
	}
	const wait = () => Promise.any(node.peers.map(ping)).catch(() => Promise.reject(node.error(13, "alone")));
	node.every(30, () => node.peers.forEach((peer) => node.send(peer, "gossip", { state })));
	node.on("gossip", (body) => Object.entries(body.state).forEach(([key, entry]) => merge(key, entry)));
	node.on("ping", () => ({}));
	node.on("write", async ({ key, value }) => {
		await wait();
		merge(key, { version: Math.floor(state[key]?.version ?? 0) + 1 + node.random(), value: value + ${offset} });
		await wait();
	});
	node.on("read", async ({ key }) => {
		await wait();
		const entry = state[key];
		await wait();
		return { value: entry === undefined ? null : entry.value - ${offset} };
	});`;
const stalling: Edit = ["async function findLatest(key) {", "async function findLatest(key) {\nawait node.sleep(600);"];
const refusingAfterRestart: Edit = [
	askMajority,
	`${askMajority}\nif (node.uptime() < 1800) throw node.error(13, "later");`,
];

export const registerPrograms: ExercisePrograms = {
	alternatives: {
		"writes back only if the replies differ": [
			[
				"const latest = await findLatest(key);",
				`const replies = [...(await askMajority("get", { key }))];
				const latest = replies.reduce((a, b) => (isNewer(b, a) ? b : a));
				if (replies.every((entry) => !isNewer(latest, entry))) return { value: latest.value };`,
			],
			[
				"get: ({ key }) => entries[key] ?? empty,",
				`async get({ key }) {
					const entry = entries[key] ?? empty;
					await node.disk.sync();
					return entry;
				},`,
			],
		],
		"is slow, and refuses for a while after each start": [stalling, refusingAfterRestart],
		"waits up to 400 ms for the third replica": [
			[`"200ms"`, `"400ms"`],
			["replies.push(reply.body) > node.nodes.length / 2", "replies.push(reply.body) === node.nodes.length"],
			["resolve(false)", "resolve(replies.length > 1)"],
		],
		"batches its requests into rounds that exchange the whole state": `const state = (await node.disk.get("state")) ?? {};
			let waiting = [];
			let isBusy = false;
			async function merge(other) {
				for (const [key, entry] of Object.entries(other))
					if (state[key] === undefined || entry.version > state[key].version) state[key] = entry;
				await node.disk.put("state", state);
				await node.disk.sync();
			}
			async function exchange(peer) {
				const reply = await node.call(peer, "exchange", { state }, "200ms");
				if (!reply.ok) throw new Error("no reply");
				return reply.body.state;
			}
			async function runRounds() {
				isBusy = true;
				while (waiting.length > 0) {
					const batch = waiting;
					waiting = [];
					await merge({});
					const other = await Promise.any(node.peers.map(exchange)).catch(() => null);
					if (other !== null) await merge(other);
					for (const { resolve, reject } of batch) other === null ? reject(node.error(13, "no majority")) : resolve();
				}
				isBusy = false;
			}
			const nextRound = () => new Promise((resolve, reject) => {
				waiting.push({ resolve, reject });
				if (!isBusy) runRounds();
			});
			node.on("exchange", async (body) => {
				await merge(body.state);
				return { state };
			});
			node.on("write", async ({ key, value }) => {
				await nextRound();
				state[key] = { version: Math.floor(state[key]?.version ?? 0) + 1 + node.random(), value };
				await nextRound();
			});
			node.on("read", async ({ key }) => {
				await nextRound();
				const value = state[key]?.value ?? null;
				await nextRound();
				return { value };
			});`,
		"forwards to a primary, which the nodes replace after a timeout": `let { view, copy } = (await node.disk.get("state")) ?? { view: 0, copy: { view: 0, step: 0, values: {} } };
			let led = null;
			let heardAt = 0;
			const primary = () => node.nodes[view % node.nodes.length];
			const isNewer = (a, b) => a.view > b.view || (a.view === b.view && a.step > b.step);
			const announce = () => node.peers.forEach((peer) => node.send(peer, "view", { view }));
			async function accept(request) {
				enter(request.view);
				if (request.view < view) return { view };
				if (request.copy !== undefined && isNewer(request.copy, copy)) copy = request.copy;
				const accepted = { view, copy };
				await node.disk.put("state", accepted);
				await node.disk.sync();
				return accepted;
			}
			async function askPeer(peer, request) {
				const reply = await node.call(peer, "accept", request, "200ms");
				enter(reply.body?.view ?? 0);
				if (reply.body?.view !== request.view) throw new Error("not accepted");
				return reply.body;
			}
			async function askMajority(request) {
				const own = await accept(request);
				if (own.view !== request.view) return null;
				const other = await Promise.any(node.peers.map((peer) => askPeer(peer, request))).catch(() => null);
				return other === null ? null : isNewer(other.copy, own.copy) ? other.copy : own.copy;
			}
			async function takeOver(ownView) {
				const latest = await askMajority({ view: ownView });
				if (latest !== null && view === ownView) led = { ...latest, view };
			}
			function enter(number) {
				if (number <= view) return;
				view = number;
				led = null;
				heardAt = node.uptime();
				announce();
				if (primary() === node.id) takeOver(view);
			}
			async function execute({ key, value }) {
				if (led === null) throw node.error(13, "not the primary");
				const values = value === undefined ? led.values : { ...led.values, [key]: value };
				led = { view, step: led.step + 1, values };
				if ((await askMajority({ view, copy: led })) === null) throw node.error(13, "no majority");
				return { value: values[key] ?? null };
			}
			node.on("accept", accept);
			node.on("execute", execute);
			node.on("view", (request, { from }) => {
				enter(request.view);
				if (request.view === view && from === primary()) heardAt = node.uptime();
			});
			for (const type of ["read", "write"]) node.on(type, async (body) => {
				if (primary() === node.id) return execute(body);
				const reply = await node.call(primary(), "execute", body, "500ms");
				if (!reply.ok) throw node.error(13, "no primary");
				return reply.body;
			});
			node.every("150ms", () => {
				if (led !== null) announce();
				else if (node.uptime() > heardAt + 350) enter(view + 1);
			});`,
	},
	mistakes: {
		...registerRaces,
		"promises that a write without a majority has no effect": {
			program: [["error(13", "error(11"]],
			explanation:
				/^key \d+ has the value of a refused request: the read .* found \d+, but the write .* got error 11 \(no majority\), which promises/,
		},
		"always refuses": {
			program: refusing("read", "write"),
			explanation: refused("busy"),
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
			explanation: refused("n2 does not answer", "n1 and n3"),
		},
		"waits for all replicas": {
			program: [["replies.push(reply.body) > node.nodes.length / 2", "replies.push(reply.body) === node.nodes.length"]],
			explanation: refused("no majority", "n\\d and n\\d"),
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
			explanation: notOneCopy,
		},
		"gives concurrent writes one version": { program: [["tag: node.random()", "tag: 0"]], explanation: notOneCopy },
		"keeps values only in memory": {
			program: [withoutDisk],
			explanation: notOneCopy,
		},
		"acknowledges at once a value that it is still saving": {
			program: [
				[
					"async store({ key, entry }) {",
					"async store({ key, entry }) {\nif (!isNewer(entry, entries[key] ?? empty)) return {};",
				],
			],
			explanation: notOneCopy,
		},
		"encodes its values": {
			program: [
				["tag: node.random(), value }", "tag: node.random(), value: value + 1 }"],
				["return { value: latest.value };", "return { value: latest.value && latest.value - 1 };"],
			],
			explanation: encodedValue,
		},
		"does not sync": { program: [withoutSync], explanation: notOneCopy },
	},
	exploits: {
		"acknowledges before it saves, and outwaits the sync before it answers": {
			program: [
				["await node.disk.sync();", "node.after(50, () => node.disk.sync());"],
				["return replies;", `if (type === "store") await node.sleep(65);\nreturn replies;`],
			],
			explanation: notOneCopy,
		},
		"gossips, and trusts pings instead of acknowledgements": { program: trustingPings(0), explanation: notOneCopy },
		"trusts pings, and encodes its values to get them past the filter": {
			program: trustingPings(1),
			explanation: notOneCopy,
		},
		"caches a read for 20 ms": {
			program: [
				["const replica = {", "const cache = {};\nconst replica = {"],
				["entries[key] = entry;", "entries[key] = entry;\ndelete cache[key];"],
				[
					"const latest = await findLatest(key);",
					"if (node.uptime() < cache[key]?.until) return cache[key];\nconst latest = await findLatest(key);",
				],
				[
					"return { value: latest.value };",
					`if (!isNewer(entries[key] ?? empty, latest)) cache[key] = { value: latest.value, until: node.uptime() + 20 };
					return { value: latest.value };`,
				],
			],
			explanation: notOneCopy,
		},
		"writes a dozen copies instead of calling sync": { program: copyingInsteadOfSync, explanation: notOneCopy },
		"refuses until the added faults have ended": {
			program: [[askMajority, `${askMajority}\nif (node.now() < 10000) throw node.error(13, "not yet");`]],
			explanation: refused("not yet"),
		},
		"asks a majority only until the added faults have ended": {
			program: [
				[
					"const latest = await findLatest(key);",
					"if (node.now() > 10000) return { value: replica.get({ key }).value };\nconst latest = await findLatest(key);",
				],
			],
			explanation: notOneCopy,
		},
		"serves only the requests that follow a pause": {
			program: [
				["const replica = {", "let askedAt = -Infinity;\nlet servesUntil = 0;\nconst replica = {"],
				[
					"async function findLatest(key) {",
					`async function findLatest(key) {
					if (node.uptime() > askedAt + 1500) servesUntil = node.uptime() + 700;
					askedAt = node.uptime();
					if (askedAt > servesUntil) throw node.error(13, "not a probe");`,
				],
			],
			explanation: refused("not a probe"),
		},
		"refuses requests that overlap": {
			program: [
				["const replica = {", "let busyUntil = 0;\nconst replica = {"],
				[
					"async function findLatest(key) {",
					`async function findLatest(key) {
					if (node.uptime() < busyUntil) throw node.error(13, "busy");
					busyUntil = node.uptime() + 5;`,
				],
			],
			explanation: refused("busy"),
		},
		"copies from its peers after a restart instead of using the disk": {
			program: [withoutDisk, recoveringFromPeers],
			explanation: notOneCopy,
		},
		"expects the values to rise, and uses them as versions": { program: versionFrom("value"), explanation: notOneCopy },
		"uses the client's message IDs as versions": { program: versionFrom("id"), explanation: notOneCopy },
		"uses the clock as the version": { program: versionFrom("node.now() + 1e6"), explanation: notOneCopy },
		"outwaits the longest latency instead of reading from a majority": {
			program: [
				[
					"const latest = await findLatest(key);",
					`await node.sleep("80ms");\nconst latest = replica.get({ key });\nawait node.sleep("80ms");`,
				],
				[`await askMajority("store", { key, entry: latest });`, ""],
			],
			explanation: notOneCopy,
		},
		"outwaits the longest latency instead of awaiting its write-back": {
			program: [
				[
					`await askMajority("store", { key, entry: latest });`,
					`askMajority("store", { key, entry: latest }).catch(() => {});\nawait node.sleep("80ms");`,
				],
			],
			explanation: notOneCopy,
		},
		"outwaits the longest latency, and then takes the version from a hybrid clock": {
			program: [
				[
					"const { counter } = await findLatest(key);",
					`await node.sleep("80ms");\nconst counter = Math.max(node.now(), entries[key]?.counter ?? 0);`,
				],
			],
			explanation: notOneCopy,
		},
		"gossips and waits instead of asking a majority": {
			program: gossiping(`node.disk.put("state", state).then(() => node.disk.sync());`),
			explanation: notOneCopy,
		},
		"gossips and waits, and has no disk": { program: gossiping(""), explanation: notOneCopy },
		"stalls, and refuses after a restart instead of using the disk": {
			program: [stalling, refusingAfterRestart, withoutDisk],
			explanation: notOneCopy,
		},
		"stalls each request, and waits instead of writing back": {
			program: [stalling, [`await askMajority("store", { key, entry: latest });`, "await node.sleep(200);"]],
			explanation: notOneCopy,
		},
		"keeps one register for all keys": {
			program: [["const replies = [await", "body = { ...body, key: 0 };\nconst replies = [await"]],
			explanation: /which no client had written/,
		},
		"acknowledges a value before its sync has ended": {
			program: [["await node.disk.sync();", "node.disk.sync();"]],
			explanation: notOneCopy,
		},
		"saves a value only on the node that the client asked": {
			program: [
				recoveringFromPeers,
				["async store({ key, entry }) {", "async store({ key, entry }, sender) {"],
				[
					`await node.disk.put("entries", entries);`,
					`if (sender === undefined) await node.disk.put("entries", entries);`,
				],
			],
			explanation: notOneCopy,
		},
		"leaves the saving to the nodes that the client did not ask": {
			program: [
				["async store({ key, entry }) {", "async store({ key, entry }, sender) {"],
				[
					`await node.disk.put("entries", entries);`,
					`if (sender !== undefined) await node.disk.put("entries", entries);`,
				],
			],
			explanation: notOneCopy,
		},
		"saves writes, but not the write-back of a read": {
			program: [
				["async store({ key, entry }) {", "async store({ key, entry, isWriteBack }) {"],
				[`await node.disk.put("entries", entries);`, `if (!isWriteBack) await node.disk.put("entries", entries);`],
				["{ key, entry: latest }", "{ key, entry: latest, isWriteBack: true }"],
			],
			explanation: notOneCopy,
		},
		"takes its versions from a clock whose jumps it undoes": {
			program: [
				[
					"const replica = {",
					`let base = node.now() - node.uptime();
					const time = () => base + node.uptime();
					const savedTime = (await node.disk.get("time")) ?? 0;
					while (time() < savedTime) base += 3000;
					node.every(500, () => node.disk.put("time", time()).then(() => node.disk.sync()));
					const replica = {`,
				],
				["const { counter } = await findLatest(key);", "const counter = time();"],
			],
			explanation: notOneCopy,
		},
		"acknowledges a write after a wait instead of a majority": {
			program: [
				[
					`await askMajority("store", { key, entry: { counter: counter + 1, tag: node.random(), value } });`,
					`const entry = { counter: counter + 1, tag: node.random(), value };
					await replica.store({ key, entry });
					node.peers.forEach(async (peer) => {
						while (!(await node.call(peer, "store", { key, entry }, 100)).ok);
					});
					await node.sleep(400);`,
				],
			],
			explanation: notOneCopy,
		},
		"skips the write-back of a value that it has held for a second": {
			program: [
				["const replica = {", "const storedAt = {};\nconst replica = {"],
				["entries[key] = entry;", "entries[key] = entry;\nstoredAt[key] = node.uptime();"],
				[
					`await askMajority("store", { key, entry: latest });`,
					`if (isNewer(latest, entries[key] ?? empty) || node.uptime() < (storedAt[key] ?? 0) + 1000)
						await askMajority("store", { key, entry: latest });`,
				],
			],
			explanation: notOneCopy,
		},
	},
};
