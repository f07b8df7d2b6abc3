/**
 * Keeps the workbench's seed, faults and test result across a reload of the tab. Without them, code that has just
 * failed would seem to pass.
 */

import { detachFiles } from "../../../../shared/program/attached-files.ts";
import { searchResult } from "../../../../shared/search/search-spec.ts";
import { keyOfLearner, readStored, writeStored } from "../../../state/session-storage.ts";
import type { CodeSource } from "./code-source.ts";
import type { FinishedTest, TestReport } from "./code-test.ts";
import type { Scenario } from "./workbench-run.ts";

const storageKeys = { scenario: "quorate.workbench.scenario", test: "quorate.workbench.test" } as const;
type Kind = keyof typeof storageKeys;

type StoredTest = FinishedTest & { readonly files: readonly (readonly [path: string, text: string])[] };

/** Faults name nodes and times, so they fit only the lab that they were added to. */
const labKey = (labText: string, setup: CodeSource["setup"]): string =>
	JSON.stringify([detachFiles(labText).text, setup]);

/** @returns null if nothing is stored for this lab */
function read<Value>(kind: Kind, lab: string): Value | null {
	try {
		const stored = JSON.parse(readStored(keyOfLearner(storageKeys[kind])) ?? "null") as {
			readonly lab: string;
			readonly value?: Value;
		} | null;
		return stored?.lab === lab ? (stored.value ?? null) : null;
	} catch {
		return null;
	}
}

const write = (kind: Kind, lab: string, value: object): void =>
	writeStored(keyOfLearner(storageKeys[kind]), JSON.stringify({ lab, value }));

export const forgetStored = (kind: Kind): void => writeStored(keyOfLearner(storageKeys[kind]), null);

export const readScenario = (labText: string, setup: CodeSource["setup"]): Scenario | null =>
	read("scenario", labKey(labText, setup));

export const storeScenario = (labText: string, setup: CodeSource["setup"], scenario: Scenario): void =>
	write("scenario", labKey(labText, setup), scenario);

export function readTest(labText: string, setup: CodeSource["setup"]): FinishedTest | null {
	const stored = read<StoredTest>("test", labKey(labText, setup));
	// The tab may have been reloaded from another version of Quorate.
	if (stored?.levels === undefined || !searchResult.safeParse(stored.result).success) return null;
	const { files, ...test } = stored;
	return { ...test, inputs: { ...test.inputs, files: new Map(files) } };
}

export function storeTest(setup: CodeSource["setup"], report: TestReport): void {
	const test: StoredTest = { ...report, kind: "finished", files: [...report.inputs.files] };
	write("test", labKey(report.inputs.labText, setup), test);
}
