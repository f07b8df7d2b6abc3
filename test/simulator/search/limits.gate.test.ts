/** A search keeps to its limits when it draws, shrinks and rounds, and a test draws what the first release drew. */

import { expect, test } from "vitest";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { type Fault, parseFault, toWrittenFault } from "../../../src/engine/faults/fault.ts";
import { timeLimitsOf } from "../../../src/engine/faults/limits.ts";
import { executeInline } from "../../../src/engine/run/headless-run.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { trialRun } from "../../../src/engine/search/seed-search.ts";
import { shrinkWith } from "../../../src/engine/shrink/shrink.ts";
import { hashJson } from "../../../src/main/batch/identity.ts";
import { findFailure } from "../../../src/main/batch/search.ts";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { testSpec } from "../../../src/shared/batch/test-spec.ts";
import { type FaultKind, faultKinds, scheduledFaultLine } from "../../../src/shared/search/fault-kinds.ts";
import { type SearchSpec, searchSpecDefault } from "../../../src/shared/search/search-spec.ts";
import { tryParseDurationUs } from "../../../src/shared/units.ts";
import { drawnFaults, inlinePool, meshLab } from "./search-lab.ts";

const names = ["a", "b", "c", "d"];

/** The lines that each kind may produce. */
const linesOf: { readonly [kind in FaultKind]: RegExp } = {
	crash: /^(crash|restart) \w( for|$)/,
	powerCut: /^crash /,
	pause: /^pause /,
	partition: /^partition /,
	isolate: /^partition \{\w\}/,
	cut: /^cut \w \w/,
	oneWay: /^cut \w -> /,
	clog: /^hold /,
	loss: /^set link .* lossRatio/,
	clock: /^clock /,
	drift: /^drift /,
	slow: /^slow \w /,
	wipe: /^(crash|wipe) \w( for|$)/,
	delay: /^delay /,
	drop: /^drop /,
	duplicate: /^set link .* duplicateRatio/,
	slowDisk: /^slow disk /,
	fullDisk: /^fill disk /,
	failRequests: /^fail requests /,
};

function randomSpec(seed: number): SearchSpec {
	const choices = new Choices(seed, "runs");
	// Amnesia needs crashes and cuts.
	const kinds = faultKinds.filter((kind) => choices.oneIn(kind === "crash" || kind === "cut" ? 2 : 4));
	return {
		...searchSpecDefault,
		firstSeed: seed,
		seeds: 1,
		kinds: kinds.length > 0 ? kinds : ["delay"],
		nodes: choices.oneIn(2) ? [] : choices.split(names)[0],
		spared: choices.oneIn(2) ? [] : [choices.pick(names)],
		faultsMax: choices.pick([1, 3, 8, 30]),
		faultDurationUsMax: choices.pick([600, 70_000, 160_000, 650_000]),
		faultsUntilUs: 150_000 + choices.below(2_000_000),
	};
}

/** Judges the lines as a user would read them. */
function violations(lines: readonly string[], spec: SearchSpec): readonly string[] {
	const { kinds, spared = [], faultsMax, faultDurationUsMax, faultsUntilUs = 0 } = spec;
	const targets = spec.nodes.length > 0 ? spec.nodes : names.filter((name) => !spared.includes(name));
	const wrong = lines.filter((scheduled) => {
		const [time = "", ...words] = scheduled.split(" ");
		const line = words.join(" ");
		const atUs = tryParseDurationUs(time) ?? Number.NaN;
		const lengthUs = / for |^delay /.test(line) ? (tryParseDurationUs(words.at(-1) ?? "") ?? Number.NaN) : 0;
		const named = line.split(/[ {}#]/).filter((word) => names.includes(word));
		const isOnMessage = /^(delay|drop) /.test(line);
		const hitsTargets = /^(partition|cut|hold|set link|delay|drop) /.test(line)
			? !named.some((name) => spared.includes(name)) && (isOnMessage || named.some((name) => targets.includes(name)))
			: named.every((name) => targets.includes(name));
		const isInTime = atUs < faultsUntilUs && atUs + lengthUs <= faultsUntilUs && lengthUs <= (faultDurationUsMax ?? 0);
		return !(kinds.some((kind) => linesOf[kind].test(line)) && hitsTargets && isInTime);
	});
	return lines.length > faultsMax ? [...wrong, `${lines.length} faults`] : wrong;
}

test("drawn, shrunk and rounded faults keep to random limits", async () => {
	const seen = { faults: 0, failures: 0 };
	for (let seed = 1; seed <= 80; seed++) {
		const spec = randomSpec(seed);
		const setup = prepareSearch(engineContext, meshLab, spec);
		const expectWithinLimits = (lines: readonly string[]): void =>
			expect(violations(lines, spec), `seed ${seed}: ${JSON.stringify(spec)}`).toEqual([]);
		for (const faults of drawnFaults(setup, seed)) {
			seen.faults += faults.length;
			expectWithinLimits(faults.map(scheduledFaultLine));
			// Accepts every rounding.
			const hasEnough = (candidate: readonly Fault[]): boolean => candidate.length >= Math.min(faults.length, 6);
			expectWithinLimits(shrinkWith(faults, hasEnough, timeLimitsOf(setup.space)).map(scheduledFaultLine));
		}
		if (seed % 4 !== 0) continue;
		const { failure } = await findFailure(setup, { pool: inlinePool });
		seen.failures += failure?.check === "few-errors" ? 1 : 0;
		expectWithinLimits(failure?.commands ?? []);
	}
	expect(seen.faults).toBeGreaterThan(200);
	expect(seen.failures).toBeGreaterThan(1);
});

test("a shrunk fault that would hit a message to a spared node is recognised", () => {
	const setup = prepareSearch(engineContext, meshLab, { ...searchSpecDefault, spared: ["b"] });
	const isStray = (atUs: number, line: string): boolean | undefined => {
		const faults = [parseFault({ kind: "drop", atUs, line, durationUs: 0 }, setup.plan)];
		return executeInline(engineContext, trialRun(serviceTables, setup, { seed: 1, faults }))?.hasStrayFault;
	};
	// The first message of a is its ping to b, and the second its answer to d.
	expect(isStray(1_000, "drop a#1")).toBe(true);
	expect(isStray(21_000, "drop a#1")).toBe(false);
	expect(isStray(21_000, "drop a#2")).toBe(false);
});

// The expected values come from the first release. Marks depend on them.
test("a test draws the faults that it always drew, even beyond its limits", () => {
	const spec = testSpec({ kinds: faultKinds, spared: ["b"], faultDurationUsMax: 160_000, faultsUntilUs: 900_000 });
	const lists = [spec, { ...spec, kinds: [] }].flatMap((options) => {
		const setup = prepareSearch(engineContext, meshLab, options);
		return Array.from({ length: 20 }, (_, index) => drawnFaults(setup, index + 1));
	});
	const written = lists.map((runs) => runs.map((faults) => faults.map(toWrittenFault)));
	expect(hashJson(written)).toBe("7534d277ede3e34a193a4aaf8e40ba127d9e840ae4014f23105f35b4f474d06f");
});

test.each([
	["bank-snapshot", "pause clog"],
	["causal-broadcast", "pause clog delay"],
	["clock-sync", "delay"],
	["deadlock", "pause clog"],
	["elections", "crash"],
	["failure-detectors", "crash"],
	["gossip", "pause partition isolate cut oneWay clog loss delay drop"],
	["mutual-exclusion", "pause clog"],
	["one-box-or-many", "pause partition isolate cut oneWay clog loss delay drop"],
	["tickets", "crash pause partition isolate cut oneWay clog loss delay drop"],
])("a test of %s draws the kinds that it always drew", (lab, kinds) => {
	expect(prepareSearch(engineContext, readLab(lab), testSpec()).space.kinds.join(" ")).toBe(kinds);
});

test("in a lab that lasts a year, no delay is longer than the day that its command allows", () => {
	const year = meshLab.text.replace("duration: 3s", "duration: 365d").replaceAll(/period: \w+/g, "period: 3d");
	const setup = prepareSearch(engineContext, { ...meshLab, text: year }, { ...searchSpecDefault, kinds: ["delay"] });
	const delays = drawnFaults(setup, 1).flat();
	expect(Math.max(...delays.map(({ line }) => tryParseDurationUs(line.split(" ")[2] ?? "") ?? 0))).toBe(
		tryParseDurationUs("1d"),
	);
});
