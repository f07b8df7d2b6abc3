/** Tells the status sentence what the user of a Unix shell has noticed, and what the cluster has hidden. Pure. */
import type { FactValue } from "../../../shared/fact.ts";
import type { Experience, Narration, QuorumNeed, Reaction, Source } from "../../../shared/narration/narration.ts";
import { RecentMap } from "../../../shared/narration/recent-map.ts";
import { pluralise } from "../../../shared/plural.ts";
import { quorumCause } from "../../common/quorum-narration.ts";
import { isRunning } from "../../common/work.ts";
import { copyHeld, copyMoving } from "../../files/fact-names.ts";
import { lineTyped } from "../fact-names.ts";
import { watchFullDisks } from "./full-disks.ts";
import { isFinished, Processes, type TaskChange } from "./processes.ts";
import { describeBackups, describeNewCopies, describeStranded, describeTakeovers, type Handover } from "./reactions.ts";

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
	readonly #backups = new RecentMap<string, Handover>();
	/** By machine and part, the copies that the system has made since the latest fault or repair. */
	readonly #newCopies = new RecentMap<string, { readonly machine: string; isStored: boolean }>();
	#hasBegun = false;
	#aborted: Experience["aborted"] = null;
	/** The saves that were refused for lack of space. */
	#noSpaceCount = 0;
	#errorCount = 0;
	#hasSucceededSinceError = false;

	constructor(run: Narration, laptops: readonly number[]) {
		this.#run = run;
		this.#laptops = laptops;
		this.#processes = new Processes(run, (change) => this.#onTask(change));
		run.watchQuorum(() => describeObstacle(run, laptops));
		watchFullDisks(run);
		run.onFact(lineTyped, (line, source) => this.#onLine(line, source));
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

	#onLine({ state, pid, printed, tookUs = 0 }: FactValue<typeof lineTyped>, { atUs }: Source): void {
		if (state === undefined || printed !== undefined) return;
		this.#hasBegun = true;
		if (state === "ioError") this.#errorCount++;
		if (state === "ioError" || state === "done") this.#hasSucceededSinceError = state === "done";
		const isAborted = state === "ioError" || state === "interrupted";
		if (isAborted) this.#aborted = { fromUs: Math.max(0, atUs - Math.round(tookUs)), endUs: atUs };
		this.#forget(({ task, isDone }) => (isDone ? state === "running" : isAborted && task.task?.pid === pid));
		this.#publish();
	}

	#onFault(): void {
		const run = this.#run;
		const isBack = (name: string): boolean =>
			this.#laptops.some((observer) => run.faults.silencing(run.nodeOf(name), { observer }) === null);
		for (const [id, { from }] of this.#takeovers) if (isBack(from)) this.#takeovers.delete(id);
		const { running } = this.#processes;
		this.#forget(({ task, isDone }) => isDone || !running.some(({ tasks }) => tasks.has(task.id)));
		this.#newCopies.clear();
		this.#publish();
	}

	#onTask({ task, before }: TaskChange): void {
		const { id, owner, helper } = task;
		const { from = "", to = null, reason = "" } = task.task?.handover ?? {};
		if (!isFinished(task) && owner === before?.owner && helper === before.helper) return;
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
		const stranded = tasks.filter(
			({ owner, helper }) => owner !== null && this.#isStopped(owner) && (helper === null || this.#isStopped(helper)),
		);
		if (stranded.length > 0) return describeStranded(stranded, run);
		if (this.#takeovers.size > 0) return describeTakeovers([...this.#takeovers.values()], run);
		if (this.#backups.size > 0) return describeBackups([...this.#backups.values()], run);
		const receivers = [...this.#newCopies.values()].flatMap(({ machine, isStored }) => (isStored ? machine : []));
		return receivers.length > 0 ? describeNewCopies(receivers, run) : null;
	}

	#describeUser(): string {
		if (!this.#hasBegun) return "the user has typed nothing yet";
		const allCount = this.#errorCount + this.#noSpaceCount;
		if (allCount === 0) return "the user has seen no error";
		if (this.#errorCount === 0) return `the user has seen ${pluralise(allCount, '"No space left" error')}`;
		if (this.#noSpaceCount > 0) return `the user has seen ${pluralise(allCount, "error")}`;
		const errors = pluralise(this.#errorCount, "I/O error");
		return this.#hasSucceededSinceError ? `commands work again, after ${errors}` : `the user has seen ${errors}`;
	}

	#publish(): void {
		this.#run.setExperience({
			hasBegun: this.#hasBegun,
			text: this.#describeUser(),
			reaction: this.#describeReaction(),
			aborted: this.#aborted,
		});
	}
}
