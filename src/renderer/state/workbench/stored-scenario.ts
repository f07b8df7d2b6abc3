/** Keeps the workbench's seed and faults across a reload of the tab. Without them, code that has just failed would seem to pass. */
import { detachFiles } from "../../../shared/program/attached-files.ts";
import type { CodeSource } from "./code-source.ts";
import type { Scenario } from "./workbench-run.ts";

const storageKey = "quorate.workbench.scenario";

/** Faults name nodes and times, so they fit only the lab that they were added to. */
const labKey = (labText: string, setup: CodeSource["setup"]): string => JSON.stringify([detachFiles(labText).text, setup]);

/** @returns null if none is stored for this lab, or if storage is disabled */
export function readScenario(labText: string, setup: CodeSource["setup"]): Scenario | null {
	try {
		const stored = JSON.parse(sessionStorage.getItem(storageKey) ?? "null") as { readonly lab: string; readonly scenario: Scenario } | null;
		return stored?.lab === labKey(labText, setup) ? stored.scenario : null;
	} catch {
		return null;
	}
}

export function storeScenario(labText: string, setup: CodeSource["setup"], scenario: Scenario): void {
	try {
		sessionStorage.setItem(storageKey, JSON.stringify({ lab: labKey(labText, setup), scenario }));
	} catch {
		// Without storage, a reload returns to the default seed.
	}
}

export function forgetScenario(): void {
	try {
		sessionStorage.removeItem(storageKey);
	} catch {
		// Storage is disabled, so nothing is stored.
	}
}
