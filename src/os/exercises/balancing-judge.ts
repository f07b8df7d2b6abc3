/**
 * The judge of the exercise on load balancing. It sends requests like a visitor with strict rules, and then draws
 * crashes of its own. Only a judge that knows their times can send requests just when a deadline has passed.
 */
import type { NodeContext, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { rpcNames } from "../maelstrom/rpc.ts";
import { answerUsMax, balancingInvariants, balancingJudgeService } from "./balancing-invariants.ts";
import { noticeUs } from "./balancing-shares.ts";
import { DrawnFaults } from "./drawn-faults.ts";
import { faultWanted, visitEnded, workDone } from "./fact-names.ts";
import { bootUs, judgeTimer, ms, sleepBetween, sleepUntil } from "./judging.ts";
import { balancerSetting, burstGapSetting, Visits } from "./visits.ts";

const settings = [
	balancerSetting,
	{
		key: "backends",
		label: "Backends",
		help: "The nodes that the judge crashes. It leaves at least one running.",
		type: { kind: "nodes" },
		isRequired: true,
		isBasic: true,
	},
	{
		key: "until",
		label: "Crashes from",
		help: "The judge's own crashes begin after this time. Let the run last 5 s longer.",
		type: { kind: "duration", from: "1s" },
		default: "3s",
		isBasic: true,
	},
	burstGapSetting,
	// Labs that were handed out with assignments do not set it, so `before-requests` must never change an event.
	{
		key: "crashes",
		label: "Crashes",
		help: "Each choice includes the earlier ones. Crashes during work catch programs that rely on health checks and retry too little. Crashes one by one come while another backend is down, and need 9 s more. Repeated crashes of one backend catch programs that leak on each timeout.",
		type: { kind: "choice", choices: ["before-requests", "also-during-work", "also-one-by-one", "also-repeated"] },
		default: "before-requests",
	},
	{
		key: "outage",
		label: "Long outage",
		help: "In some runs, backends stay down this long, to catch a program that gives up on them. Let the run last 3 s beyond that.",
		type: { kind: "duration", from: "1s" },
	},
] as const satisfies readonly Setting[];

const roundCount = 2;
/** The share of runs in which crashes one by one follow the rounds. */
const oneByOneRatio = 0.3;
const oneByOneChanges = 7;
/** The share of the other runs in which a single request crashes one backend after another. */
const atWorkRatio = 0.5;
const atWorkRounds = 4;
/** The share of the remaining runs in which one backend crashes again and again. */
const repeatedRatio = 0.6;
const repeatedCrashes = 4;
/** The share of runs that have one long outage instead of the rounds. */
const outageRatio = 0.15;
/** Covers the time that the scenario needs to carry out a fault. */
const marginUs = 5 * ms;
/** Longer than a request takes, and random, so that the changes meet the health checks in any phase. */
const pause = { minUs: 100 * ms, maxUs: 450 * ms };
const requestsPerBackend = 2;
/** In the lab, a backend is working on a request at this time after it was sent, even if a health check came first. */
const duringWork = { minUs: 20 * ms, maxUs: 40 * ms };

interface Crash {
	readonly backend: string;
	readonly faults: DrawnFaults;
}

function startJudge(ctx: NodeContext, config: ConfigOf<typeof settings>): Service {
	const { balancer, backends, untilUs, burstGapUs, outageUs } = config;
	const { random } = ctx;
	const visits = new Visits(ctx, { balancer, burstGapUs, hasRandomIds: true });

	function sendSome(): void {
		for (let count = 0; count < requestsPerBackend * backends.length; count++) visits.send();
	}

	function drawCrashes(): readonly Crash[] {
		return random
			.shuffle(backends)
			.slice(1 + random.below(Math.max(1, backends.length - 1)))
			.map((backend) => ({ backend, faults: new DrawnFaults(ctx) }));
	}

	/** Returns just when the balancer must have noticed the restarts. */
	function* restart(crashes: readonly Crash[]): Task {
		for (const { faults } of crashes) faults.repair();
		yield* ctx.sleep(marginUs + bootUs + noticeUs, judgeTimer);
	}

	function* crashForLong(durationUs: number): Task {
		const crashes = drawCrashes();
		const endUs = ctx.monoUs() + durationUs;
		for (const { backend, faults } of crashes) faults.crash(backend);
		// Silence catches a program that checks only after requests, and requests one that takes a backend back unchecked.
		if (random.chance(0.5)) yield* visits.sendNowAndThen(endUs);
		yield* sleepUntil(ctx, endUs);
		yield* restart(crashes);
		yield* visits.sendBurst();
	}

	function* crashAndRestart(): Task {
		const crashes = drawCrashes();
		// These requests need retries. Without them, only health checks can notice the crashes.
		const hasRequests = random.chance(0.4);
		const isDuringWork = hasRequests && config.crashes !== "before-requests" && random.chance(0.5);
		if (isDuringWork) {
			sendSome();
			yield* sleepBetween(ctx, duringWork);
		}
		for (const { backend, faults } of crashes) faults.crash(backend);
		const deadlineUs = ctx.monoUs() + marginUs + noticeUs;
		if (hasRequests && !isDuringWork) sendSome();
		yield* sleepUntil(ctx, deadlineUs);
		if (random.chance(0.25)) yield* visits.sendBurst();
		else sendSome();
		yield* sleepBetween(ctx, pause);
		yield* restart(crashes);
		if (random.chance(0.5)) yield* visits.sendBurst();
	}

	/** Each change crashes or restarts one backend. Some follow before the balancer can have noticed the last. */
	function* changeOneByOne(): Task {
		const faults = new DrawnFaults(ctx);
		const down = new Set<string>();
		for (let count = 0; count < oneByOneChanges; count++) {
			yield* sleepBetween(ctx, pause);
			const backend = random.pick(down.size > 0 && down.size >= backends.length - 1 ? [...down] : backends);
			const isRestart = down.has(backend);
			if (isRestart) {
				down.delete(backend);
				faults.restart(backend);
			} else {
				down.add(backend);
				faults.crash(backend);
			}
			if (random.chance(0.5)) sendSome();
			if (random.chance(0.25)) continue;
			yield* ctx.sleep(marginUs + (isRestart ? bootUs : 0) + noticeUs, judgeTimer);
			if (isRestart) yield* visits.sendBurst();
			else sendSome();
		}
	}

	/** A retry meets a second crash, however late it comes and whatever a health check said just before. */
	function* crashAtWork(): Task {
		const faults = new DrawnFaults(ctx);
		for (let round = 0; round < atWorkRounds; round++) {
			yield* sleepBetween(ctx, pause);
			const doomed = random.shuffle(backends).slice(1);
			for (const backend of doomed) faults.crashAtWork(backend);
			visits.send();
			yield* ctx.sleep(answerUsMax + marginUs, judgeTimer);
			for (const backend of doomed) faults.restart(backend);
			yield* ctx.sleep(marginUs + bootUs + noticeUs, judgeTimer);
		}
	}

	/** Each crash leaves many requests to time out, so whatever a balancer forgets to release adds up on one backend. */
	function* crashRepeatedly(): Task {
		const crash = { backend: random.pick(backends), faults: new DrawnFaults(ctx) };
		for (let count = 0; count < repeatedCrashes; count++) {
			yield* sleepBetween(ctx, pause);
			crash.faults.crash(crash.backend);
			yield* ctx.sleep(marginUs, judgeTimer);
			yield* visits.sendBurst();
			yield* restart([crash]);
		}
		yield* visits.sendBurst();
	}

	function* boot(): Task {
		const hasOutage = outageUs !== undefined && random.chance(outageRatio);
		yield* visits.sendUntil(untilUs);
		if (hasOutage) {
			yield* sleepBetween(ctx, pause);
			yield* crashForLong(outageUs);
			return;
		}
		for (let round = 0; round < roundCount; round++) {
			yield* sleepBetween(ctx, pause);
			yield* crashAndRestart();
		}
		if (config.crashes !== "also-one-by-one" && config.crashes !== "also-repeated") return;
		if (random.chance(oneByOneRatio)) yield* changeOneByOne();
		else if (random.chance(atWorkRatio)) yield* crashAtWork();
		else if (config.crashes === "also-repeated" && random.chance(repeatedRatio)) yield* crashRepeatedly();
	}

	return { boot, on: visits.on };
}

export const balancingJudgeDefinition: ServiceDefinition = {
	name: balancingJudgeService,
	version: 1,
	names: [...rpcNames, judgeTimer, faultWanted, visitEnded, workDone, ...balancingInvariants.map(({ name }) => name)],
	invariants: balancingInvariants,
	settings,
	configure: (config, lab?: LabContext) => readSettings(balancingJudgeService, settings, config, lab).config,
	start: startJudge,
};
