/**
 * The judge of the exercise on a replicated register. It sends bursts of concurrent requests, and changes the faults
 * in the middle of some. All bursts are drawn alike, so a program cannot tell which one will meet a fault. Between
 * bursts, it sometimes sends single requests to a node that it isolates in the middle of them. A program
 * that stalls or refuses avoids most of this, so many runs begin with an opening that waits for it.
 */
import type { NodeContext, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import type { RequestBody } from "../maelstrom/fact-names.ts";
import { workloads } from "../maelstrom/workloads.ts";
import { DrawnFaults } from "./drawn-faults.ts";
import { faultWanted } from "./fact-names.ts";
import { allOf, judgeTimer, ms, sleepBetween } from "./judging.ts";
import {
	answerTimeoutUs,
	recoveryUs,
	registerInvariants,
	registerJudgeService,
	registerJudgeSettings as settings,
} from "./register-invariants.ts";
import { WorkloadRequests, workloadRequestNames } from "./workload-requests.ts";

const sendersPerBurst = 4;
const requestsPerSenderMax = 6;
const keyCount = 2;
const keysMax = 1_000;
/** After a long pause, the program must answer. It includes the boot of a restarted node. */
const longPause = { minUs: recoveryUs + 150 * ms, maxUs: recoveryUs + 600 * ms };
const shortPause = { minUs: 10 * ms, maxUs: 500 * ms };
/** In the lab, a request's first round trip to the other nodes ends in this time, and its second begins. */
const interruptionDelay = { minUs: 2 * ms, maxUs: 7 * ms };
const interruptionRatio = 0.4;
const restartRatio = 0.5;
const gapAfterRestart = { minUs: 20 * ms, maxUs: 50 * ms };
const gapAfterRepair = { minUs: 2 * ms, maxUs: 50 * ms };
const openingRatio = 0.6;
const retryGap = { minUs: 100 * ms, maxUs: 300 * ms };
/**
 * In the lab, a delayed node's messages take 60 ms, so a write's value is in transit at this time. A program that stalls
 * before its work shifts it.
 */
const delayedInterruption = { minUs: 75 * ms, maxUs: 115 * ms };
/** The duration of a write that does not stall. */
const promptWriteUs = 20 * ms;
/** The other interruptions are not shifted, for a program that stalls after its work. */
const lateInterruptionRatio = 0.75;

/** A kind that is listed twice is drawn twice as often. */
const faultKinds = ["crash", "crash", "isolate", "isolate", "cut", "restartAll", "restartAll"] as const;

class RegisterJudge implements Service {
	readonly on: WorkloadRequests["on"];
	readonly #ctx: NodeContext;
	readonly #nodes: readonly string[];
	readonly #isPatient: boolean;
	readonly #requests: WorkloadRequests;
	readonly #faults: DrawnFaults;
	#fastestWriteUs = Number.POSITIVE_INFINITY;

	constructor(ctx: NodeContext, { nodes, opening }: ConfigOf<typeof settings>) {
		this.#ctx = ctx;
		this.#nodes = nodes;
		this.#isPatient = opening === "patient";
		this.#requests = new WorkloadRequests(ctx, workloads["lin-kv"], answerTimeoutUs);
		this.#faults = new DrawnFaults(ctx);
		this.on = this.#requests.on;
	}

	*boot(): Task {
		const ctx = this.#ctx;
		const keys = Array.from({ length: keyCount }, () => ctx.random.below(keysMax));
		if (this.#isPatient && ctx.random.chance(openingRatio)) yield* this.#sendOpening(ctx.random.pick(keys));
		for (;;) {
			yield* sleepBetween(ctx, ctx.random.chance(0.35) ? longPause : shortPause);
			const key = ctx.random.pick(keys);
			const burst = this.#sendBurst(key);
			// A fault excuses the requests that it overlaps, so the other bursts end before the next fault.
			if (ctx.random.chance(0.5)) {
				yield* burst;
				if (ctx.random.chance(interruptionRatio)) yield* this.#sendAroundIsolation(key);
				else if (ctx.random.chance(restartRatio)) yield* this.#sendAroundRestart(key);
			} else {
				ctx.spawn(burst);
				yield* sleepBetween(ctx, { minUs: 1 * ms, maxUs: 150 * ms });
				yield* this.#changeFaults();
			}
		}
	}

	/** Each step waits for the program, so neither a slow answer nor a refusal avoids the fault that follows. */
	*#sendOpening(key: number): Task {
		const [asked, helping, absent] = this.#ctx.random.shuffle(this.#nodes);
		if (asked === undefined || helping === undefined || absent === undefined) return;
		const read = () => ({ type: "read", key });
		const write = () => this.#drawWrite(key);
		yield* sleepBetween(this.#ctx, shortPause);
		// The second write improves the estimate of a write's duration.
		if (!(yield* this.#insist(helping, write)) || !(yield* this.#insist(asked, write))) return;
		this.#faults.mute(asked);
		if (yield* this.#send(asked, write())) yield* this.#insist(helping, read);
		yield* this.#interruptWrite(asked, key);
		// The read may find that write on one node only. What it returns must survive that node's loss and a restart.
		this.#faults.isolate(absent);
		if (yield* this.#insist(asked, read)) {
			if (this.#ctx.random.chance(restartRatio)) yield* this.#restartWithout(asked);
			else this.#faults.isolate(asked);
			yield* this.#insist(absent, read);
		}
		yield* this.#repair();
	}

	/** Delays the node's messages, because its clock makes a long stall vary by more than their usual latency. */
	*#interruptWrite(node: string, key: number): Task {
		const ctx = this.#ctx;
		const stallUs = ctx.random.chance(lateInterruptionRatio) ? Math.max(0, this.#fastestWriteUs - promptWriteUs) : 0;
		const delay = { minUs: stallUs + delayedInterruption.minUs, maxUs: stallUs + delayedInterruption.maxUs };
		yield* this.#repair();
		this.#faults.delay(node);
		yield* allOf<unknown>(ctx, [this.#send(node, this.#drawWrite(key)), this.#isolateAfter(node, delay)]);
		yield* this.#repair();
	}

	/**
	 * Repeats a request until the program has had its time to recover.
	 * @returns whether the server answered
	 */
	*#insist(server: string, drawRequest: () => RequestBody): Task<boolean> {
		const ctx = this.#ctx;
		const endUs = ctx.monoUs() + longPause.minUs;
		for (;;) {
			const isLast = ctx.monoUs() >= endUs;
			if (yield* this.#send(server, drawRequest())) return true;
			if (isLast) return false;
			yield* sleepBetween(ctx, retryGap);
		}
	}

	*#changeFaults(): Task {
		const ctx = this.#ctx;
		if (this.#faults.current !== null) {
			this.#faults.repair();
			if (ctx.random.chance(0.4)) return;
			yield* sleepBetween(ctx, gapAfterRepair);
		}
		const kind = ctx.random.pick(faultKinds);
		if (kind === "restartAll") this.#faults.restartAll();
		else if (kind === "cut") this.#faults.cut(ctx.random.shuffle(this.#nodes).slice(0, 2));
		else this.#faults[kind](ctx.random.pick(this.#nodes));
	}

	/** Orders of events that the bursts hardly ever produce, because their other requests spread each value. */
	*#sendAroundIsolation(key: number): Task {
		const [isolated, other] = this.#ctx.random.shuffle(this.#nodes);
		if (isolated === undefined || other === undefined) return;
		const read = { type: "read", key };
		// A value may stay on one node, where a read finds it and then loses its write-back.
		if (yield* this.#sendAndIsolate(isolated, this.#drawWrite(key))) yield* this.#send(other, read);
		if (yield* this.#sendAndIsolate(isolated, read)) yield* this.#send(other, read);
		// The node misses a write, and must still give its own next write a later version, whatever its clock says.
		if (!(yield* this.#send(other, this.#drawWrite(key)))) return;
		this.#faults.setClockBack(isolated);
		yield* this.#repair();
		if (!(yield* this.#send(isolated, this.#drawWrite(key)))) return;
		// That write must already be on the disk of another node.
		if (this.#ctx.random.chance(0.5)) yield* this.#restartWithout(isolated);
		yield* this.#send(other, read);
	}

	/** Two nodes answer a request while the third is isolated. Each of them must then have the value on its disk. */
	*#sendAroundRestart(key: number): Task {
		const { random } = this.#ctx;
		const [asked, helping, absent] = random.shuffle(this.#nodes);
		if (asked === undefined || helping === undefined || absent === undefined) return;
		const read = { type: "read", key };
		// After an interrupted write, it is the read's write-back that makes the value last.
		const usesWriteBack = random.chance(0.5);
		if (usesWriteBack) yield* this.#sendAndIsolate(asked, this.#drawWrite(key));
		else yield* this.#repair();
		// However long a node has held a value, it may still be the only one.
		if (usesWriteBack && random.chance(0.3)) yield* sleepBetween(this.#ctx, longPause);
		this.#faults.isolate(absent);
		if (!(yield* this.#send(asked, usesWriteBack ? read : this.#drawWrite(key)))) return;
		yield* this.#restartWithout(usesWriteBack ? asked : helping);
		yield* this.#send(absent, read);
	}

	/** Leaves the next request with the disks of the other nodes. */
	*#restartWithout(node: string): Task {
		this.#faults.isolate(node);
		this.#faults.restartAll();
		yield* sleepBetween(this.#ctx, gapAfterRestart);
	}

	*#repair(): Task {
		this.#faults.repair();
		yield* sleepBetween(this.#ctx, gapAfterRepair);
	}

	#drawWrite(key: number): RequestBody {
		return { type: "write", key, value: this.#requests.drawValue() };
	}

	/** @returns whether the server answered */
	*#sendAndIsolate(server: string, request: RequestBody): Task<boolean> {
		const ctx = this.#ctx;
		yield* this.#repair();
		const [isAnswered] = yield* allOf<unknown>(ctx, [
			this.#send(server, request),
			this.#isolateAfter(server, interruptionDelay),
		]);
		return isAnswered === true;
	}

	*#isolateAfter(node: string, delay: typeof interruptionDelay): Task {
		yield* sleepBetween(this.#ctx, delay);
		this.#faults.isolate(node);
	}

	/** @returns whether the server answered */
	*#send(server: string, request: RequestBody): Task<boolean> {
		const askedUs = this.#ctx.monoUs();
		const isAnswered = yield* this.#requests.send(server, request);
		if (isAnswered && request.type === "write")
			this.#fastestWriteUs = Math.min(this.#fastestWriteUs, this.#ctx.monoUs() - askedUs);
		// The checker takes a reply and a request at the same time for concurrent, and would allow a stale answer.
		yield* this.#ctx.sleep(1, judgeTimer);
		return isAnswered;
	}

	#sendBurst(key: number): Task<unknown> {
		const senders = Array.from({ length: sendersPerBurst }, () => this.#sendInTurn(key));
		return allOf(this.#ctx, senders);
	}

	/** Each request follows the reply to the previous one at once, when a stale answer is most likely. */
	*#sendInTurn(key: number): Task {
		const ctx = this.#ctx;
		yield* sleepBetween(ctx, { minUs: 0, maxUs: 10 * ms });
		for (let count = 1 + ctx.random.below(requestsPerSenderMax); count > 0; count--) {
			const { action, target } = this.#faults.current ?? {};
			const server = ctx.random.pick(this.#nodes);
			// A request to a crashed node would show nothing, and keep this sender waiting.
			if (action === "crash" && server === target) continue;
			const request = ctx.random.chance(0.65) ? { type: "read", key } : this.#drawWrite(key);
			if (!(yield* this.#send(server, request))) return;
		}
	}
}

export const registerJudgeDefinition: ServiceDefinition = {
	name: registerJudgeService,
	version: 1,
	title: "Register judge",
	category: "internal",
	summary: "Draws requests and faults for nodes that run a program, and judges whether they act as one register.",
	names: [...workloadRequestNames, judgeTimer, faultWanted, ...registerInvariants.map(({ name }) => name)],
	invariants: registerInvariants,
	settings,
	configure: (config, lab?: LabContext) => readSettings(registerJudgeService, settings, config, lab).config,
	start: (ctx, config: ConfigOf<typeof settings>) => new RegisterJudge(ctx, config),
};
