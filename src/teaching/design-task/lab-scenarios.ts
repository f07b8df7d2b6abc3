/** Reads the faults of a lab's scenario and of its breaking variants, and groups them into episodes. Pure. */

import type { Catalogue, Outline } from "../../lab-editor/model.ts";
import { forecastScenario, isRepairing } from "../../lab-editor/scenario/dry-run.ts";
import { readScenario, type Scenario } from "../../lab-editor/scenario/scenario.ts";
import { type Command, descriptors } from "../../shared/command/command.ts";
import { resolveTemplate } from "../../shared/command/command-resolution.ts";
import type { LabDescription } from "../../shared/lab/describe.ts";
import type { Plan } from "../../shared/plan/plan.ts";

export interface TimedFault {
	readonly atUs: number;
	/** Until the scenario repairs it; null if it never does. */
	readonly durationUs: number | null;
	readonly command: Command;
}

/** Faults that overlap in time, and so may do their damage only together. */
export interface Episode {
	readonly id: string;
	/** The variant's title; null for the lab's own scenario. */
	readonly variant: string | null;
	/** The plan that the commands refer to. A variant can have other nodes than the lab. */
	readonly plan: Plan;
	/** In order of time. */
	readonly faults: readonly TimedFault[];
}

/** Leaves out repetitions and triggers, because a task's faults have fixed times. Any candidate stands for a leader. */
function listFaults({ lines, plan }: Scenario, untilUs: number): readonly TimedFault[] {
	const meanings = lines.map(({ meaning }) => meaning);
	const forecasts = forecastScenario(meanings, plan, untilUs).lines;
	const faults = meanings.flatMap((meaning, index) => {
		if (meaning?.timing.kind !== "once" || meaning.atUs >= untilUs) return [];
		const { atUs, template } = meaning;
		if (template.kind === "ask" || isRepairing(template, plan)) return [];
		const endUs = forecasts[index]?.spans.at(-1)?.toUs ?? untilUs;
		const durationUs = endUs < untilUs ? endUs - atUs : meaning.durationUs;
		const commands = resolveTemplate(template, plan, ([first]) => first ?? null);
		return typeof commands === "string" ? [] : commands.map((command) => ({ atUs, durationUs, command }));
	});
	return faults.sort((a, b) => a.atUs - b.atUs);
}

function groupOverlapping(faults: readonly TimedFault[]): readonly (readonly TimedFault[])[] {
	const groups: TimedFault[][] = [];
	let endUs = -1;
	for (const fault of faults) {
		if (fault.atUs > endUs) groups.push([]);
		groups.at(-1)?.push(fault);
		const isInstant = descriptors[fault.command.kind].inverse === null;
		endUs = Math.max(endUs, fault.atUs + (fault.durationUs ?? (isInstant ? 0 : Number.POSITIVE_INFINITY)));
	}
	return groups;
}

/** Those of the lab's own scenario come first. */
export function readEpisodes(outline: Outline, description: LabDescription, catalogue: Catalogue): readonly Episode[] {
	const sources = [{ id: "", title: null }, ...description.variants.filter(({ breaks }) => breaks !== "")];
	return sources.flatMap(({ id, title }) => {
		const scenario = readScenario(outline, catalogue, id);
		return groupOverlapping(listFaults(scenario, description.durationUs)).map((faults, index) => ({
			id: `${id === "" ? "scenario" : `variant ${id}`} ${index + 1}`,
			variant: title,
			plan: scenario.plan,
			faults,
		}));
	});
}
