/** Measures the time of a shell's line. All machines keep storing blocks, and only some offer their cores. */

import { readBlocksConfig } from "../../../os/files/config.ts";
import { changeBegun } from "../../../os/files/fact-names.ts";
import { readWorkerConfig } from "../../../os/jobs/config.ts";
import { coreUsed, jobRecorded } from "../../../os/jobs/fact-names.ts";
import { pythonProgram } from "../../../os/jobs/records.ts";
import { isLineStart, lineTyped } from "../../../os/shell/fact-names.ts";
import { type MeasureName, questionLimits } from "../../../shared/batch/question.ts";
import { decode } from "../../../shared/codec.ts";
import { formatAttachmentClause } from "../../../shared/command/attachment-clause.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import { bodyOf, kindId, offsetOf, readUs, recordAtWord, recordNodeWord } from "../../../shared/events/event-record.ts";
import { type FactValue, isFact } from "../../../shared/fact.ts";
import { runsUnixShell } from "../../../shared/plan/node-noun.ts";
import type { NodePlan, Plan } from "../../../shared/plan/plan.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatDurationUs, usPerMs, usPerSecond } from "../../../shared/units.ts";
import { configOf, type Method, type Probe, patternsFor, runsService, silenceShells, takeMachines } from "./trial.ts";

/** For a session in which no line has run tasks. */
const exampleLine = "primes 2400000 -j 48";
/** It ends only when the cluster has started, which must not count for the measured line. */
const firstLine = "ls";
const typedFromUs = 5 * usPerSecond;
/** A line that takes longer counts as failed. */
const durationUsMax = 3_600 * usPerSecond;
const defaultPointsMax = 5;
const factNameOffset = offsetOf("factStated", "name");

function computes(node: NodePlan): boolean {
	if (!runsService(node, "jobs") || !runsService(node, "files-blocks")) return false;
	const isAssigned = readWorkerConfig(configOf(node, "jobs")).placement === "assigned";
	return isAssigned && readBlocksConfig(configOf(node, "files-blocks")).cores;
}

class LineProbe implements Probe<"machines"> {
	readonly kindIds = new Set([kindId("factStated")]);
	endUs: number | undefined;
	readonly #plan: Plan;
	readonly #shell: number;
	readonly #watchedNames: ReadonlySet<number>;
	/** The measured line is the last one of the scenario. */
	#linesLeft: number;
	/** Null unless the measured line is running. */
	#lineKey: string | null = null;
	#timeUs: number | null = null;
	#checksum = 0;
	/** The job on each busy core, by node and core. */
	readonly #cores = new Map<string, string>();
	/** The jobs that are main processes of Python programs, by program. */
	readonly #mainJobs = new Map<string, string>();
	/** The main processes that have started a pool. Each keeps its core while it waits. */
	readonly #waitingJobs = new Set<string>();
	#waitingMax = 0;
	#parallelUs = 0;
	#changedUs = 0;

	constructor(plan: Plan) {
		this.#plan = plan;
		this.#shell = plan.nodes.findIndex(runsUnixShell);
		this.#linesLeft = plan.story.length;
		this.#watchedNames = new Set(
			[lineTyped, changeBegun, jobRecorded, coreUsed].map((name) => plan.names.indexOf(name)),
		);
	}

	onEvent(words: Int32Array, start: number): void {
		const nameIndex = words[start + factNameOffset] as number;
		if (!this.#watchedNames.has(nameIndex)) return;
		const fact = { name: this.#plan.names[nameIndex] as string, value: decode(bodyOf(words, start)) };
		const node = words[start + recordNodeWord] as number;
		const atUs = readUs(words, start + recordAtWord);
		this.#advance(atUs);
		if (isFact(fact, lineTyped)) this.#onLine(fact.value, atUs);
		else if (isFact(fact, coreUsed)) this.#onCore(node, fact.value);
		else if (this.#lineKey === null) return;
		else if (isFact(fact, jobRecorded)) this.#onJob(fact.value);
		// What a line writes into files is a part of its answer.
		else if (isFact(fact, changeBegun) && node === this.#shell) this.#checksum += fact.value.checksum;
	}

	#advance(atUs: number): void {
		if (this.#lineKey !== null) {
			const jobs = [...this.#cores.values()];
			const waiting = jobs.filter((job) => this.#waitingJobs.has(job)).length;
			this.#waitingMax = Math.max(this.#waitingMax, waiting);
			if (jobs.length - waiting > 1) this.#parallelUs += atUs - this.#changedUs;
		}
		this.#changedUs = atUs;
	}

	#onLine(line: FactValue<typeof lineTyped>, atUs: number): void {
		if (line.isResult === true) return;
		if (isLineStart(line) && --this.#linesLeft === 0) this.#lineKey = line.key;
		// Nobody types in these runs, and a program would take the next line as its input.
		const needsInput = line.readsInput === true || line.state === "input";
		if (!needsInput && (line.key !== this.#lineKey || line.answer === null)) return;
		if (line.state === "done" && line.status === undefined) this.#timeUs = line.tookUs ?? null;
		this.#checksum += line.checksum ?? 0;
		this.#lineKey = null;
		this.endUs ??= (Math.ceil(atUs / usPerSecond) + 1) * usPerSecond;
	}

	#onCore(node: number, core: FactValue<typeof coreUsed>): void {
		if ("job" in core) this.#cores.set(`${node} ${core.key}`, core.job);
		else this.#cores.delete(`${node} ${core.key}`);
	}

	#onJob({ id, program: name, task }: FactValue<typeof jobRecorded>): void {
		if (name !== pythonProgram || task?.home === undefined) return;
		const { program, process } = task.home;
		if (process === 0) this.#mainJobs.set(program, id);
		const main = this.#mainJobs.get(program);
		if (process > 0 && main !== undefined) this.#waitingJobs.add(main);
	}

	read(): Record<MeasureName<"machines">, number | null> {
		const machines = this.#plan.nodes.filter((node) => node.startsOff !== true && computes(node));
		const cores = machines.reduce((sum, machine) => sum + machine.cores, 0);
		const time = this.#timeUs;
		return {
			time,
			"time on at most one core": time === null ? null : Math.max(0, time - this.#parallelUs),
			cores,
			// A program without a free core lends its own to one task.
			"cores for tasks": Math.max(cores - this.#waitingMax, Math.min(cores, this.#waitingMax)),
			"checksum of the answer": this.#checksum,
			"end of the run": this.endUs ?? this.#plan.untilUs,
		};
	}
}

export const speedUp: Method<"machines"> = {
	offer(base) {
		const running = takeMachines(base, computes, 1).machines.length;
		const countMax = takeMachines(base, computes, Number.POSITIVE_INFINITY).machines.length;
		if (countMax < 2 || !base.plan.nodes.some(runsUnixShell)) return null;
		const powersOfTwo = Array.from({ length: Math.ceil(Math.log2(running)) }, (_, exponent) => 1 << exponent);
		const counts = [...powersOfTwo, running].slice(-defaultPointsMax);
		const isFreePlay = base.plan.freePlay !== undefined;
		return { question: { kind: "machines", counts, isFreePlay, line: exampleLine, earlier: [] }, countMax, seeds: 3 };
	},

	trial(base, { counts, line, earlier }, { count }) {
		if (earlier.length > questionLimits.earlierLines)
			throw new QuorateError("usage", `More than ${questionLimits.earlierLines} lines have changed this run’s files`, {
				advice: "Start a new run, and add only the files that the line needs.",
			});
		const { machines, nodes } = takeMachines(base, computes, Math.max(...counts));
		const idleNames = machines.slice(count).map(({ name }) => name);
		const idle = patternsFor(
			idleNames,
			base.plan.nodes.map(({ name }) => name),
		).map((pattern) => ({ nodes: pattern, service: "files-blocks", config: { cores: "off" } }));
		const shell = required(base.plan.nodes.find(runsUnixShell), "a Unix shell").name;
		// The shell runs the lines one after the other.
		const story = [{ line: firstLine }, ...earlier, { line }].map((typed, position) => {
			const clause = formatAttachmentClause({ attachmentId: "attachment" in typed ? typed.attachment : undefined });
			return `${formatDurationUs(typedFromUs + position * usPerMs)} ask ${shell} ${JSON.stringify(typed.line)}${clause}`;
		});
		const serviceChanges = [...base.cluster.serviceChanges, ...silenceShells(base), ...idle];
		return {
			title: `Tasks run on ${pluralise(count, "machine")}`,
			cluster: { ...base.cluster, nodes, serviceChanges },
			story,
			durationUs: durationUsMax,
		};
	},

	probe: (plan) => new LineProbe(plan),
};
