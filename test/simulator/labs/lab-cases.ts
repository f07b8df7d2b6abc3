/**
 * Each lab of resources/labs and each of its variants, with the expected results of its checks. New labs are found
 * automatically.
 */
import { expect } from "vitest";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { type LabOutcome, labIds, reducedParameters, variantsOf } from "../../support/runs/lab-run.ts";

/** The programs of `misbehaving` hang and exhaust memory, so it has its own test file. */
export const inProcessLabs: readonly string[] = labIds.filter((id) => id !== "misbehaving");

/** One run has 60,000 to over a million events. The fast tier runs these labs without their variants. */
export const longLabs: ReadonlySet<string> = new Set([
	"fifty-servers",
	"front-door",
	"leader-election",
	"movie-night",
	"one-computer-500",
	"server-on-fire",
	"slowest-answer",
	"ten-thousand-drives",
	"three-copies",
]);

/** The fast tier runs only the beginning of these. */
export const longestLabs: ReadonlySet<string> = new Set(["fifty-servers", "one-computer-500", "ten-thousand-drives"]);

interface LabCase {
	readonly overrides: LabOverrides;
	/** The check that must fail. Null: all must pass. Empty: none may fail, but some may be undecided. */
	readonly breaks: string | null;
}

export function buildLabCases(
	lab: string,
	{ isFullSize = false } = {},
): readonly (readonly [title: string, LabCase])[] {
	const variants = variantsOf(lab).map(({ id, breaks, fixes }) => {
		if (fixes !== undefined)
			return [`variant ${id} fixes ${fixes}`, { overrides: { variant: id }, breaks: null }] as const;
		// Thresholds assume the full size, so only an expected failure can be tested on a smaller cluster.
		const parameters = isFullSize || breaks === "" ? {} : (reducedParameters[lab] ?? {});
		return [`variant ${id} breaks ${breaks || "nothing"}`, { overrides: { variant: id, parameters }, breaks }] as const;
	});
	const breaks = variantsOf(lab).find(({ fixes }) => fixes !== undefined)?.fixes ?? null;
	return [[breaks === null ? "every check passes" : `${breaks} fails`, { overrides: {}, breaks }], ...variants];
}

export function expectOutcome(
	{ breaks }: LabCase,
	{ failures, failed }: Pick<LabOutcome, "failures" | "failed">,
	seed: number,
): void {
	if (breaks === null) expect(failures, `seed ${seed}`).toEqual([]);
	else if (breaks === "") expect(failed, `seed ${seed}`).toEqual([]);
	else expect(failed, `seed ${seed}`).toContain(breaks);
}
