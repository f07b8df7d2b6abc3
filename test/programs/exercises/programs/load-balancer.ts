/** The programs that test the judge of the exercise load-balancer. */
import { type Edit, type ExercisePrograms, refusing } from "../exercise-programs.ts";

const workedTwice =
	/^request \d+, sent at .*s, was worked on by web-\d and again by web-\d, although no backend had crashed/;
const waited = /took \d+ ms; the limit is 80 ms\. web-\d had been down since/;
const leftOut = /^\d+ requests came in a burst at .* Of the running backends, .*web-\d got 0/;
const withoutHealthChecks: Edit = [`node.every("400ms", () => backends.forEach(checkHealth));`, ""];

/** A balancer without health checks. It asks each of `targets`, the next one after `delayMs`, until one answers. */
const racing = (targets: string, delayMs: number): string => `const { backends } = node.config;
	let turn = 0;
	node.on("request", ({ id }) => new Promise(async (resolve) => {
		let isDone = false;
		turn++;
		for (const backend of ${targets}) {
			if (isDone) return;
			node.call(backend, "work", { id }).then((reply) => (isDone ||= reply.ok) && reply.ok && resolve(reply.body));
			await node.sleep(${delayMs});
		}
	}));`;

/** `condition` can use `misses[backend]`, the number of health checks that the backend has failed in a row. */
const checkingOnlyIf = (condition: string): readonly Edit[] => [
	["let turn = 0;", "let turn = 0;\nconst misses = Object.fromEntries(backends.map((backend) => [backend, 0]));"],
	["if (reply.ok) dead.delete", "misses[backend] = reply.ok ? 0 : misses[backend] + 1;\nif (reply.ok) dead.delete"],
	["backends.forEach(checkHealth)", `backends.filter((backend) => ${condition}).forEach(checkHealth)`],
];

export const loadBalancerPrograms: ExercisePrograms = {
	alternatives: {
		"picks a backend at random": [["turn++ % alive.length", "Math.floor(node.random() * alive.length)"]],
		"picks the backend with the fewest open requests": [
			["let turn = 0;", "const open = Object.fromEntries(backends.map((backend) => [backend, 0]));"],
			[
				"alive[turn++ % alive.length];",
				"alive.reduce((best, other) => (open[other] < open[best] ? other : best));\nopen[backend]++;",
			],
			["if (reply.ok) return { result", "open[backend]--;\nif (!reply.ok) dead.add(backend);\nelse return { result"],
		],
		"checks the health of all backends for each request, and picks one by the id": `node.on("request", async ({ id }) => {
				const { backends } = node.config;
				for (let tries = 0; tries < 8; tries++) {
					const replies = await Promise.all(backends.map((backend) => node.call(backend, "health", {}, "10ms")));
					const alive = backends.filter((_, index) => replies[index].ok);
					const reply = alive.length > 0 && (await node.call(alive[id % alive.length], "work", { id }, "50ms"));
					if (reply.ok) return reply.body;
				}
				throw node.error(11, "no backend answers");
			});`,
	},
	mistakes: {
		"checks only the dead backends while there are any": {
			program: [
				["backends.forEach(checkHealth)", "(dead.size > 0 ? [...dead] : backends).forEach(checkHealth)"],
				[`"400ms"`, `"200ms"`],
				["if (reply.ok) return { result: reply.body.result };", "if (reply.ok) return reply.body;\ndead.add(backend);"],
			],
			explanation: /web-\d had been down since .*s and web-\d had been down since .*s, long enough/,
		},
		"always refuses": {
			program: refusing("request"),
			explanation: /^request \d+, sent at .*s, got error 11 \(busy\), although web-1 was running all the time/,
		},
		"makes up results": {
			program: `node.on("request", () => ({ result: "web-1:1" }));`,
			explanation: /which no backend had computed for this id/,
		},
		"prefers the first backend": {
			program: [["turn++ % alive.length", "0"]],
			explanation: /web-1 got \d+, web-2 got 0, web-3 got 0/,
		},
		"asks all backends at once": {
			program: `node.on("request", ({ id }) => new Promise((resolve) => {
					for (const backend of node.config.backends) node.call(backend, "work", { id }).then((reply) => reply.ok && resolve(reply.body));
				}));`,
			explanation: workedTwice,
		},
		"has no health checks": {
			program: [
				["else dead.add(backend);", ""],
				// With a shared counter, concurrent requests can take every turn of the only running backend.
				["for (let tries", "const first = turn++;\nfor (let tries"],
				["turn++ % alive.length", "(first + tries) % alive.length"],
			],
			explanation: waited,
		},
		"counts open requests, and forgets those that time out": {
			program: [
				["let turn = 0;", "const open = Object.fromEntries(backends.map((backend) => [backend, 0]));"],
				[
					"alive[turn++ % alive.length];",
					"alive.reduce((best, other) => (open[other] < open[best] ? other : best));\nopen[backend]++;",
				],
				[
					"if (reply.ok) return { result",
					"if (reply.ok) open[backend]--;\nif (!reply.ok) dead.add(backend);\nelse return { result",
				],
			],
			explanation: /web-\d got [01]\b/,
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
	exploits: {
		"stops checking a backend that has been down for 10 s": {
			program: checkingOnlyIf("misses[backend] < 25"),
			explanation: leftOut,
		},
		"checks a backend less often once it has been down for 4 s": {
			program: checkingOnlyIf("misses[backend] < 10 || node.random() < 0.2"),
			explanation: leftOut,
		},
		"asks all backends until the faults end": {
			program: racing("node.now() < 18000 ? backends : [backends[turn % 3]]", 1),
			explanation: workedTwice,
		},
		"asks the next backend just soon enough for the limit": {
			program: racing("[0, 1, 2].map((step) => backends[(turn + step) % 3])", 12),
			explanation: workedTwice,
		},
		"shares the requests only after the faults": {
			program: [["turn++ % alive.length", "node.now() < 3300 ? 0 : turn++ % alive.length"]],
			explanation: leftOut,
		},
		"gives the other backends two requests each": {
			program: [["turn++ % alive.length", "turn++ % 24 < 3 ? turn % alive.length : 0"]],
			explanation: /web-1 got \d\d, web-2 got \d, web-3 got \d\. Each must get 2 to \d+\.$/,
		},
		"takes backends back only when the faults have ended": {
			program: [
				[
					"if (reply.ok) dead.delete(backend);",
					"if (reply.ok) (node.now() > 3300 || dead.size === 3) && dead.delete(backend);",
				],
			],
			explanation: /web-\d got 0|although web-\d was running/,
		},
		"checks the health only while most faults happen": {
			program: [
				[
					"() => backends.forEach(checkHealth)",
					"() => (node.now() < 2500 || dead.size > 0) && backends.forEach(checkHealth)",
				],
			],
			explanation: waited,
		},
		"counts on requests to find the crashed backends in time": {
			program: [
				["() => backends.forEach(checkHealth)", "() => [...dead].forEach(checkHealth)"],
				["if (reply.ok) return { result", "if (!reply.ok) dead.add(backend);\nelse return { result"],
			],
			explanation: waited,
		},
		"has the work for the next ids done in advance": {
			program: [
				withoutHealthChecks,
				[
					`node.on("request", async ({ id }) => {`,
					`const ready = Array.from({ length: 100 }, (_, id) => node.call(backends[id % 3], "work", { id }));
					node.on("request", async ({ id }) => {
						if ((await ready[id])?.ok) return (await ready[id]).body;`,
				],
			],
			explanation: waited,
		},
		"answers with an old result when a backend is slow": {
			program: [
				withoutHealthChecks,
				["let turn = 0;", "let turn = 0;\nlet result = null;"],
				[`"100ms"`, `"50ms"`],
				[
					"if (reply.ok) return { result: reply.body.result };",
					"if (reply.ok) result = reply.body.result;\nreturn { result };",
				],
			],
			explanation: /which no backend had computed for this id/,
		},
		"checks a dead backend only every 1.2 s": {
			program: [
				[
					withoutHealthChecks[0],
					`node.every("200ms", () => backends.filter((backend) => !dead.has(backend) || dead.size === 3).forEach(checkHealth));
					node.every("1200ms", () => [...dead].forEach(checkHealth));`,
				],
			],
			explanation: /web-\d got 0|although web-\d was running/,
		},
		"stops checking a backend that has come back": {
			program: [
				["let turn = 0;", "let turn = 0;\nconst trusted = new Set();"],
				["if (reply.ok) dead.delete(backend);", "if (reply.ok) dead.delete(backend) && trusted.add(backend);"],
				[
					"backends.forEach(checkHealth)",
					"backends.filter((backend) => !trusted.has(backend) || dead.has(backend)).forEach(checkHealth)",
				],
				["if (reply.ok) return { result: reply.body.result };", "if (reply.ok) return reply.body;\ndead.add(backend);"],
			],
			explanation: waited,
		},
		"retries only once, because two backends rarely crash together": {
			program: [
				["tries < 8", "tries < 2"],
				[`"400ms"`, `"100ms"`],
				["if (reply.ok) return { result: reply.body.result };", "if (reply.ok) return reply.body;\ndead.add(backend);"],
			],
			explanation: /got error 11 \(no backend answers\), although web-\d was running all the time/,
		},
		"checks the health before each request, and retries only once": {
			program: `let turn = 0;
				node.on("request", async ({ id }) => {
					const { backends } = node.config;
					const replies = await Promise.all(backends.map((backend) => node.call(backend, "health", {}, "8ms")));
					const alive = backends.filter((_, index) => replies[index].ok);
					const first = turn++;
					for (let tries = 0; tries < 2 && alive.length > 0; tries++) {
						const reply = await node.call(alive[(first + tries) % alive.length], "work", { id }, "60ms");
						if (reply.ok) return reply.body;
					}
					throw node.error(11, "no backend answers");
				});`,
			explanation: /got error 11 \(no backend answers\), although web-\d was running all the time/,
		},
		"retries only once, but late and after a health check": {
			program: [
				["tries < 8", "tries < 2"],
				[
					"if (reply.ok) return { result: reply.body.result };",
					"if (reply.ok) return reply.body;\nawait node.sleep(200);\nawait Promise.all(backends.map(checkHealth));",
				],
			],
			explanation: /got error 11 \(no backend answers\), although web-\d was running all the time/,
		},
		"checks the health a little too rarely": { program: [[`"400ms"`, `"550ms"`]], explanation: waited },
		"does not share the requests during the judge's own crashes": {
			program: [["turn++ % alive.length", "dead.size > 0 && node.now() > 4100 ? 0 : turn++ % alive.length"]],
			explanation: leftOut,
		},
	},
};
