/**
 * The words of users' programs on a timeline. `node.show` leaves nothing in the log, so the branch is repeated in the
 * sandbox. A run that cannot be repeated exactly, or only with too much computing, has no words.
 */
import type { TimeSpan } from "../../drawing/state-timeline/timeline-data.ts";
import { registry } from "../../os/registry.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { programService } from "../../shared/program/program.ts";
import { programNodesOf, runsModule, runsProcess } from "../../shared/projection/program-nodes.ts";
import { externalCommands } from "../run/external-commands.ts";
import { MeteredEngines } from "../run/metered-engines.ts";
import { isReplayFailure, mayHang, type ReplayedLog, type ReplaySubject, StateReplay } from "../run/state-replay.ts";
import { idOf } from "../session-store/log-location.ts";
import type { ProgramWords } from "./node-histories.ts";
import { encodeShown, ShownFields } from "./shown-fields.ts";
import type { Sliced, TimelineLog } from "./timeline-source.ts";

export const replayedEventsMax = 100_000;
/** For a whole branch, because a handler or `node.show` may use up its budget in every step. It takes about 20 seconds. */
const replayFuelMax = 4_000_000_000;

const shownState: ReplaySubject = {
	kindIds: new Set([idOf.nodeCrashed]),
	read(executor, node) {
		const shown = executor.inspect(node)?.services[programService];
		return shown === undefined ? null : encodeShown(shown);
	},
};

function showingNodesOf(plan: Plan): readonly number[] {
	if (plan.nodes.some(runsProcess) || mayHang(plan, registry)) return [];
	return programNodesOf(plan).filter((node) => !runsModule(plan.nodes[node]));
}

/** Of one branch. The replay of a live run is kept, and continued by the next query. */
export class ProgramStates {
	readonly #nodes: readonly number[];
	readonly #fuelMax: number;
	/** Null if the branch has no words. */
	#fields: ShownFields | null;
	#replay: StateReplay<ShownFields> | null = null;
	/** The replay has matched the log before this time. */
	#checkedUs = 0;
	#engines = new MeteredEngines();
	#isOverLimit = false;

	constructor(plan: Plan, fuelMax = replayFuelMax) {
		this.#nodes = showingNodesOf(plan);
		this.#fuelMax = fuelMax;
		this.#fields = this.#nodes.length === 0 ? null : new ShownFields(plan);
	}

	/** Repeats the branch up to its head, so that every range shows the same field. */
	*catchUp({ source, branch }: TimelineLog): Sliced<void> {
		const { untilUs, eventCount, finished } = source.head(branch);
		if (source.header.detail === "summary") this.close();
		if (eventCount > replayedEventsMax) this.#giveUp();
		if (this.#replay?.adoptCommands(externalCommands(source, branch)) === false) this.#dropReplay();
		while (this.#fields !== null && this.#checkedUs < untilUs) {
			this.#runSlice({ session: source, branch, eventCount }, untilUs);
			yield "";
		}
		if (finished) this.#dropReplay();
	}

	/** The programs may have words, but finding them takes too much. */
	get isOverLimit(): boolean {
		return this.#isOverLimit;
	}

	wordsDuring(range: TimeSpan): ProgramWords {
		return this.#fields?.wordsDuring(range) ?? new Map();
	}

	/** Releases the programs' sandboxes. There are no words afterwards. */
	close(): void {
		this.#dropReplay();
		this.#fields = null;
	}

	#giveUp(): void {
		this.#isOverLimit ||= this.#fields !== null;
		this.close();
	}

	#runSlice(log: ReplayedLog, untilUs: number): void {
		// A live run may still get a command at its head.
		const toUs = untilUs - 1;
		try {
			this.#replay ??= this.#startReplay(log);
			if (this.#replay.advance(log, { fromUs: 0, toUs })) this.#checkedUs = untilUs;
			if (this.#engines.usedFuel > this.#fuelMax) this.#giveUp();
			else if (this.#replay.hasDivergedBy(toUs)) this.close();
		} catch (error) {
			this.close();
			if (!isReplayFailure(error)) throw error;
		}
	}

	#startReplay(log: ReplayedLog): StateReplay<ShownFields> {
		const history = new ShownFields(log.session.plan);
		this.#fields = history;
		this.#checkedUs = 0;
		this.#engines = new MeteredEngines();
		return new StateReplay(log, {
			registry,
			nodes: this.#nodes,
			subject: shownState,
			history,
			nowMs: () => performance.now(),
			sandbox: this.#engines,
		});
	}

	#dropReplay(): void {
		this.#replay?.close();
		this.#replay = null;
	}
}
