/**
 * Runs a plan at real-time pace, with a real process for each node that has the service `process`, and records their
 * output. The result is an ordinary plan, which repeats the run without them. Only `quorate test --bin` may import this
 * folder. Thread: main.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import type { EventObserver } from "../../core/log-sink.ts";
import type { NodeContext, PlainValue, ServiceDefinition } from "../../core/node-api.ts";
import { processDefinition } from "../../os/process/process.ts";
import { type ProcessBoot, processService } from "../../os/process/recording.ts";
import { registry } from "../../os/registry.ts";
import { parseRule } from "../../shared/command/command-rule.ts";
import { QuorateError } from "../../shared/errors.ts";
import { kindId, readUs, recordAtWord, recordNodeWord } from "../../shared/events/event-record.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { CommandLine } from "./child.ts";
import { resolveCommand } from "./command-file.ts";
import { LiveNode } from "./live-node.ts";
import { NodeProcess, type ProcessLimits, processLimits } from "./node-process.ts";
import { type Lag, Pace, stepUsMax } from "./pace.ts";

export interface RecordOptions extends CommandLine {
	readonly plan: Plan;
	readonly seed: number;
	/**
	 * Ends the recording early. The caller must handle signals: being in groups of their own, the processes do not get
	 * them.
	 */
	readonly signal?: AbortSignal | undefined;
	/** See the events as they happen. */
	readonly observers?: readonly EventObserver[];
	readonly limits?: Partial<ProcessLimits>;
}

/** Something that Quorate did to the run, and for which the program is not to blame. */
export type Interference =
	| ({ readonly kind: "lag" } & Lag)
	| { readonly kind: "recordingFull"; readonly sinceUs: number; readonly bytesMax: number };

export interface ProcessRecording {
	readonly plan: Plan;
	/** The exclusive end of the recording if it was aborted, or else null. With 0, nothing was recorded. */
	readonly abortedUs: number | null;
	/** The first, if any. */
	readonly interference: Interference | null;
}

const lagNote = "Simulation time has fallen behind real time, so the timers of this process seem to fire early.";
const silenceUsMax = 5_000_000;
const ownClock = "real processes use this computer's clock";
/** The reason for each kind of command. */
const unsupportedFaults: ReadonlyMap<string, string> = new Map([
	["slow", ownClock],
	["clockStep", ownClock],
	["clockDrift", ownClock],
	...(process.platform === "win32" ? [["pause", "Windows has no signal that pauses a process"] as const] : []),
]);

interface Boot {
	readonly name: string;
	readonly node: LiveNode;
	readonly incarnation: number;
	readonly atUs: number;
	isUp: boolean;
}

class ProcessRun {
	readonly #options: RecordOptions;
	readonly #limits: ProcessLimits;
	readonly #servers: readonly string[];
	readonly #recorded = { bytes: 0 };
	readonly #processes: NodeProcess[] = [];
	/** Started before simulation time, for the first boot of each node. */
	readonly #firstProcesses = new Map<string, NodeProcess>();
	readonly #boots: Boot[] = [];
	readonly #bootTimesUs = new Map<string, number>();
	#error: unknown = null;
	#interference: Interference | null = null;

	constructor(options: RecordOptions) {
		this.#options = options;
		this.#limits = { ...processLimits, ...options.limits };
		this.#servers = options.plan.nodes
			.filter(({ services }) => services.some(({ service }) => service === processService))
			.map(({ name }) => name);
	}

	async run(): Promise<ProcessRecording> {
		for (const name of this.#servers) this.#firstProcesses.set(name, this.#startProcess(name));
		const pace = new Pace(performance.now());
		// A process that calls a service or a peer before it answers init needs the network.
		while (
			!this.#processes.every(({ isInitialised, hasSent }) => isInitialised || hasSent) &&
			!this.#processes.some(({ hasEnded }) => hasEnded)
		) {
			if (!(await this.#wait())) return { plan: this.#options.plan, abortedUs: 0, interference: null };
			this.#takeStep(pace, 0);
		}
		const kernel = this.#createKernel();
		try {
			const abortedUs = await this.#simulate(kernel);
			return { plan: this.#recordedPlan(abortedUs), abortedUs, interference: this.#interference };
		} finally {
			kernel.close();
		}
	}

	readonly kill = (): void => {
		for (const { child } of this.#processes) child.kill();
	};

	async stop(): Promise<void> {
		this.kill();
		await Promise.all(this.#processes.map(({ child }) => child.ended));
	}

	/** @returns false if the recording has been aborted */
	async #wait(): Promise<boolean> {
		await sleep(1);
		if (this.#error !== null) throw this.#error;
		return this.#options.signal?.aborted !== true;
	}

	/** @returns the length of the step */
	#takeStep(pace: Pace, atUs: number): number {
		const stepUs = pace.step({ wallMs: performance.now(), atUs });
		for (const started of this.#processes) started.age(stepUs);
		return stepUs;
	}

	#noticeInterference({ lag }: Pace, atUs: number): void {
		if (this.#interference?.kind === "recordingFull") return;
		const bytesMax = this.#limits.recordingBytes;
		if (lag !== null) {
			if (this.#interference === null) for (const started of this.#processes) started.note(lagNote);
			this.#interference = { kind: "lag", ...lag };
		} else if (this.#recorded.bytes > bytesMax) this.#interference = { kind: "recordingFull", sinceUs: atUs, bytesMax };
	}

	#startProcess(name: string): NodeProcess {
		const { plan } = this.#options;
		const addresses = plan.nodes.map((node) => node.name);
		const shared = { commandLine: this.#options, servers: this.#servers, addresses, recorded: this.#recorded };
		const started = new NodeProcess({ ...shared, name, limits: this.#limits });
		this.#processes.push(started);
		void started.child.ended.then((error) => {
			this.#error ??= error;
		});
		return started;
	}

	#bootNode(ctx: NodeContext): LiveNode {
		const { name } = ctx.self;
		try {
			const node = new LiveNode(
				ctx,
				(ctx.incarnation === 1 ? this.#firstProcesses.get(name) : undefined) ?? this.#startProcess(name),
			);
			this.#boots.push({
				name,
				node,
				incarnation: ctx.incarnation,
				atUs: this.#bootTimesUs.get(name) ?? 0,
				isUp: true,
			});
			return node;
		} catch (error) {
			// The kernel would only crash the node.
			this.#error ??= error;
			throw error;
		}
	}

	#createKernel(): Kernel {
		const { plan, seed } = this.#options;
		const live: ServiceDefinition = { ...processDefinition, start: (ctx) => this.#bootNode(ctx) };
		const kernel = new Kernel({
			plan,
			seed,
			executor: new InlineExecutor(new Map([...registry, [processService, live]])),
		});
		const bootedId = kindId("nodeBooted");
		const crashedId = kindId("nodeCrashed");
		const pausedId = kindId("nodePaused");
		kernel.log.observe({
			kindIds: new Set([bootedId, crashedId, pausedId, kindId("nodeResumed")]),
			onEvent: (words, start) => {
				const name = plan.nodes[words[start + recordNodeWord] as number]?.name ?? "";
				if (words[start] === bootedId) this.#bootTimesUs.set(name, readUs(words, start + recordAtWord));
				else if (words[start] === crashedId) this.#onCrash(name);
				else this.#processOf(name)?.setPaused(words[start] === pausedId);
			},
		});
		for (const observer of this.#options.observers ?? []) kernel.log.observe(observer);
		return kernel;
	}

	#processOf(name: string): NodeProcess | undefined {
		return this.#boots.findLast((boot) => boot.name === name)?.node.process ?? this.#firstProcesses.get(name);
	}

	#onCrash(name: string): void {
		this.#firstProcesses.get(name)?.child.kill();
		for (const boot of this.#boots.filter((candidate) => candidate.name === name)) {
			boot.isUp = false;
			boot.node.process.child.kill();
		}
	}

	/**
	 * Ends at the plan's end, or at the first failure of a process.
	 * @returns the time at which it was aborted, if it was
	 */
	async #simulate(kernel: Kernel): Promise<number | null> {
		const { untilUs } = this.#options.plan;
		const pace = new Pace(performance.now());
		while (kernel.nowUs < untilUs && !this.#boots.some(({ node }) => node.hasFailed)) {
			if (!(await this.#wait())) return kernel.nowUs;
			const stepUs = this.#takeStep(pace, kernel.nowUs);
			this.#noticeInterference(pace, kernel.nowUs);
			const running = this.#boots.filter(({ isUp }) => isUp).map(({ node }) => node);
			// Time stands still until the stderr of a failed process is complete.
			if (running.some(({ process }) => process.hasFailed && !process.hasEnded)) continue;
			const isLastChance = kernel.nowUs + 2 * stepUsMax >= untilUs;
			if (!this.#failIfSilent(running, isLastChance ? Math.min(silenceUsMax, untilUs / 2) : silenceUsMax))
				kernel.advance({ untilUs: Math.min(untilUs, kernel.nowUs + stepUs) });
		}
		return null;
	}

	/** A single node may have reasons not to answer, but not the whole cluster. */
	#failIfSilent(running: readonly LiveNode[], ageUsMax: number): boolean {
		if (this.#processes.some(({ hasSent }) => hasSent) || running.some(({ process }) => process.hasFailed))
			return false;
		const silent = running.find(({ requestAgeUs }) => requestAgeUs > ageUsMax);
		silent?.process.failAsSilent();
		return silent !== undefined;
	}

	#recordedPlan(abortedUs: number | null): Plan {
		const { plan } = this.#options;
		const endUs = abortedUs ?? plan.untilUs;
		const failed = this.#boots.find(({ node }) => node.hasFailed);
		const configOf = (name: string): PlainValue => {
			const boots = this.#boots.filter((boot) => boot.name === name);
			if (failed !== undefined && boots.at(-1)?.isUp === true)
				boots.at(-1)?.node.recordNote(`Quorate stopped this process, because ${failed.name} failed.`);
			const recorded = boots.map(
				({ node, incarnation, atUs }): ProcessBoot => ({
					incarnation,
					batches: node.batches,
					endLocalUs: endUs - atUs,
				}),
			);
			return { boots: recorded } as unknown as PlainValue;
		};
		const nodes = plan.nodes.map((node) => ({
			...node,
			services: node.services.map((entry) =>
				entry.service === processService ? { ...entry, config: configOf(node.name) } : entry,
			),
		}));
		return { ...plan, nodes };
	}
}

/**
 * A process that exits, or breaks the protocol or a limit, crashes its node in the returned plan. No process outlives
 * the call.
 * @throws QuorateError `usage` if the command cannot be started or the scenario has a fault that a process cannot
 * suffer
 */
export async function recordProcesses(options: RecordOptions): Promise<ProcessRecording> {
	const { plan, command } = options;
	for (const { line } of plan.story) {
		const reason = unsupportedFaults.get(parseRule(line, plan).template.kind);
		if (reason !== undefined) throw new QuorateError("usage", `"${line}" is not possible with --bin: ${reason}`);
	}
	const run = new ProcessRun({ ...options, command: resolveCommand(command) });
	process.on("exit", run.kill);
	try {
		return await run.run();
	} finally {
		await run.stop();
		process.off("exit", run.kill);
	}
}
