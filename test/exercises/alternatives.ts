/**
 * Correct solutions that work differently from the references. They show that a judge does not expect one algorithm.
 */
import type { Edit, ExerciseName } from "./mistakes.ts";

export const alternatives: { readonly [name in ExerciseName]: { readonly [title: string]: string | readonly Edit[] } } =
	{
		"at-most-once": {
			"keeps only each customer's latest payment": `const latest = new Map();
			for (const customer of await node.disk.keys()) latest.set(customer, { number: await node.disk.get(customer), answer: { receipt: null } });
			async function execute(payment) {
				await node.disk.put(payment.customer, payment.number);
				await node.disk.sync();
				return { receipt: (await node.call("bank", "charge", payment)).body?.receipt ?? null };
			}
			node.on("pay", (payment) => {
				const { customer, number } = payment;
				if (number > (latest.get(customer)?.number ?? 0)) latest.set(customer, { number, answer: execute(payment) });
				if (number < latest.get(customer).number) throw node.error(14, "too old");
				return latest.get(customer).answer;
			});`,
		},
		"lamport-clocks": {
			"uses a hybrid clock": [["Math.max(clock, received) + 1", "Math.max(clock + 1, received + 1, node.now())"]],
		},
		"load-balancer": {
			"picks a backend at random": [["turn++ % alive.length", "Math.floor(node.random() * alive.length)"]],
			"picks the backend with the fewest open requests": [
				["let turn = 0;", "const open = Object.fromEntries(backends.map((backend) => [backend, 0]));"],
				[
					"alive[turn++ % alive.length];",
					"alive.reduce((best, other) => (open[other] < open[best] ? other : best));\nopen[backend]++;",
				],
				["if (reply.ok) return { result", "open[backend]--;\nif (!reply.ok) dead.add(backend);\nelse return { result"],
			],
		},
		broadcast: {
			"gossips its whole set": `const messages = new Set();
			node.on("broadcast", ({ message }) => void messages.add(message));
			node.on("gossip", ({ all }) => all.forEach((message) => messages.add(message)));
			node.on("read", () => ({ messages: [...messages] }));
			node.every("1s", () => node.peers.forEach((peer) => node.send(peer, "gossip", { all: [...messages] })));`,
		},
		"leader-election": {
			"uses leases": `const leaseMs = 600;
			let highest = (await node.disk.get("term")) ?? 0;
			// A restarted node may have forgotten a promise.
			let promise = { term: highest, to: null, until: leaseMs };
			let lease = { term: 0, until: 0 };
			async function grant(term, to) {
				highest = Math.max(highest, term);
				const isRenewal = term === promise.term && to === promise.to;
				if (!isRenewal && (term <= promise.term || node.uptime() < promise.until)) return { granted: false, highest };
				promise = { term, to, until: node.uptime() + leaseMs };
				await node.disk.put("term", term);
				await node.disk.sync();
				return { granted: true, highest };
			}
			async function acquire(term) {
				const until = node.uptime() + leaseMs;
				if (!(await grant(term, node.id)).granted) return;
				await Promise.all(node.peers.map(async (peer) => {
					const reply = await node.call(peer, "grant", { term }, "50ms");
					highest = Math.max(highest, reply.body?.highest ?? 0);
					if (reply.body?.granted) lease = { term, until };
				}));
				if (lease.term !== term && promise.term === term) promise.until = 0;
			}
			node.on("grant", ({ term }, { from }) => grant(term, from));
			node.on("status", () => ({ leader: node.uptime() < lease.until, term: lease.term }));
			for (;;) {
				await node.sleep(100 + 100 * node.random());
				if (node.uptime() < lease.until) await acquire(lease.term);
				else if (node.uptime() >= promise.until) await acquire(highest + 1);
			}`,
		},
		register: {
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
		},
	};
