/** Tells the status sentence what the user of a Unix shell has noticed, and what the cluster has hidden. Pure. */
import type { FactValue } from "../../../shared/fact.ts";
import type { Experience, Narration, QuorumNeed, Reaction, Source } from "../../../shared/narration/narration.ts";
import { RecentMap } from "../../../shared/narration/recent-map.ts";
import { sparesOf } from "../../../shared/plan/spares.ts";
import { pluralise } from "../../../shared/plural.ts";
import { computerOf } from "../../../shared/view/computer-parts.ts";
import { quorumCause } from "../../common/quorum-narration.ts";
import { isRunning } from "../../common/work.ts";
import { copyHeld, copyMoving } from "../../files/fact-names.ts";
import { jobRecorded } from "../../jobs/fact-names.ts";
import { lineTyped } from "../fact-names.ts";
import { watchFullDisks } from "./full-disks.ts";
import { isFinished, Processes, type TaskChange, type TaskRecord } from "./processes.ts";
import {
	describeBacklog,
	describeBackups,
	describeDisplaced,
	describeNewCopies,
	describeStranded,
	describeTakeovers,
	type Handover,
} from "./reactions.ts";

/** What keeps every command from working, besides a lost majority of the name servers. */
function describeObstacle(run: Narration, laptops: readonly number[]): QuorumNeed | null {
	const running = laptops.filter((laptop) => isRunning(run, laptop));
	if (running.length === 0) return { text: "the user has no working terminal", isTotal: true, members: laptops };
	const isInReach = (node: number): boolean =>
		running.some((observer) => run.faults.silencing(node, { observer }) === null);
	const nameServers = run.nodesOf("store").filter((node) => isRunning(run, node));
	if (nameServers.length > 0 && !nameServers.some(isInReach))
		return { text: "the user cannot reach any name server", isTotal: true, members: [], isCutOff: true };
	const machines = run.nodesOf("files-blocks");
	if (machines.length === 0 || machines.some(isInReach)) return null;
	const cause = quorumCause(run, { voters: machines, neededCount: 1 });
	return { text: "no machine with files is in reach", isTotal: false, ...cause };
}

export class ExperienceNarration {
	readonly #run: Narration;
	readonly #laptops: readonly number[];
	readonly #processes: Processes;
	/** By the id of the task. Those that are done stay until the user's next line. */
	readonly #takeovers = new RecentMap<string, Handover>();
	/** The takeovers of a program that has ended. A task delivers its result before its record says that it is done. */
	#unconfirmed = new Map<string, Handover>();
	readonly #backups = new RecentMap<string, Handover>();
	/** By machine and part, the copies that the system has made since the latest fault or repair. */
	readonly #newCopies = new RecentMap<string, { readonly machine: string; isStored: boolean }>();
	/**
	 * The machines that have lost their tasks to others. A task that still seems to be there has ended, just before the
	 * crash that kept its machine from publishing that.
	 */
	readonly #replaced = new Set<string>();
	readonly #offSpares: Set<number>;
	/** Of the machines that run. */
	#coreCount = 0;
	#backlogCount = 0;
	#hasBegun = false;
	#aborted: Experience["aborted"] = null;
	/** The saves that were refused for lack of space. */
	#noSpaceCount = 0;
	#errorCount = 0;
	#hasSucceededSinceError = false;
	/** The user has seen an error of their own, such as a traceback. */
	#hasMadeMistake = false;

	constructor(run: Narration, laptops: readonly number[]) {
		this.#run = run;
		this.#laptops = laptops;
		this.#processes = new Processes(run, (change) => {
			this.#onTask(change);
			if (this.#countBacklog() !== this.#backlogCount) this.#publish();
		});
		this.#offSpares = new Set(sparesOf(run.plan));
		run.onEvent("nodeSwitchedOn", (_event, { node }) => {
			this.#offSpares.delete(node);
			this.#countCores();
			this.#publish();
		});
		this.#countCores();
		run.watchQuorum(() => describeObstacle(run, laptops));
		watchFullDisks(run);
		run.onFact(lineTyped, (line, source) => this.#onLine(line, source));
		run.onFact(jobRecorded, ({ id, state }) => {
			const takeover = this.#unconfirmed.get(id);
			if (takeover === undefined || state !== "done") return;
			this.#takeovers.set(id, { ...takeover, isDone: true });
			this.#publish();
		});
		run.onSpan("files.save", ({ isOk, attributes }, { node }) => {
			if (isOk || !laptops.includes(node) || attributes().error !== "full") return;
			this.#noSpaceCount++;
			this.#publish();
		});
		run.onFault(() => this.#onFault());
		run.onFact(copyMoving, (copy, { name }) => {
			if (!("gone" in copy)) this.#newCopies.set(`${name} ${copy.key}`, { machine: name, isStored: false });
		});
		run.onFact(copyHeld, (copy, { name }) => {
			const newCopy = this.#newCopies.get(`${name} ${copy.key}`);
			if (newCopy === undefined) return;
			newCopy.isStored = !("gone" in copy);
			this.#publish();
		});
		this.#publish();
	}

	#onLine({ state, printed, tookUs = 0 }: FactValue<typeof lineTyped>, { atUs }: Source): void {
		if (state === undefined || printed !== undefined) return;
		this.#hasBegun = true;
		if (state === "refused") this.#hasMadeMistake = true;
		if (state === "ioError") this.#errorCount++;
		if (state === "ioError" || state === "done") this.#hasSucceededSinceError = state === "done";
		if (state === "ioError" || state === "interrupted")
			this.#aborted = { fromUs: Math.max(0, atUs - Math.round(tookUs)), endUs: atUs };
		this.#unconfirmed = new Map([...this.#takeovers].filter(([, { task, isDone }]) => !isDone && !this.#isAlive(task)));
		this.#forget(({ task, isDone }) => (isDone ? state === "running" : !this.#isAlive(task)));
		this.#publish();
	}

	#onFault(): void {
		const run = this.#run;
		const isBack = (name: string): boolean =>
			this.#laptops.some((observer) => run.faults.silencing(run.nodeOf(name), { observer }) === null);
		for (const [id, { from }] of this.#takeovers) if (isBack(from)) this.#takeovers.delete(id);
		for (const machine of this.#replaced) if (isBack(machine)) this.#replaced.delete(machine);
		this.#forget(({ task, isDone }) => isDone || !this.#isAlive(task));
		this.#unconfirmed.clear();
		this.#newCopies.clear();
		this.#countCores();
		this.#publish();
	}

	#onTask({ task, before }: TaskChange): void {
		const { id, owner, helper } = task;
		const { from = "", to = null, reason = "" } = task.task?.handover ?? {};
		if (!isFinished(task) && owner === before?.owner && helper === before.helper) return;
		if (reason === "takeover" && before?.owner === from && this.#isStopped(from)) this.#replaced.add(from);
		const handovers = [this.#takeovers.get(id), this.#backups.get(id)].filter((handover) => handover !== undefined);
		if (task.state === "done") for (const handover of handovers) handover.isDone = true;
		else {
			this.#takeovers.delete(id);
			this.#backups.delete(id);
			const list = reason === "takeover" ? this.#takeovers : this.#backups;
			if (to !== null && reason !== "move" && !isFinished(task)) list.set(id, { task, from, to, isDone: false });
		}
		// Hundreds of tasks start and end without any fault.
		const isStopped = (name: string | null = null): boolean => name !== null && this.#isStopped(name);
		if (handovers.length > 0 || reason !== "" || isStopped(owner) || isStopped(before?.owner)) this.#publish();
	}

	/** The tasks for which no core is left. Any other task that is queued gets its core in a moment. */
	#countBacklog(): number {
		const { running } = this.#processes;
		const surplus = running.reduce((sum, { tasks }) => sum + tasks.size, 0) - this.#coreCount;
		if (surplus <= 0 || this.#coreCount === 0) return 0;
		const queued = running.flatMap(({ tasks }) => [...tasks.values()].filter(({ state }) => state === "queued"));
		return Math.min(surplus, queued.length);
	}

	#countCores(): void {
		const run = this.#run;
		const machines = computerOf(run.plan)?.machines ?? [];
		const isUsable = (node: number): boolean => isRunning(run, node) && !this.#offSpares.has(node);
		this.#coreCount = machines.reduce((sum, { node, cores }) => sum + (isUsable(node) ? cores : 0), 0);
	}

	#isAlive({ id }: TaskRecord): boolean {
		return this.#processes.running.some(({ tasks }) => tasks.has(id));
	}

	#isStopped(machine: string): boolean {
		return !isRunning(this.#run, this.#run.nodeOf(machine));
	}

	#forget(isOutdated: (handover: Handover) => boolean): void {
		for (const handovers of [this.#takeovers, this.#backups])
			for (const [id, handover] of handovers) if (isOutdated(handover)) handovers.delete(id);
	}

	#describeReaction(): Reaction | null {
		const run = this.#run;
		const tasks = this.#processes.running.flatMap((process) => [...process.tasks.values()]);
		const isAbandoned = (owner: string): boolean => this.#isStopped(owner) && !this.#replaced.has(owner);
		const stranded = tasks.filter(
			({ owner, helper }) => owner !== null && isAbandoned(owner) && (helper === null || this.#isStopped(helper)),
		);
		if (stranded.length > 0) return describeStranded(stranded, run);
		const displaced = tasks.filter(({ state, task }) => state === "queued" && task?.handover?.reason === "takeover");
		if (displaced.length > 0 && this.#backlogCount > 0) return describeDisplaced(displaced, run);
		if (this.#takeovers.size > 0) return describeTakeovers([...this.#takeovers.values()], run);
		if (this.#backups.size > 0) return describeBackups([...this.#backups.values()], run);
		const receivers = [...this.#newCopies.values()].flatMap(({ machine, isStored }) => (isStored ? machine : []));
		return receivers.length > 0 ? describeNewCopies(receivers, run) : null;
	}

	#describeUser(): string {
		if (!this.#hasBegun) return "the user has typed nothing yet";
		const allCount = this.#errorCount + this.#noSpaceCount;
		if (allCount === 0) return this.#hasMadeMistake ? "the cluster has caused no error" : "the user has seen no error";
		if (this.#errorCount === 0) return `the user has seen ${pluralise(allCount, '"No space left" error')}`;
		if (this.#noSpaceCount > 0) return `the user has seen ${pluralise(allCount, "error")}`;
		const errors = pluralise(this.#errorCount, "I/O error");
		return this.#hasSucceededSinceError ? `commands work again, after ${errors}` : `the user has seen ${errors}`;
	}

	#publish(): void {
		this.#backlogCount = this.#countBacklog();
		this.#run.setExperience({
			hasBegun: this.#hasBegun,
			text: this.#describeUser(),
			reaction: this.#describeReaction(),
			backlog: this.#backlogCount === 0 ? null : describeBacklog(this.#backlogCount),
			aborted: this.#aborted,
		});
	}
}
