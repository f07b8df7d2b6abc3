/**
 * The fields that the sweep and search forms share, as typed, and their conversion to a specification and a command.
 * Pure.
 */

import type { CallReply } from "../../../../contract/calls.ts";
import type { SweepSpec } from "../../../../shared/batch/sweep-spec.ts";
import { findAskedFile } from "../../../../shared/command/written-line.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import type { LabDescription } from "../../../../shared/lab/describe.ts";
import { runsUnixShell } from "../../../../shared/plan/node-noun.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { contentLines, normaliseLine } from "../../../../shared/text/typed-text.ts";
import { formatDurationUs, tryParseDurationUs } from "../../../../shared/units.ts";
import { strings } from "../../../strings.ts";

const labels = strings.batch;

export interface CommonForm {
	readonly variant: string;
	readonly seeds: string;
	readonly firstSeed: string;
	readonly commands: string;
	readonly until: string;
	readonly exploreRaces: boolean;
}

export interface BatchForm extends CommonForm {
	/** By parameter name. Empty or missing: the value of the lab or variant. */
	readonly values: { readonly [name: string]: string };
}

/** The options that a run was started with. */
export type RunSetup = CallReply<"runs.setup"> & { readonly exploreRaces: boolean };
export type CommonSpec = Omit<SweepSpec, "settings" | "measures">;
export type Setting = readonly [name: string, text: string];

export function runFields({
	variant,
	parameters,
	story,
	untilUs,
	exploreRaces,
}: RunSetup): Omit<BatchForm, "seeds" | "firstSeed"> {
	return {
		variant,
		values: parameters,
		commands: story.join("\n"),
		until: untilUs === null ? "" : formatDurationUs(untilUs),
		exploreRaces,
	};
}

export function formOfSpec(spec: CommonSpec, settings: readonly Setting[]): BatchForm {
	return {
		...runFields({ ...spec, parameters: Object.fromEntries(settings) }),
		seeds: String(spec.seeds),
		firstSeed: String(spec.firstSeed),
	};
}

function parseWholeNumber(text: string, field: string, min: number): number {
	const digits = normaliseLine(text).trim();
	const value = /^(\d{1,15}|\d{1,3}(,\d{3}){1,4})$/.test(digits) ? Number(digits.replaceAll(",", "")) : -1;
	if (value < min) throw new QuorateError("usage", labels.notWhole(field, min));
	return value;
}

/** @throws QuorateError `usage` */
export function readCommonSpec({ variant, seeds, firstSeed, commands, until, exploreRaces }: CommonForm): CommonSpec {
	const untilUs = until.trim() === "" ? null : tryParseDurationUs(until.trim());
	if (untilUs === undefined || untilUs === 0) throw new QuorateError("usage", labels.notDuration);
	return {
		variant,
		firstSeed: parseWholeNumber(firstSeed, labels.firstSeed, 0),
		seeds: parseWholeNumber(seeds, labels.seeds, 1),
		story: contentLines(commands),
		untilUs,
		exploreRaces,
	};
}

const typedValue = ({ values }: BatchForm, name: string): string =>
	Object.hasOwn(values, name) ? (values[name] ?? "") : "";

/** The parameters that have a value, in the lab's order, without those that the variant does not use. */
export function readSettings(form: BatchForm, { parameters, variants }: LabDescription): readonly Setting[] {
	const unused = variants.find(({ id }) => id === form.variant)?.unused ?? [];
	return parameters
		.map(({ name }): Setting => [name, typedValue(form, name).trim()])
		.filter(([name, text]) => text !== "" && !unused.includes(name));
}

export function commonArguments(
	{ seeds, firstSeed, variant, untilUs, story, exploreRaces }: CommonSpec,
	settings: readonly Setting[],
): readonly string[] {
	return [
		...["--seeds", String(seeds)],
		...(firstSeed === 1 ? [] : ["--seed", String(firstSeed)]),
		...(variant === "" ? [] : ["--variant", variant]),
		...settings.flatMap(([name, text]) => ["--set", `${name}=${text}`]),
		...(untilUs === null ? [] : ["--until", formatDurationUs(untilUs)]),
		...story.flatMap((line) => ["--at", line]),
		...(exploreRaces ? ["--explore-races"] : []),
	];
}

/** The command line does not have the run's files, so it needs those that the lines of `--at` save. */
export function attachArguments(commandArguments: readonly string[], plan: Plan): readonly string[] {
	if (!plan.nodes.some(runsUnixShell)) return [];
	const lines = commandArguments.filter((_, position) => commandArguments[position - 1] === "--at");
	return [...new Set(lines.flatMap((line) => findAskedFile(line) ?? []))].flatMap((name) => ["--attach", name]);
}

/**
 * The outcome of reading a form. A batch that is only too large for the window has both a specification and a problem.
 */
export interface FormReading<Spec> {
	readonly spec: Spec | null;
	/** The arguments of the equivalent command, after the lab. Empty if there is no such command. */
	readonly commandArguments: readonly string[];
	readonly size: string;
	readonly problem: string;
}

/** Runs the steps that fill in a reading, and keeps what they had produced before the first user error. */
export function readForm<Spec>(steps: (fill: (part: Partial<FormReading<Spec>>) => void) => void): FormReading<Spec> {
	let reading: FormReading<Spec> = { spec: null, commandArguments: [], size: "", problem: "" };
	try {
		steps((part) => {
			reading = { ...reading, ...part };
		});
		return reading;
	} catch (error) {
		if (!(error instanceof QuorateError) || error.code === "internal") throw error;
		return { ...reading, problem: errorText(error) };
	}
}

export function errorText({ message, advice = "" }: { readonly message: string; readonly advice?: string }): string {
	return advice === "" ? message : `${message.replace(/[^.?]$/, "$&.")} ${advice}`;
}
