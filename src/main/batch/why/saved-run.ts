/** The run to explain, and the other runs that can be made from it. Pure. */
import type { ExplainedFault } from "../../../application/batch/explanation.ts";
import {
	isHarmless,
	type ScenarioFault,
	type StoryCommand,
	scenarioFaults,
	storyWith,
} from "../../../core/fault-search/scenario-faults.ts";
import type { RecordedCommand } from "../../../core/kernel.ts";
import { registry } from "../../../os/registry.ts";
import { formatCommand, scenarioLine } from "../../../shared/command/command-grammar.ts";
import { ownerOf } from "../../../shared/command/command-owners.ts";
import { parseRule, plainCommand } from "../../../shared/command/command-rule.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { LabChange } from "./lab-changes.ts";
import type { RunInput } from "./observed-run.ts";

export interface SavedRun {
	readonly plan: Plan;
	readonly labText: string;
	readonly seed: number;
	readonly commands: readonly RecordedCommand[];
	/** Exclusive. */
	readonly untilUs: number;
	readonly eventCount: number;
	readonly digest: string;
}

export type Trial =
	| { readonly kind: "saved" }
	| { readonly kind: "faults"; readonly story: readonly StoryCommand[]; readonly hasHiddenFaults: boolean }
	/** By the index of the change. */
	| { readonly kind: "change"; readonly index: number };

export const savedTrial: Trial = { kind: "saved" };

/** Without a fault, a cluster can do much more work than it did in the saved run. */
const eventGrowthMax = 10;
const eventLimitMin = 2_000_000;

const isTyped = (command: StoryCommand): command is RecordedCommand => "origin" in command && command.origin === "user";

/** The scenario and the commands that were typed during the run, in the kernel's order. */
function wholeStory({ plan, commands, untilUs }: SavedRun): readonly StoryCommand[] {
	return [...plan.story, ...commands.filter(isTyped)]
		.filter(({ atUs }) => atUs < untilUs)
		.sort((a, b) => a.atUs - b.atUs);
}

export function runInputOf(trial: Trial, saved: SavedRun, changes: readonly LabChange[]): RunInput {
	const { plan, seed, commands, untilUs, eventCount, digest } = saved;
	const common = { seed, untilUs, limits: { eventsMax: Math.max(eventLimitMin, eventCount * eventGrowthMax) } };
	// The watchdog's commands refer to handlers of the saved run, so only that run gets them.
	switch (trial.kind) {
		case "saved":
			return { ...common, plan, commands, saved: { eventCount, digest, story: wholeStory(saved) } };
		case "change":
			return { ...common, plan: (changes[trial.index] as LabChange).plan, commands: commands.filter(isTyped) };
		case "faults": {
			const { hiddenFaults: _hiddenFaults, ...withoutHidden } = plan;
			const story = trial.story.filter((command) => !isTyped(command));
			return {
				...common,
				plan: { ...(trial.hasHiddenFaults ? plan : withoutHidden), story },
				commands: trial.story.filter(isTyped),
			};
		}
	}
}

/** One `restart` for several crashes would crash the node of a crash that is left out, so each node gets its own. */
function splitSharedRestarts(story: readonly StoryCommand[], plan: Plan): readonly StoryCommand[] {
	const repairs = scenarioFaults(story, plan, registry).flatMap((fault) => fault.repairs);
	return story.flatMap((command) => {
		const isShared = repairs.indexOf(command) !== repairs.lastIndexOf(command);
		const repair = isShared ? plainCommand(parseRule(command.line, plan), plan) : null;
		if (repair?.kind !== "restart") return [command];
		const source = command.source ?? command;
		return repair.nodes.map((node) => ({
			...command,
			source,
			line: formatCommand({ ...repair, nodes: [node] }, plan),
		}));
	});
}

/** A fault that a trial can leave out. */
export interface Suspect {
	readonly fault: ExplainedFault;
	/** The earliest time at which it can have an effect. */
	readonly atUs: number;
	/** Null for the hidden faults, which are kept or left out together. */
	readonly commands: ScenarioFault | null;
}

export interface Suspects {
	readonly all: readonly Suspect[];
	/** The run with only these faults. */
	trialWith(kept: readonly Suspect[]): Trial;
}

/** @param firedStory replaces the saved story */
export function suspectsOf(saved: SavedRun, firedStory?: readonly StoryCommand[]): Suspects {
	const { plan } = saved;
	const story = splitSharedRestarts(firedStory ?? wholeStory(saved), plan);
	const faults = scenarioFaults(story, plan, registry).filter((fault) => !isHarmless(fault, plan));
	const all = faults.map((commands): Suspect => {
		const { command, repairs } = commands;
		const owner = ownerOf({ origin: "lab", ...(command.source ?? command) }, plan) ?? "scenario";
		return {
			fault: { line: scenarioLine(command), repairs: repairs.map(scenarioLine), owner },
			atUs: command.atUs,
			commands,
		};
	});
	if (plan.hiddenFaults !== undefined) {
		const line = plan.hiddenFaults.length === 1 ? "a hidden fault" : "hidden faults";
		all.push({ fault: { line, repairs: [], owner: "scenario" }, atUs: 0, commands: null });
	}
	return {
		all,
		trialWith(kept) {
			if (firedStory === undefined && kept.length === all.length) return savedTrial;
			return {
				kind: "faults",
				story: storyWith(story, { all: faults, kept: kept.flatMap(({ commands }) => commands ?? []) }),
				hasHiddenFaults: kept.some(({ commands }) => commands === null),
			};
		},
	};
}
