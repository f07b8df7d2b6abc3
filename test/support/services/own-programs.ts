/** Puts a user's files on the lab `one-computer`, and looks at the Python programs that run there. */
import { expect } from "vitest";
import { coreUsed } from "../../../src/os/jobs/fact-names.ts";
import { fileDownloaded, lineTyped } from "../../../src/os/shell/fact-names.ts";
import type { FactValue } from "../../../src/shared/fact.ts";
import { OneComputer } from "./one-computer.ts";

export function withFiles(
	files: { readonly [name: string]: string | Uint8Array },
	computer: OneComputer = new OneComputer(),
): OneComputer {
	for (const [name, content] of Object.entries(files))
		expect(computer.run(`save ${name}`, content).state, name).toBe("done");
	return computer;
}

export function downloadBytes(computer: OneComputer, name: string): Uint8Array | undefined {
	expect(computer.run(`download ${name}`).state, name).toBe("done");
	return computer.facts.of(fileDownloaded).at(-1)?.value.content;
}

/** The latest fact of each entry of the terminal, in their order. */
export function entriesOf({ facts }: OneComputer): readonly FactValue<typeof lineTyped>[] {
	const latest = new Map(facts.of(lineTyped).map(({ value }) => [Number(value.key), value]));
	return [...latest].sort(([a], [b]) => a - b).map(([, entry]) => entry);
}

/** The machine on which the main process of the first program started last. */
export function machineOfFirstJob({ facts }: OneComputer): string {
	return facts.of(coreUsed).findLast(({ value }) => "job" in value && value.job === "1")?.node ?? "";
}

export function waitUntil(computer: OneComputer, isMet: () => boolean, secondsMax = 120): void {
	for (let tenths = 0; tenths < 10 * secondsMax && !isMet(); tenths++) computer.wait(0.1);
	expect(isMet(), `within ${secondsMax} s: ${isMet}`).toBe(true);
}
