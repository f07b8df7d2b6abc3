/**
 * Runs jobs under faults on three database nodes (k1 to k3), three worker nodes (m1 to m3) and a user's shell. At the
 * end, a probe node dumps the database so that its contents can be checked.
 */
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { effectKey, type JobRecord } from "../../../src/os/jobs/records.ts";
import { registry as builtInServices } from "../../../src/os/registry.ts";
import { decode, type PlainValue } from "../../../src/shared/codec.ts";
import { bodyOf, kindId, offsetOf, recordNodeWord } from "../../../src/shared/events/event-record.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { lossyLinkModel } from "../kernel/lossy-links.ts";
import { type TinyNode, tinyPlan } from "../kernel/tiny-plan.ts";
import { runWithInvariants } from "../runs/checked-run.ts";
import { fastFilesConfig, type Scenario } from "./files-run.ts";
import { entriesWithPrefix, parseProbeAnswer, probeDefinition } from "./probe.ts";

export interface JobsFaultLab {
	/** Shell commands that the user types, with their times. */
	readonly lines: Scenario;
	/** Fault schedule: timed simulator commands such as `crash m1`. */
	readonly story: Scenario;
	/** Config overrides for the `jobs` service. */
	readonly jobs?: { readonly [option: string]: PlainValue };
	/**
	 * Whether checkpoints go to the distributed file system, on the workers' drives. Otherwise they go to the database.
	 */
	readonly hasFiles: boolean;
	readonly untilUs: number;
	readonly lossRatio?: number;
	/** Probability that a crash leaves an unsynced write half written. */
	readonly tornRatio?: number;
	readonly readErrorRatio?: number;
	/** Capacity of each worker drive. */
	readonly capacityBytes?: number;
}

export interface JobsFaultRun {
	/** Descriptions of everything that went wrong. */
	readonly problems: readonly string[];
	/** The user's shell commands (`line`) and their answers; null if unanswered. */
	readonly exchanges: readonly { readonly line: string; readonly answer: string | null }[];
	/** Number of times that a job recomputed steps because its checkpoint was unavailable. */
	readonly lostCheckpoints: number;
}

export const jobsRegistry = new Map([...builtInServices, ["probe", probeDefinition]]);

export const workerNodes = ["m1", "m2", "m3"] as const;
const databaseNodes = ["k1", "k2", "k3"] as const;

export function jobsPlan(lab: JobsFaultLab): Plan {
	const { hasFiles, lossRatio = 0, tornRatio = 0, readErrorRatio = 0, capacityBytes = 1_000_000 } = lab;
	const disk = {
		drives: 2,
		capacityBytes,
		writeUs: 20,
		readUs: 50,
		syncUs: 1_000,
		bytesPerSecond: 0,
		readErrorRatio,
		tornRatio,
	};
	const storeService = { service: "store", config: fastFilesConfig.store };
	const databaseNode: TinyNode = {
		services: hasFiles
			? [{ service: "files-steward", config: { ...fastFilesConfig.steward, copies: 2 } }, storeService]
			: [storeService],
		disk: { ...disk, drives: 1, capacityBytes: 64_000_000, readErrorRatio: 0 },
		bootDelayUs: 20_000,
	};
	const jobsService = { service: "jobs", config: { beat: "100ms", silence: "400ms", sweep: "500ms", ...lab.jobs } };
	const workerNode: TinyNode = {
		services: hasFiles ? [{ service: "files-blocks", config: fastFilesConfig.blocks }, jobsService] : [jobsService],
		disk,
		bootDelayUs: 20_000,
	};
	const physics = lossyLinkModel(lossRatio);
	const story: Scenario = [
		...lab.lines.map(([atUs, line]) => [atUs, `ask user ${JSON.stringify(line)}`] as const),
		...lab.story,
		[lab.untilUs - 1_000_000, 'ask probe "job/ effect/ jobs/"'],
	];
	return tinyPlan(
		{
			nodes: {
				...Object.fromEntries(databaseNodes.map((name) => [name, databaseNode])),
				...Object.fromEntries(workerNodes.map((name) => [name, workerNode])),
				user: { services: [{ service: "shell", config: {} }] },
				probe: { services: ["probe"] },
			},
			physics,
			story: [...story].sort(([a], [b]) => a - b),
			untilUs: lab.untilUs,
		},
		jobsRegistry,
	);
}

const askedId = kindId("asked");
const askSequenceOffset = offsetOf("asked", "askSequence");
const answeredId = kindId("answered");
const answerSequenceOffset = offsetOf("answered", "askSequence");
const crashedId = kindId("nodeCrashed");
const crashReasonOffset = offsetOf("nodeCrashed", "reason");
const logLineId = kindId("logLine");

class JobsObserver implements EventObserver {
	readonly kindIds = new Set([askedId, answeredId, crashedId, logLineId]);
	/** The user's commands and answers, by request sequence number. */
	readonly exchanges = new Map<number, { readonly line: string; readonly answer: string | null }>();
	readonly problems: string[] = [];
	databaseDump = "";
	lostCheckpoints = 0;
	readonly #plan: Plan;

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	onEvent(words: Int32Array, start: number): void {
		const body = (): string => String(decode(bodyOf(words, start)));
		const node = this.#plan.nodes[words[start + recordNodeWord] as number]?.name;
		if (words[start] === crashedId && words[start + crashReasonOffset] !== 0)
			this.problems.push(`the program of ${node} failed: ${body()}`);
		if (words[start] === askedId && node === "user")
			this.exchanges.set(words[start + askSequenceOffset] as number, { line: body(), answer: null });
		if (words[start] === answeredId && node === "user")
			this.#recordAnswer(words[start + answerSequenceOffset] as number, body());
		if (words[start] === answeredId && node === "probe") this.databaseDump = body();
		if (words[start] === logLineId && body().includes("is not available")) this.lostCheckpoints++;
	}

	#recordAnswer(sequence: number, answer: string): void {
		this.exchanges.set(sequence, { line: this.exchanges.get(sequence)?.line ?? "", answer });
	}
}

/**
 * Checks the probe's database dump: no checkpoint is left, every job is done or killed, each completed step took effect
 * exactly once, and a job that is done completed all its steps.
 */
export function checkFinalState(databaseDump: string): readonly string[] {
	const entries = parseProbeAnswer(databaseDump);
	if (entries === null) return [`no database dump at the end: ${databaseDump || "the probe did not answer"}`];
	const leftovers = entriesWithPrefix(entries, "jobs/").filter(([rest]) => rest !== "last");
	return [
		...leftovers.map(([rest]) => `checkpoint ${rest} was left behind`),
		...entriesWithPrefix<JobRecord>(entries, "job/").flatMap(([, { id, state, done, steps }]) => {
			const effects = (entries[effectKey(id)] as number | undefined) ?? 0;
			return [
				...(state === "done" || state === "killed" ? [] : [`job ${id} is ${state} with ${done} of ${steps} steps`]),
				...(effects === done ? [] : [`job ${id} has done ${done} steps and had ${effects} effects`]),
				...(state !== "done" || done === steps ? [] : [`job ${id} is done with ${done} of ${steps} steps`]),
			];
		}),
	];
}

export function runJobsFaults(lab: JobsFaultLab, seed: number): JobsFaultRun {
	const plan = jobsPlan(lab);
	const observer = new JobsObserver(plan);
	const { invariants } = runWithInvariants({ plan, registry: jobsRegistry, seed }, observer);
	const violations = invariants
		.verdicts()
		.flatMap(({ name, violation }) => (violation === null ? [] : [`${name}: ${violation.description}`]));
	const { exchanges, databaseDump, lostCheckpoints } = observer;
	return {
		problems: [...observer.problems, ...violations, ...checkFinalState(databaseDump)],
		exchanges: [...exchanges.values()],
		lostCheckpoints,
	};
}

/**
 * Time allowed for recovery after the last fault is healed. Covers detecting a crash, the expiry of a file's write
 * lease and of the active metadata server's lease, and the remaining work.
 */
export const jobsRecoveryUsMax = 4_000_000;

/** Valid answers by command prefix. Faults must not be visible to the user. */
const validAnswers: { readonly [line: string]: RegExp } = {
	"run primes 400000": /^there are 33860 primes up to 400000$/,
	"run collatz 8000": /^the longest chain below 8000 starts at 6171 and has 262 numbers$/,
	"run primes 300000": /^there are 25997 primes up to 300000$/,
	"move 1": /^job 1 continues on m\d$|^job 1 has already ended|^job 1 does not exist$/,
	"kill 2": /^job 2 was stopped$|^job 2 has already ended|^job 2 does not exist$/,
	ls: /^no files$/,
};

/** Describes each wrong or missing answer. */
export function wrongAnswers(
	exchanges: readonly { readonly line: string; readonly answer: string | null }[],
): readonly string[] {
	const hasKillCommand = exchanges.some(({ line }) => line === "kill 2");
	return exchanges.flatMap(({ line, answer }) => {
		if (answer === null) return [`${line} was not answered within ${jobsRecoveryUsMax / 1_000_000} s of the healing`];
		const pattern = Object.entries(validAnswers).find(([prefix]) => line.startsWith(prefix))?.[1];
		if (hasKillCommand && line.startsWith("run") && answer === "job 2: stopped by its user") return [];
		return pattern?.test(answer) ? [] : [`${line} was answered ${answer}`];
	});
}
