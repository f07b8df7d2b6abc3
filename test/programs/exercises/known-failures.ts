/**
 * The seed and the shrunk faults with which each wrong program fails the default test. A replay takes one run, whereas
 * the search takes up to several hundred. `node scripts/test-exercises.ts --record` writes the files.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { executeInline } from "../../../src/engine/run/headless-run.ts";
import type { LabText } from "../../../src/engine/run/lab-text.ts";
import { describeFailure } from "../../../src/engine/search/search-failure.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { nothingTried } from "../../../src/engine/search/search-tally.ts";
import { failedVerdicts, trialRun } from "../../../src/engine/search/seed-search.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { testSpec } from "../../../src/shared/batch/test-spec.ts";
import { type TestVerdict, testVerdict } from "../../../src/shared/batch/test-verdict.ts";
import { required } from "../../../src/shared/errors.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import type { ProgramLanguage } from "../../../src/shared/program/language.ts";
import type { ExerciseName } from "./exercise-cases.ts";

export interface KnownFailure {
	readonly status: TestVerdict["status"];
	readonly seed: number;
	/** The added faults, as scenario lines. */
	readonly commands: readonly string[];
}

/** By the title of a mistake or an exploit. */
export type KnownFailures = { readonly [title: string]: KnownFailure };

const fileOf = (name: ExerciseName, language: ProgramLanguage): URL =>
	new URL(`../../fixtures/known-failures/${name}${language === "python" ? ".python" : ""}.json`, import.meta.url);

export function readKnownFailures(name: ExerciseName, language: ProgramLanguage = "javascript"): KnownFailures {
	return JSON.parse(readFileSync(fileOf(name, language), "utf8"));
}

/** Writes a line for each program, so that a diff names the programs whose failure has changed. */
export function writeKnownFailures(name: ExerciseName, language: ProgramLanguage, failures: KnownFailures): void {
	const lines = Object.entries(failures).map(
		([title, failure]) => `\t${JSON.stringify(title)}: ${JSON.stringify(failure)}`,
	);
	writeFileSync(fileOf(name, language), `{\n${lines.join(",\n")}\n}\n`);
}

export function toKnownFailure({ status, seed, commands, summary }: TestVerdict): KnownFailure {
	return { status, seed: required(seed, `a failing seed (${summary})`), commands };
}

/** @returns a verdict for each check that the run fails */
export function replayFailure(lab: LabText, { status, seed, commands }: KnownFailure): readonly TestVerdict[] {
	// A run over the event limit is not shrunk, so its seed is all there is to replay.
	if (status === "overLimit") return [testInline(engineContext, lab, { firstSeed: seed, seeds: 1 })];
	const spec = testSpec(describeLab(lab.text).search, { story: [...commands] });
	const setup = prepareSearch(engineContext, lab, spec);
	const run = executeInline(engineContext, trialRun(serviceTables, setup, { seed, faults: [] }));
	const failedChecks = setup.checks.filter((check) => failedVerdicts(run).some(({ id }) => id === check.id));
	const search = { checks: [], alreadyViolated: [], kinds: [], nodes: [], tried: nothingTried };
	return failedChecks.map((check) => {
		const { failure } = describeFailure(
			serviceTables,
			setup,
			{ seed, check, faults: [], run: run ?? undefined },
			{ cause: [] },
		);
		return testVerdict({ ...search, status: "found", failure }, spec);
	});
}
