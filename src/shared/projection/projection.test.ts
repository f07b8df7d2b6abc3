import { describe, expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { LogBuilder } from "../../../test/support/kernel/records.ts";
import { registryOf, service, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import type { Message, NodeContext } from "../../core/node-api.ts";
import { RecordBuffer, recordLengthWord } from "../events/event-record.ts";
import type { ProjectionSnapshot } from "../events/snapshot.ts";
import { Projection } from "./projection.ts";

const plan = frontPlan();
const web3 = plan.nodes.findIndex(({ name }) => name === "web-3");

function project(build: (log: LogBuilder) => void, untilUs = 0): ProjectionSnapshot {
	const log = new LogBuilder();
	build(log);
	const projection = new Projection(plan);
	log.feed({ onEvent: (words, start) => projection.apply(words, start) });
	projection.advanceTo(untilUs);
	return projection.snapshot();
}

describe("nodes in the projection", () => {
	const statusAfter = (build: (log: LogBuilder) => void) => project(build).nodes[web3]?.status;

	test("change status with each lifecycle event", () => {
		expect(statusAfter(() => {})).toBe("booting");
		expect(statusAfter((log) => log.add("nodeBooted", { atUs: 0, node: web3 }, { incarnation: 1 }))).toBe("up");
		expect(statusAfter((log) => log.add("nodePaused", { atUs: 1, node: web3 }))).toBe("paused");
		expect(statusAfter((log) => log.add("nodeResumed", { atUs: 1, node: web3 }))).toBe("up");
		expect(statusAfter((log) => log.add("nodeCrashed", { atUs: 1, node: web3 }, { incarnation: 1 }, ""))).toBe("down");
		expect(statusAfter((log) => log.add("nodeRestarting", { atUs: 1, node: web3 }, { readyUs: 2 }))).toBe("booting");
	});

	test("track incarnation, slowdown, crashes and the last error", () => {
		const { nodes } = project((log) => {
			log.add("nodeBooted", { atUs: 0, node: web3 }, { incarnation: 2 });
			log.add("nodeSlowed", { atUs: 1, node: web3 }, { factorMilli: 4_000 });
			log.add("logLine", { atUs: 2, node: web3 }, { level: "error" }, "lost my way");
			log.add("logLine", { atUs: 3, node: web3 }, { level: "info" }, "all is well");
			log.add("nodeCrashed", { atUs: 4, node: web3 }, { incarnation: 2, reason: "exception" }, "Error: no such luck");
		});
		expect(nodes[web3]).toMatchObject({
			incarnation: 2,
			factorMilli: 4_000,
			crashes: 1,
			lastError: "exception: Error: no such luck",
			lastErrorUs: 4,
		});
	});

	test("report utilisation of the last whole second, splitting work at second boundaries", () => {
		const addCompute = (log: LogBuilder): void => {
			log.add("nodeBooted", { atUs: 0, node: web3 }, { incarnation: 1 });
			log.add("computeFinished", { atUs: 400_000, node: web3 }, { askedUs: 0, startedUs: 100_000 });
			log.add("computeFinished", { atUs: 1_100_000, node: web3 }, { askedUs: 700_000, startedUs: 900_000 });
		};
		// Nothing is reported during the first second. Then 300 + 100 ms fall in the first second and 100 ms in the second.
		expect(
			project((log) => log.add("computeFinished", { atUs: 400_000, node: web3 }, { askedUs: 0, startedUs: 100_000 }))
				.nodes[web3]?.utilisationRatio,
		).toBe(0);
		expect(project(addCompute).nodes[web3]?.utilisationRatio).toBeCloseTo(0.4, 12);
		expect(project(addCompute, 2_000_000).nodes[web3]?.utilisationRatio).toBeCloseTo(0.1, 12);
		expect(project(addCompute, 3_000_000).nodes[web3]?.utilisationRatio).toBe(0);
		// Two jobs, which waited 100 ms and 200 ms.
		expect(project(addCompute).nodes[web3]?.cpuWaitUs).toBe(100_000);
		expect(project(addCompute, 2_000_000).nodes[web3]?.cpuWaitUs).toBe(200_000);
	});

	test("count messages in total and in the last whole second", () => {
		const addTraffic = (log: LogBuilder): void => {
			log.add("nodeBooted", { atUs: 0, node: web3 }, { incarnation: 1 });
			for (const atUs of [100, 200, 1_000_100]) {
				log.add("messageSent", { atUs, node: web3 }, {}, null);
				log.add("messageDelivered", { atUs, node: web3 });
			}
		};
		expect(project(addTraffic).nodes[web3]).toMatchObject({
			messagesIn: 3,
			messagesOut: 3,
			messagesInPerSecond: 2,
			messagesOutPerSecond: 2,
		});
		expect(project(addTraffic, 2_500_000).nodes[web3]).toMatchObject({ messagesIn: 3, messagesInPerSecond: 1 });
	});

	test("have no rates while they are down, and never those of an earlier start", () => {
		const ratesAt = (untilUs: number) => {
			const { hasRates, messagesInPerSecond } = project((log) => {
				log.add("nodeBooted", { atUs: 0, node: web3 }, { incarnation: 1 });
				for (const atUs of [100, 200, 1_000_100]) log.add("messageDelivered", { atUs, node: web3 });
				if (untilUs >= 1_200_000) log.add("nodeCrashed", { atUs: 1_200_000, node: web3 }, { incarnation: 1 }, "");
				if (untilUs >= 1_400_000) log.add("nodeBooted", { atUs: 1_400_000, node: web3 }, { incarnation: 2 });
				if (untilUs >= 2_500_000) log.add("messageDelivered", { atUs: 2_500_000, node: web3 });
			}, untilUs).nodes[web3]!;
			return hasRates ? messagesInPerSecond : `none (${messagesInPerSecond})`;
		};
		const timesUs = [1_100_000, 1_300_000, 1_500_000, 2_100_000, 3_000_000];
		expect(timesUs.map(ratesAt)).toEqual([2, "none (0)", "none (0)", "none (0)", 1]);
	});

	test("do not count a pause as load", () => {
		const { nodes } = project((log) => {
			log.add("nodeBooted", { atUs: 0, node: web3 }, { incarnation: 1 });
			log.add("nodePaused", { atUs: 200_000, node: web3 });
			log.add("nodeResumed", { atUs: 800_000, node: web3 });
			log.add("computeFinished", { atUs: 900_000, node: web3 }, { askedUs: 100_000, startedUs: 100_000 });
		}, 1_000_000);
		expect(nodes[web3]?.utilisationRatio).toBeCloseTo(0.2, 12);
	});
});

describe("links in the projection", () => {
	test("are cut, clogged and healed per direction", () => {
		const states = (build: (log: LogBuilder) => void) => {
			const { forward, backward } = project(build).links[1] ?? {};
			return [forward, backward];
		};
		expect(states(() => {})).toEqual(["up", "up"]);
		expect(states((log) => log.add("linkCut", { atUs: 1 }, { link: 1 }))).toEqual(["cut", "cut"]);
		expect(states((log) => log.add("linkClogged", { atUs: 1 }, { link: 1, direction: "backward" }))).toEqual([
			"up",
			"clogged",
		]);
		expect(
			states((log) => {
				log.add("linkCut", { atUs: 1 }, { link: 1 });
				log.add("linkHealed", { atUs: 2 }, { link: 1, direction: "forward" });
			}),
		).toEqual(["up", "cut"]);
		expect(
			states((log) => {
				log.add("linkCut", { atUs: 1 }, { link: 1 });
				log.add("networkHealed", { atUs: 2 });
			}),
		).toEqual(["up", "up"]);
	});

	test("count a message that finds no path on the cut link between its nodes", () => {
		const { a, b } = plan.links[0] as (typeof plan.links)[number];
		const { links } = project((log) => {
			log.add("linkCut", { atUs: 0 }, { link: 0 });
			log.add("messageDropped", { atUs: 1, node: b }, { to: a, link: -1, reason: "noRoute" });
			log.add("messageDropped", { atUs: 2, node: b }, { to: a, link: -1, reason: "nodeDown" });
		});
		expect(links.map(({ dropped }) => dropped)).toEqual(plan.links.map((_, link) => (link === 0 ? 1 : 0)));
	});

	test("track changes and drops; a partition lasts until it is healed", () => {
		const build = (log: LogBuilder): void => {
			log.add("linkChanged", { atUs: 1 }, { link: 1 }, { property: "lossRatio", value: 0.1 });
			log.add("linkChanged", { atUs: 1 }, { link: 1 }, { property: "nonsense", value: 1 });
			log.add("messageDropped", { atUs: 2, node: 0 }, { link: 1, reason: "loss" });
			log.add("networkPartitioned", { atUs: 3 }, {}, [[0], [1, 2]]);
		};
		const partitioned = project(build);
		expect(partitioned.links[1]).toMatchObject({ changes: ["lossRatio 0.1"], dropped: 1 });
		expect(partitioned.partition).toEqual([[0], [1, 2]]);
		expect(partitioned.messages.dropped).toEqual({ loss: 1 });
		const healed = project((log) => {
			build(log);
			log.add("networkHealed", { atUs: 4 });
		});
		expect(healed.partition).toBeNull();
	});
});

describe("faults in the projection", () => {
	test("are listed in order with their event index, without first boots", () => {
		const { faults, commandsApplied, commandsRefused } = project((log) => {
			log.add("nodeBooted", { atUs: 0, node: web3 }, { incarnation: 1 });
			log.add("commandApplied", { atUs: 5 }, {}, "crash web-3");
			log.add("nodeCrashed", { atUs: 5, node: web3 }, { incarnation: 1 }, "");
			log.add("commandRefused", { atUs: 6 }, {}, "crash web-3: web-3 is already down");
			log.add("nodeBooted", { atUs: 7, node: web3 }, { incarnation: 2 });
		});
		expect(faults.map(({ index, kind }) => [index, kind])).toEqual([
			[2, "nodeCrashed"],
			[3, "commandRefused"],
			[4, "nodeBooted"],
		]);
		expect([commandsApplied, commandsRefused]).toEqual([1, 1]);
	});

	test("are bounded, keeping the newest", () => {
		const { faults } = project((log) => {
			for (let atUs = 0; atUs < 5_000; atUs++) log.add("nodePaused", { atUs, node: web3 });
		});
		expect(faults.length).toBeGreaterThanOrEqual(200);
		expect(faults.length).toBeLessThanOrEqual(400);
		expect(faults.at(-1)?.index).toBe(4_999);
	});
});

describe("the projection of a real run", () => {
	const caller = service("caller", ["say", "tick"], (ctx: NodeContext) => ({
		boot: () => void ctx.every(10_000, "tick", () => ctx.send("b", "say", null)),
	}));
	const worker = service("worker", ["say"], (ctx: NodeContext) => ({
		on: {
			*say(message: Message) {
				yield* ctx.compute(4_000);
				if (message.sequence % 10 === 0) ctx.log("tenth", "error");
			},
		},
	}));
	const registry = registryOf(caller, worker);
	const twoNodePlan = tinyPlan(
		{
			nodes: { a: { services: ["caller"] }, b: { services: ["worker"] } },
			physics: { lossRatio: 0.1, duplicateRatio: 0.1 },
			untilUs: 3_000_000,
			story: [
				[1_200_000, "crash b"],
				[1_400_000, "restart b"],
			],
		},
		registry,
	);

	function run() {
		const kernel = new Kernel({ plan: twoNodePlan, seed: 1, executor: new InlineExecutor(registry) });
		const list = new EventList(twoNodePlan);
		const live = new Projection(twoNodePlan);
		const stored = new RecordBuffer();
		kernel.log.observe(list);
		kernel.log.observe({
			onEvent(words, start) {
				live.apply(words, start);
				stored.append(words, start, words[start + recordLengthWord] as number);
			},
		});
		kernel.advance({ untilUs: twoNodePlan.untilUs });
		live.advanceTo(kernel.nowUs);
		return { list, live, stored };
	}

	test("has counts that match the log", () => {
		const { list, live } = run();
		const { events, messages, nodes } = live.snapshot();
		expect(events).toBe(list.events.length);
		expect(messages.sent).toBe(list.of("messageSent").length);
		expect(messages.delivered).toBe(list.of("messageDelivered").length);
		expect(messages.duplicated).toBe(list.of("messageDuplicated").length);
		expect(messages.dropped.loss).toBe(
			list.of("messageDropped").filter(({ fields }) => fields.reason === "loss").length,
		);
		expect(messages.dropped.nodeDown).toBeGreaterThan(0);
		expect(nodes[1]).toMatchObject({ status: "up", incarnation: 2, crashes: 1 });
		const work = list.of("computeFinished", "b").filter(({ atUs }) => atUs > 2_000_000);
		expect(nodes[1]?.utilisationRatio).toBeCloseTo((work.length * 4_000) / 1_000_000, 2);
	});

	test("is the same live and replayed, and is plain data", () => {
		const { live, stored } = run();
		const replayed = new Projection(twoNodePlan);
		for (let start = 0; start < stored.length; start += stored.words[start + recordLengthWord] as number)
			replayed.apply(stored.words, start);
		replayed.advanceTo(twoNodePlan.untilUs);
		expect(replayed.snapshot()).toEqual(live.snapshot());
		expect(structuredClone(live.snapshot())).toEqual(live.snapshot());
	});
});

describe("an untrusted log", () => {
	test("with unknown nodes and links leaves the views unchanged", () => {
		const snapshot = project((log) => {
			for (const node of [-1, 99, 2_000_000_000]) {
				log.add("nodeBooted", { atUs: 0, node }, { incarnation: 2 });
				log.add("nodeCrashed", { atUs: 0, node }, {}, "x");
				log.add("messageSent", { atUs: 0, node }, { to: 99 }, null);
				log.add("messageDelivered", { atUs: 0, node });
				log.add("computeFinished", { atUs: 5, node }, { startedUs: 9 });
				log.add("linkCut", { atUs: 5, node }, { link: node });
				log.add("linkChanged", { atUs: 5, node }, { link: node }, { property: "lossRatio", value: "x".repeat(9_999) });
				log.add("messageDropped", { atUs: 5, node }, { link: node });
				log.add("logLine", { atUs: 5, node }, { level: "error" }, "x");
			}
		});
		const untouched = project(() => {});
		expect(snapshot.nodes).toEqual(untouched.nodes);
		expect(snapshot.links).toEqual(untouched.links);
	});
});
