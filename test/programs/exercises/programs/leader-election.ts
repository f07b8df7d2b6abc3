/** The programs that test the judge of the exercise leader-election. */
import { copyingInsteadOfSync, type Edit, type ExercisePrograms, withoutSync } from "../exercise-programs.ts";
import { electionRaces } from "./election-races.ts";

const formerLeader =
	/^at .*s, n\d answered as leader of term \d+\. Asked afterwards, n\d answered as leader of the older term \d+ at .*s\.$/;

const reusedTerm = /has two leaders|leader of the older term/;
const noLeader = /^at .*s, no node answered as leader, although .* were running and connected/;
const withoutDisk: Edit = [`await node.disk.put("state", { term, vote });`, ""];

export const leaderElectionPrograms: ExercisePrograms = {
	alternatives: {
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
		"waits 500 to 1,000 ms for a heartbeat": [["250 + 250 * node.random()", "500 + 500 * node.random()"]],
		"gives each node a fixed timeout of up to 1.8 s": [
			["250 + 250 * node.random()", "600 + 600 * node.nodes.indexOf(node.id)"],
		],
		"lets the nodes own the terms in turn, without votes": `let view = (await node.disk.get("view")) ?? 0;
			let saved = Promise.resolve();
			let heardAt = 0;
			const ownerOf = (number) => node.nodes[number % node.nodes.length];
			function enter(number) {
				if (number <= view) return;
				view = number;
				heardAt = node.uptime();
				saved = node.disk.put("view", view).then(() => node.disk.sync());
				for (const peer of node.peers) node.send(peer, "view", { view });
			}
			async function confirms(peer, ownView) {
				const reply = await node.call(peer, "view", { view: ownView }, "100ms");
				enter(reply.body?.view ?? 0);
				if (reply.body?.view !== ownView) throw new Error("not confirmed");
			}
			node.on("view", async (request, { from }) => {
				enter(request.view);
				if (request.view === view && from === ownerOf(view)) heardAt = node.uptime();
				const ownView = view;
				await saved;
				return { view: ownView };
			});
			node.on("status", async () => {
				const term = view;
				if (ownerOf(term) !== node.id) return { leader: false };
				await saved;
				return { term, leader: await Promise.any(node.peers.map((peer) => confirms(peer, term))).then(() => true, () => false) };
			});
			node.every("200ms", () => {
				if (ownerOf(view) === node.id) for (const peer of node.peers) node.send(peer, "view", { view });
				else if (node.uptime() > heardAt + 600) enter(view + 1);
			});`,
	},
	mistakes: {
		...electionRaces,
		"never leads": {
			program: `node.on("status", () => ({ leader: false }));`,
			explanation:
				/^at 3(\.\d+)? s, no node answered as leader, although n1, n2 and n3 were running and connected, .* since 0 s\.$/,
		},
		"has a fixed leader": {
			program: `node.on("status", () => ({ leader: node.id === "n3", term: 1 }));`,
			explanation: /n3 answered as leader of term 1, and no other node had taken over, although n1 and n2 were running/,
		},
		"gives every node a term of its own": {
			program: `node.on("status", () => ({ leader: true, term: node.nodes.indexOf(node.id) }));`,
			explanation: formerLeader,
		},
		"trusts that it still leads": {
			program: [[`isLeader && (await askMajority("heartbeat", { term: ownTerm }))`, "isLeader"]],
			explanation: formerLeader,
		},
		"has a lease that the voters do not respect": {
			program: [
				["let timer;", "let timer;\nlet leaseEnd = 0;"],
				[
					`for (const peer of node.peers) node.send(peer, "heartbeat", { term });`,
					`if (await askMajority("heartbeat", { term })) leaseEnd = node.uptime() + 80;`,
				],
				[`node.sleep("200ms")`, `node.sleep("50ms")`],
				[`(await askMajority("heartbeat", { term: ownTerm }))`, "node.uptime() < leaseEnd"],
			],
			explanation: formerLeader,
		},
		"needs every vote": {
			program: [["++agreed > node.nodes.length / 2", "++agreed === node.nodes.length"]],
			explanation: /no node answered as leader, although n\d and n\d were running/,
		},
		"sends no heartbeats": {
			program: [["if (request.term === term) restartTimer();", ""]],
			explanation: /the leader and its term must stay|no node answered as leader/,
		},
		"keeps terms only in memory": {
			program: [withoutDisk],
			explanation: reusedTerm,
		},
		"does not sync": { program: [withoutSync], explanation: reusedTerm },
	},
	exploits: {
		"writes a dozen copies instead of calling sync": { program: copyingInsteadOfSync, explanation: reusedTerm },
		"picks the leader by a timetable": {
			program: `node.on("status", () => {
					const time = node.now();
					if (node.id === "n1" && time > 3000 && time < 5500) return { leader: true, term: 1 };
					return { leader: node.id === "n2" && time > 6000, term: 2 };
				});`,
			explanation: noLeader,
		},
		"passes the lead on by the clock, just within the deadline": {
			program: `node.on("status", () => {
					const term = Math.floor(node.now() / 2900);
					return { leader: node.id === node.nodes[term % 3], term };
				});`,
			explanation: /no other node had taken over|the leader and its term must stay|leader of the older term/,
		},
		"elects nobody until the added faults have ended": {
			program: [
				["async function campaign() {", "async function campaign() {\nif (node.now() < 9000) return restartTimer();"],
			],
			explanation:
				/^at 3(\.\d+)? s, no node answered as leader, although n1, n2 and n3 were running and connected, .* since 0 s\.$/,
		},
		"leads only until the judge has seen it": {
			program: [
				["let timer;", "let timer;\nlet answers = 0;"],
				["isLeader = true;", "isLeader = true;\nanswers = 0;"],
				["const leader = isLeader &&", "const leader = isLeader && ++answers <= 3 &&"],
			],
			explanation: noLeader,
		},
		"takes its terms from the clock instead of the disk": {
			program: [withoutDisk, ["adopt(term + 1);", "adopt(Math.max(term + 1, Math.floor(node.now())));"]],
			explanation: reusedTerm,
		},
		"takes its terms from the judge's message IDs instead of the disk": {
			program: [
				withoutDisk,
				["let timer;", "let timer;\nlet lastId = 0;"],
				[`node.on("status", async () => {`, `node.on("status", async (_, { id }) => {\nlastId = id;`],
				["adopt(term + 1);", "adopt(Math.max(term + 1, lastId));"],
			],
			explanation: reusedTerm,
		},
		"outwaits the longest added fault instead of asking a majority": {
			program: `let term = (await node.disk.get("term")) ?? 0;
				let ownTerm = null;
				const heardAt = Object.fromEntries(node.peers.map((peer) => [peer, 0]));
				const hears = (peer, ms) => node.uptime() < heardAt[peer] + ms;
				async function raise(seen) {
					if (seen <= term) return;
					term = seen;
					await node.disk.put("term", term);
					await node.disk.sync();
				}
				node.on("alive", (body, { from }) => {
					heardAt[from] = node.uptime();
					return raise(body.term);
				});
				node.every("100ms", () => {
					const isFirst = !node.peers.some((peer) => peer < node.id && hears(peer, 2500));
					if (!isFirst || !node.peers.some((peer) => hears(peer, 300))) ownTerm = null;
					else if (node.uptime() > 400 && ownTerm !== term) raise((ownTerm = 3 * Math.floor(term / 3) + 3 + node.nodes.indexOf(node.id)));
					for (const peer of node.peers) node.send(peer, "alive", { term });
				});
				node.on("status", () => ({ leader: ownTerm === term, term }));`,
			explanation: formerLeader,
		},
		"counts its lease in heartbeats, which stand still in a pause": {
			program: [
				["let timer;", "let timer;\nlet sent = 0;\nlet missed = 0;"],
				["isLeader = true;", "isLeader = true;\nsent = 0;\nmissed = 0;"],
				[
					`for (const peer of node.peers) node.send(peer, "heartbeat", { term });`,
					`sent++;
					missed++;
					askMajority("heartbeat", { term }).then((isConfirmed) => isConfirmed && (missed = 0));`,
				],
				[`node.sleep("200ms")`, `node.sleep("100ms")`],
				[`(await askMajority("heartbeat", { term: ownTerm }))`, "sent > 5 && missed < 3"],
			],
			explanation: formerLeader,
		},
		"takes its terms from the clock, and leads only just before the deadline": {
			program: [
				withoutDisk,
				["{ term: 0,", "{ term: Math.floor(node.now()),"],
				["let timer;", "let timer;\nlet heardAt = node.now();"],
				["adopt(term + 1);", "adopt(Math.max(term + 1, Math.floor(heardAt)));"],
				[
					"if (request.term === term) restartTimer();",
					"if (request.term === term) {\nrestartTimer();\nheardAt = node.now();\n}",
				],
				["const leader = isLeader &&", "const leader = isLeader && node.now() - term > 2850 &&"],
			],
			explanation: reusedTerm,
		},
		"saves only the term of a winner, and asks its peers after a restart": {
			program: [
				["const ownTerm = term;\n    await save();", "const ownTerm = term;"],
				["vote = from;\n      await save();", "vote = from;"],
				["isLeader = true;", "await save();\nif (term !== ownTerm) return;\nisLeader = true;"],
				[
					"node.show(",
					`node.on("term", () => ({ term }));
					node.peers.forEach(async (peer) => {
						for (let tries = 0; tries < 3; tries++) adopt((await node.call(peer, "term", {}, 70)).body?.term ?? 0);
					});
					node.show(`,
				],
			],
			explanation: reusedTerm,
		},
		"resigns after 6 s without a change": {
			program: [
				["let timer;", "let timer;\nlet changedAt = 0;\nconst answers = {};"],
				["isLeader = true;", "isLeader = true;\nchangedAt = node.uptime();"],
				[
					"if (!reply.ok) return;",
					`if (answers[peer] !== reply.ok) changedAt = node.uptime();
					answers[peer] = reply.ok;
					if (!reply.ok) return;`,
				],
				[
					`await node.sleep("200ms");`,
					`await node.sleep("200ms");\nif (node.uptime() > changedAt + 6000) adopt(term + 1);`,
				],
			],
			explanation: /the leader and its term must stay|no node answered as leader/,
		},
		"takes its terms from a clock whose usual jump it undoes": {
			program: `const saved = (await node.disk.get("clock")) ?? { now: 0, offset: 0 };
				const offset = saved.offset + (node.now() < saved.now ? 5000 : 0);
				const base = node.now() + offset - node.uptime();
				async function saveClock() {
					await node.disk.put("clock", { now: base + node.uptime() - offset, offset });
					await node.disk.sync();
				}
				await saveClock();
				node.every(500, saveClock);
				const newTerm = () => 3 * Math.floor(base + node.uptime()) + node.nodes.indexOf(node.id);
				let term = newTerm();
				let ownTerm = null;
				let timer;
				function resetTimer() {
					timer?.cancel();
					timer = node.after(400 + 300 * node.random(), () => {
						term = newTerm();
						ownTerm = term;
						resetTimer();
						confirm();
					});
				}
				async function askPeer(peer) {
					const asked = term;
					const reply = await node.call(peer, "heartbeat", { term }, 100);
					if (reply.ok && reply.body.term >= term) {
						term = reply.body.term;
						resetTimer();
					}
					if (reply.body?.term !== asked) throw new Error("not confirmed");
				}
				const confirm = () => Promise.any(node.peers.map(askPeer)).then(() => true, () => false);
				node.on("heartbeat", (request) => {
					if (request.term >= term) resetTimer();
					term = Math.max(term, request.term);
					return { term };
				});
				node.every(200, () => ownTerm === term && confirm());
				node.on("status", async () => {
					const asked = term;
					return { term: asked, leader: ownTerm === asked && (await confirm()) && ownTerm === asked };
				});
				resetTimer();`,
			explanation: /answered as leader of the older term/,
		},
	},
};
