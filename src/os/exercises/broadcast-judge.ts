/**
 * The judge of the exercise on broadcast. It draws rounds of requests, most of them during a partition. Between rounds
 * it often sends nothing until the deadline has passed, so the nodes cannot rely on requests to spread their messages.
 * Some runs end with a special fault, such as a very long partition or many messages at once, which a program with a
 * fixed number of tries or of remembered messages does not survive.
 */
import type { NodeContext, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import type { RequestBody } from "../maelstrom/fact-names.ts";
import { workloads } from "../maelstrom/workloads.ts";
import { runExtreme } from "./broadcast-extremes.ts";
import { broadcastInvariants, deliveryUs } from "./broadcast-invariants.ts";
import { DrawnFaults } from "./drawn-faults.ts";
import { faultWanted } from "./fact-names.ts";
import { judgeTimer, ms, nodesSetting, sleepBetween, sleepUntil } from "./judging.ts";
import { WorkloadRequests, workloadRequestNames } from "./workload-requests.ts";

const service = "exercise-broadcast-judge";
const settings = [
	nodesSetting,
	{
		key: "until",
		label: "Rounds until",
		help: "The last round begins after this time. Let other faults end by then, and let the run last 16 s longer.",
		type: { kind: "duration", from: "1s" },
		default: "8s",
		isBasic: true,
	},
	// Labs that were handed out with assignments use each choice, so none may ever change an event.
	{
		key: "losses",
		label: "Losses",
		help: "Each choice includes the earlier ones. Losses in one direction, or of one broadcast's messages, catch programs that take a heartbeat or a ping for an acknowledgement.",
		type: { kind: "choice", choices: ["both-ways", "also-one-way", "also-by-value"] },
		default: "both-ways",
	},
	{
		key: "runs",
		label: "Runs",
		help: "With also-extremes, some runs have only one very long fault, or 120 messages. They catch programs that repeat only their recent messages, or let one peer hold up the other.",
		type: { kind: "choice", choices: ["rounds", "also-extremes"] },
		default: "rounds",
		onlyWith: { key: "losses", choices: ["also-by-value"] },
	},
] as const satisfies readonly Setting[];

const answerTimeoutUs = 200 * ms;
const broadcastsPerRoundMax = 4;
const requestGap = { minUs: 2 * ms, maxUs: 150 * ms };
const shortPause = { minUs: 20 * ms, maxUs: 800 * ms };
const longPause = { minUs: deliveryUs + 20 * ms, maxUs: deliveryUs + 600 * ms };
/** Counted from `until`. An earlier partition could not last so long, because the end of an added one heals it. */
const longPartitionEndUs = 12_000 * ms;
/** A fixed end would let a program retry by the clock. */
const shorteningUsMax = 4_000 * ms;
const floodSize = 24;
const briefPartitionUs = 2 * ms;
/** In the lab, a broadcast after this gap leaves its node shortly before the previous one is acknowledged. */
const acknowledgementGap = { minUs: 12 * ms, maxUs: 22 * ms };
const usualRepeatDelaysMs = [0, 100, 200, 500, 1_000, 2_000];
/** Many runs end without a further fault, because it costs many events. */
const lastFaultRatio = 0.6;
/** Of the runs that would otherwise end without a further fault. */
const oneWayRatio = 0.5;
const oneWayLoss = { minUs: 500 * ms, maxUs: 3_000 * ms };
/** Of the rounds, and of the endings. */
const byValueRatio = 0.2;
/** Each of the seven extreme runs then has about 8 of 200 seeds. */
const extremeRatio = 0.28;

function startJudge(ctx: NodeContext, { nodes, untilUs, losses, runs }: ConfigOf<typeof settings>): Service {
	const { random } = ctx;
	const requests = new WorkloadRequests(ctx, workloads.broadcast, answerTimeoutUs);
	const faults = new DrawnFaults(ctx);

	const drawBroadcast = (): RequestBody => ({ type: "broadcast", message: requests.drawValue() });

	function* sendRound(): Task {
		const broadcasts = Array.from({ length: 1 + random.below(broadcastsPerRoundMax) }, () => ({
			server: random.pick(nodes),
			request: drawBroadcast(),
		}));
		const reads = nodes.map((server) => ({ server, request: { type: "read" } }));
		for (const { server, request } of random.shuffle([...broadcasts, ...reads])) {
			yield* sleepBetween(ctx, requestGap);
			yield* requests.send(server, request);
		}
	}

	function* isolateForLong(node: string): Task {
		faults.isolate(node);
		yield* sendRound();
		const shorteningUs = random.chance(0.5) ? random.below(shorteningUsMax) : 0;
		yield* sleepUntil(ctx, untilUs + longPartitionEndUs - shorteningUs);
		faults.repair();
	}

	function* flood(node: string): Task {
		faults.isolate(node);
		yield* sendRound();
		for (let count = 0; count < floodSize; count++) yield* requests.send(node, drawBroadcast());
		faults.repair();
	}

	/** The network is never whole in between, so a node that was to pass a message on gets no chance. */
	function* moveIsolation(node: string): Task {
		faults.isolate(node);
		yield* sendRound();
		faults.isolate(random.shuffle(nodes).find((other) => other !== node) ?? node);
	}

	/** Loses the messages in transit, with a partition that is too short for pings to notice. */
	function* isolateBriefly(node: string): Task {
		faults.isolate(node);
		yield* ctx.sleep(briefPartitionUs, judgeTimer);
		faults.repair();
	}

	/** The acknowledgement of the first broadcast can arrive while the second is in transit, and says nothing about it. */
	function* loseSecondBroadcast(node: string): Task {
		yield* requests.send(node, drawBroadcast());
		yield* sleepBetween(ctx, acknowledgementGap);
		yield* requests.send(node, drawBroadcast());
		yield* isolateBriefly(node);
	}

	/** A program without acknowledgements cannot know that its repeats were lost too. */
	function* loseRepeats(node: string): Task {
		yield* requests.send(node, drawBroadcast());
		const startUs = ctx.monoUs();
		for (const delayMs of usualRepeatDelaysMs) {
			yield* sleepUntil(ctx, startUs + delayMs * ms);
			yield* isolateBriefly(node);
		}
	}

	/** The node hears its peers all the time, so only a missing reply tells it that the broadcast was lost. */
	function* loseOneWay(node: string): Task {
		faults.mute(node);
		yield* requests.send(node, drawBroadcast());
		yield* sleepBetween(ctx, oneWayLoss);
		faults.repair();
	}

	/** All other messages arrive, so only a missing acknowledgement of this broadcast tells that it was lost. */
	function* loseValue(endUs: number): Task {
		const [sender, receiver] = random.shuffle(nodes);
		if (sender === undefined || receiver === undefined) return;
		const message = requests.drawValue();
		yield* faults.filter(random.pick([receiver, "all"]), message);
		yield* requests.send(sender, { type: "broadcast", message });
		// The acknowledgement of a later broadcast says nothing about this one.
		if (random.chance(0.5)) yield* sendRound();
		yield* sleepUntil(ctx, endUs);
		// Shows a value that has passed the filter in disguise.
		if (random.chance(0.5)) yield* requests.send(receiver, { type: "read" });
		faults.repair();
		yield* ctx.sleep(longPause.minUs, judgeTimer);
		yield* requests.send(receiver, { type: "read" });
	}

	const losesValue = (): boolean => losses === "also-by-value" && random.chance(byValueRatio);
	const endings = [isolateForLong, isolateForLong, flood, moveIsolation, loseSecondBroadcast, loseRepeats];

	function* sendLastRound(): Task {
		if (losesValue()) yield* loseValue(untilUs + longPartitionEndUs - random.below(shorteningUsMax));
		else if (random.chance(lastFaultRatio)) {
			const ending = random.pick(endings);
			yield* ending(random.pick(nodes));
			yield* sleepBetween(ctx, longPause);
		} else if (losses !== "both-ways" && random.chance(oneWayRatio)) {
			yield* loseOneWay(random.pick(nodes));
			yield* sleepBetween(ctx, longPause);
		}
	}

	function* sendRounds(): Task {
		while (ctx.monoUs() <= untilUs) {
			if (losesValue()) {
				yield* loseValue(ctx.monoUs() + random.below(longPause.maxUs));
				continue;
			}
			if (random.chance(0.7)) faults.isolate(random.pick(nodes));
			yield* sendRound();
			if (faults.current !== null) yield* sleepBetween(ctx, random.chance(0.25) ? longPause : shortPause);
			faults.repair();
			yield* sleepBetween(ctx, random.chance(0.6) ? longPause : shortPause);
		}
		yield* sendLastRound();
	}

	function* boot(): Task {
		const isExtreme = runs === "also-extremes" && random.chance(extremeRatio);
		if (isExtreme) yield* runExtreme(ctx, { nodes, requests, faults, endUs: untilUs + longPartitionEndUs });
		else yield* sendRounds();
		// An isolated node cannot fetch the messages that it should already have.
		for (const node of nodes) {
			faults.isolate(node);
			yield* requests.send(node, { type: "read" });
		}
	}

	return { boot, on: requests.on };
}

export const broadcastJudgeDefinition: ServiceDefinition = {
	name: service,
	version: 1,
	names: [...workloadRequestNames, judgeTimer, faultWanted, ...broadcastInvariants.map(({ name }) => name)],
	invariants: broadcastInvariants,
	settings,
	configure: (config, lab?: LabContext) => readSettings(service, settings, config, lab).config,
	start: startJudge,
};
