/** The time track: one row for each line of a scenario, with its bars and with what dragging may change. Pure. */

import { descriptors } from "../../shared/command/command.ts";
import { settingsOf } from "../../shared/command/fault-slots.ts";
import type { LineMeaning, LineTiming } from "../../shared/command/line-parts.ts";
import { required } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { candidateCommands, forecastScenario, isRepairing, type LineForecast } from "./dry-run.ts";
import type { Scenario, ScenarioLine } from "./scenario.ts";
import { hasParameter, type PartName } from "./scenario-line.ts";

export interface TrackRow {
	readonly line: ScenarioLine;
	readonly firings: Readonly<LineForecast["firings"]>;
	readonly spans: Readonly<LineForecast["spans"]>;
	/** The lines that end or replace its fault, on at least one target. */
	readonly endedBy: readonly ScenarioLine[];
	/** A repair that ends this fault and no other. It is moved, changed and deleted with the fault. */
	readonly ending: ScenarioLine | null;
	readonly isRepair: boolean;
	/** A repetition counts from `startUs`. Null if the line has an error. */
	readonly timing: LineTiming | null;
	/** The time of the first command. Null if the line has an error. */
	readonly startUs: number | null;
	/** Of the line or up to its `ending`. Null if it has none. */
	readonly durationUs: number | null;
	readonly canMove: boolean;
	readonly canChangeDuration: boolean;
}

export interface Track {
	readonly scenario: Scenario;
	readonly rows: readonly TrackRow[];
	/** The end of the run. */
	readonly untilUs: number;
	/** Bars are missing from this time on. Less than `untilUs` only for very many commands. */
	readonly knownUntilUs: number;
}

/** The length of the track while the lab has no valid duration. */
const untilUsDefault = 10_000_000;

/** Whether the part is written in this scenario, and without a parameter that an edit would lose. */
export function canEditPart({ parts, isInherited }: ScenarioLine, name: PartName): boolean {
	return parts !== null && !isInherited && !hasParameter(parts[name]);
}

export const isOnce = ({ meaning }: ScenarioLine): boolean => meaning?.timing.kind === "once";

const canMove = (line: ScenarioLine): boolean => canEditPart(line, "time") && canEditPart(line, "timing");

function startOf({ atUs, timing }: LineMeaning): Pick<TrackRow, "startUs" | "timing"> {
	if (timing.kind !== "every" || timing.fromUs === null) return { startUs: atUs, timing };
	const passedCount = Math.max(0, Math.ceil((atUs - timing.fromUs) / timing.periodUs));
	const skippedCount = Math.min(passedCount, timing.count - 1);
	return {
		startUs: timing.fromUs + skippedCount * timing.periodUs,
		timing: { ...timing, fromUs: null, toUs: null, count: timing.count - skippedCount },
	};
}

export function slotsOf({ template }: LineMeaning, plan: Plan): readonly string[] {
	return candidateCommands(template, plan).flatMap((command) => settingsOf(command).map(({ slot }) => slot));
}

function findEnding(index: number, { lines, plan }: Scenario, forecasts: readonly LineForecast[]): ScenarioLine | null {
	const fault = required(lines[index], "the line of a row");
	const { endedBy, spans } = required(forecasts[index], "the forecast of a row");
	const [endingIndex = -1, ...others] = endedBy;
	const ending = lines[endingIndex];
	if (ending?.meaning == null || fault.meaning?.durationUs !== null || others.length > 0) return null;
	if (endingIndex < index || ![fault, ending].every((line) => isOnce(line) && canMove(line))) return null;
	const isRepair = ending.meaning.durationUs === null && forecasts[endingIndex]?.spans.length === 0;
	const endsOthers = forecasts.some((other, line) => line !== index && other.endedBy.has(endingIndex));
	const faultSlots = new Set(slotsOf(fault.meaning, plan));
	const hasOtherTargets =
		descriptors[ending.meaning.template.kind].target !== "none" &&
		slotsOf(ending.meaning, plan).some((slot) => !faultSlots.has(slot));
	return isRepair && !endsOthers && !hasOtherTargets && spans.at(-1)?.toUs === ending.meaning.atUs ? ending : null;
}

export function buildTrack(scenario: Scenario): Track {
	const { lines, plan, untilUs = untilUsDefault } = scenario;
	const meanings = lines.map(({ meaning }) => meaning);
	const forecast = forecastScenario(meanings, plan, untilUs);
	const rows = lines.map((line, index): TrackRow => {
		const { meaning } = line;
		const { firings, spans, endedBy } = required(forecast.lines[index], "the forecast of a line");
		const ending = findEnding(index, scenario, forecast.lines);
		const untilEndingUs = ending?.meaning == null || meaning === null ? null : ending.meaning.atUs - meaning.atUs;
		const hasInverse = meaning !== null && descriptors[meaning.template.kind].inverse !== null;
		return {
			line,
			firings,
			spans,
			endedBy: [...endedBy].map((other) => required(lines[other], "the line that ends a fault")),
			ending,
			isRepair: meaning !== null && isRepairing(meaning.template, plan),
			...(meaning === null ? { startUs: null, timing: null } : startOf(meaning)),
			durationUs: meaning?.durationUs ?? untilEndingUs,
			canMove: canMove(line),
			canChangeDuration: hasInverse && canEditPart(line, "duration"),
		};
	});
	return { scenario, rows, untilUs, knownUntilUs: forecast.knownUntilUs };
}
