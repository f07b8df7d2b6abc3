/**
 * Follows the user through a lab's experiments that have steps. An experiment is offered only in a state to which its
 * own steps and those before it lead, because its promise has been tested only there. Pure.
 */
import { type Command, commandKinds, repairKindOf } from "../../../../shared/command/command.ts";
import { slotsEndedBy } from "../../../../shared/command/fault-slots.ts";
import {
	fulfils,
	isRequest,
	parseStep,
	type StepPattern,
	stepSettingsOf,
} from "../../../../shared/command/step-pattern.ts";
import type { ActiveFault } from "../../../../shared/health/active-faults.ts";
import type { Experiment } from "../../../../shared/plan/free-play.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { singleFaults } from "../status/fault-groups.ts";

export interface UserCommand {
	readonly command: Command;
	/** Just before the command. Needed only if a step names the leader. */
	readonly leaders: readonly number[];
}

export type Offer =
	| { readonly kind: "experiment"; readonly index: number }
	/** The experiment's promise does not cover this fault. */
	| { readonly kind: "withheld"; readonly fault: ActiveFault }
	| { readonly kind: "allTried" };

interface ParsedExperiment {
	/** Each step with its alternatives. */
	readonly steps: readonly (readonly StepPattern[])[];
	readonly needs: readonly StepPattern[];
	readonly excludedSlots: readonly string[];
}

/** The user's commands by slot. */
type Settings = ReadonlyMap<string, readonly UserCommand[]>;

const repairKinds = new Set([...commandKinds.map(repairKindOf), "healAll"]);
const isRepair = ({ kind }: Command): boolean => repairKinds.has(kind);
const isLasting = (command: Command): boolean => !isRepair(command) && !isRequest(command);
const isFault = ({ targets }: StepPattern): boolean => targets.every(isLasting);
const slotsOf = (commands: readonly Command[]): readonly string[] =>
	commands.flatMap(stepSettingsOf).map(({ slot }) => slot);

function parseExperiment({ steps = [], needs = [], without = [] }: Experiment, plan: Plan): ParsedExperiment {
	const parse = (text: string): StepPattern => parseStep(text, plan);
	return {
		steps: steps.map((alternatives) => alternatives.map(parse)),
		needs: needs.map(parse),
		excludedSlots: slotsOf(without.flatMap((text) => parse(text).targets)),
	};
}

/** The pattern's targets that the user has hit, up to its count. */
function findHits({ targets, count, needsLeader }: StepPattern, settings: Settings): readonly Command[] {
	const isAimed = ({ command, leaders }: UserCommand): boolean =>
		!needsLeader || ("nodes" in command && command.nodes.every((node) => leaders.includes(node)));
	const isHit = (target: Command): boolean =>
		stepSettingsOf(target).every(({ slot, command: wanted }) =>
			settings.get(slot)?.some((given) => fulfils(given.command, wanted) && isAimed(given)),
		);
	return targets.filter(isHit).slice(0, count ?? targets.length);
}

const isMet = (pattern: StepPattern, settings: Settings): boolean =>
	findHits(pattern, settings).length === (pattern.count ?? pattern.targets.length);

export class ExperimentProgress {
	readonly #experiments: readonly ParsedExperiment[];
	#index = 0;
	/** The user's faults that no command has ended; one for each slot. */
	readonly #faults = new Map<string, readonly UserCommand[]>();
	/** For each of these that a finished experiment asked for, the index of that experiment. */
	readonly #askedBy = new Map<string, number>();
	/** The requests and repairs since the present experiment began. */
	readonly #recent = new Map<string, readonly UserCommand[]>();

	constructor(plan: Plan) {
		this.#experiments = (plan.experiments ?? []).map((experiment) => parseExperiment(experiment, plan));
	}

	get needsLeaders(): boolean {
		return this.#experiments.some(({ steps }) => steps.flat().some(({ needsLeader }) => needsLeader));
	}

	/** Feed it the user's plain commands in log order. */
	take({ command, leaders }: UserCommand): void {
		const settings = stepSettingsOf(command);
		const repaired = isRepair(command) ? settings.map(({ slot }) => slot) : [];
		for (const slot of [...repaired, ...slotsEndedBy(command, this.#faults.keys())]) {
			this.#faults.delete(slot);
			this.#askedBy.delete(slot);
		}
		for (const { slot, command: part } of settings) {
			if (isLasting(command)) this.#faults.set(slot, [{ command: part, leaders }]);
			else this.#recent.set(slot, [...(this.#recent.get(slot) ?? []), { command: part, leaders }]);
		}
		// A single experiment stays, so that its promise can be read while it comes true.
		if (this.#experiments.length > 1) this.#advance();
		this.#retreat();
	}

	/** @param activeFaults after the last command */
	offer(activeFaults: readonly ActiveFault[]): Offer {
		const current = this.#experiments[this.#index];
		if (current === undefined) return { kind: "allTried" };
		const own = new Set(this.#ownSlots(current));
		const isStraySlot = (slot: string): boolean =>
			this.#askedBy.has(slot) ? current.excludedSlots.includes(slot) : this.#faults.has(slot) && !own.has(slot);
		const isStray = (fault: ActiveFault): boolean =>
			singleFaults([fault]).every(({ slots }) => slots.some(isStraySlot));
		const fault = activeFaults.find(isStray) ?? singleFaults(activeFaults).find(isStray);
		return fault === undefined ? { kind: "experiment", index: this.#index } : { kind: "withheld", fault };
	}

	/** A step that names its targets also counts those that were down already, as in a rack. */
	#settingsFor(pattern: StepPattern): Settings {
		if (!isFault(pattern)) return this.#recent;
		const isEarlier = (slot: string): boolean => this.#askedBy.has(slot);
		if (pattern.count === null && !slotsOf(pattern.targets).every(isEarlier)) return this.#faults;
		return new Map([...this.#faults].filter(([slot]) => !isEarlier(slot)));
	}

	#findDone(step: readonly StepPattern[]): StepPattern | undefined {
		return step.find((pattern) => isMet(pattern, this.#settingsFor(pattern)));
	}

	/** Includes a step that is under way, such as a slider that has not reached its end, unless there is a choice. */
	#ownSlots({ steps }: ParsedExperiment): readonly string[] {
		return steps.flatMap((step) => {
			const pattern = step.length === 1 ? step[0] : this.#findDone(step);
			if (pattern === undefined || !isFault(pattern)) return [];
			return slotsOf(pattern.count === null ? pattern.targets : findHits(pattern, this.#settingsFor(pattern)));
		});
	}

	#attribute(slots: readonly string[], index: number): void {
		for (const slot of slots) if (!this.#askedBy.has(slot)) this.#askedBy.set(slot, index);
	}

	#advance(): void {
		const current = this.#experiments[this.#index];
		if (current === undefined || !current.steps.every((step) => this.#findDone(step) !== undefined)) return;
		this.#attribute(this.#ownSlots(current), this.#index);
		this.#index++;
		this.#recent.clear();
		this.#advance();
	}

	/** Returns to the experiment that causes a fault which the present one needs, and the user has repaired. */
	#retreat(): void {
		const current = this.#experiments[this.#index];
		if (current === undefined || this.#index === 0 || current.needs.every((need) => isMet(need, this.#faults))) return;
		const repairs = current.steps.flat().filter(({ targets }) => targets.every(isRepair));
		if (repairs.some((pattern) => findHits(pattern, this.#recent).length > 0)) return;
		this.#index--;
		this.#recent.clear();
		for (const [slot, index] of this.#askedBy) if (index >= this.#index) this.#askedBy.delete(slot);
		const needed = this.#experiments[this.#index]?.needs.flatMap((need) => findHits(need, this.#faults)) ?? [];
		this.#attribute(slotsOf(needed), this.#index - 1);
		this.#retreat();
	}
}
