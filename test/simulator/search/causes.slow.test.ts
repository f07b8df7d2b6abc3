/** The faults that a search lists are checked with ordinary runs, which know nothing of the search. */

import { expect, test } from "vitest";
import type { EventObserver } from "../../../src/core/log-sink.ts";
import type { LabText } from "../../../src/engine/run/lab-text.ts";
import { labOverridesOf, prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { findFailure } from "../../../src/main/batch/search.ts";
import { failureOverrides } from "../../../src/main/batch/search-session.ts";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { searchReportLines } from "../../../src/main/cli/batch/search-report.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { causeLines, causeNotes } from "../../../src/shared/batch/cause-text.ts";
import { testSpec } from "../../../src/shared/batch/test-spec.ts";
import { decode } from "../../../src/shared/codec.ts";
import { parseScheduled } from "../../../src/shared/command/command-grammar.ts";
import { bodyOf, kindId, readUs, recordAtWord } from "../../../src/shared/events/event-record.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import {
	type CauseFault,
	type SearchFailure,
	type SearchProgress,
	type SearchResult,
	type SearchSpec,
	searchResult,
	searchSpecDefault,
} from "../../../src/shared/search/search-spec.ts";
import { exerciseLab, mistakeOf } from "../../programs/exercises/exercise-cases.ts";
import { labPlan, labText, runPlan } from "../../support/runs/lab-run.ts";
import { inlinePool, labOf, meshLab } from "./search-lab.ts";

async function search(lab: LabText, options: Partial<SearchSpec>): Promise<SearchResult> {
	const setup = prepareSearch(engineContext, lab, { ...searchSpecDefault, ...options });
	return searchResult.parse(await findFailure(setup, { pool: inlinePool }));
}

/** Searches, and checks that each listed fault happened and is needed, and that they suffice. */
async function checkedFailure(lab: LabText, options: Partial<SearchSpec>): Promise<SearchFailure> {
	const spec = { ...searchSpecDefault, ...options };
	const failure = (await search(lab, spec)).failure ?? expect.unreachable("no failure found");
	const listed = failure.cause.faults;
	const applied = new Set<string>();
	const observer: EventObserver = {
		kindIds: new Set([kindId("commandApplied")]),
		onEvent: (words, start) =>
			void applied.add(`${readUs(words, start + recordAtWord)} ${decode(bodyOf(words, start))}`),
	};
	const plan = labPlan("", failureOverrides(spec, failure), lab.text);
	expect(runPlan(plan, failure.seed, { observers: [observer] }).fingerprint).toContain(failure.digest);
	const failsWith = (faults: readonly CauseFault[]): boolean => {
		const story = [...new Set(faults.flatMap(({ line, repairs }) => [line, ...repairs]))];
		const alone = labPlan("", { ...labOverridesOf(spec), withoutScenario: true, story }, lab.text);
		return runPlan(alone, failure.seed).failed.includes(failure.check);
	};
	expect(failsWith(listed)).toBe(true);
	for (const fault of listed) {
		const { atUs, line } = parseScheduled(fault.line.replace(/ for \S+$/, ""), plan);
		expect([...applied]).toContain(`${atUs} ${line}`);
		expect(atUs).toBeLessThanOrEqual(failure.atUs);
		const others = listed.filter((other) => other !== fault);
		// An added fault is needed in the printed run, whose other faults of the scenario can mask the failure.
		const commands = failure.commands.filter((command) => command !== fault.line);
		const printed = labPlan("", failureOverrides(spec, { ...failure, commands }), lab.text);
		const failsWithoutIt =
			fault.origin === "added" ? runPlan(printed, failure.seed).failed.includes(failure.check) : failsWith(others);
		expect(failsWithoutIt, fault.line).toBe(false);
	}
	return failure;
}

const tickets = readLab("tickets");
const inMemory = { variant: "in-memory", checks: ["no-ticket-twice"] };

test("a default search does not blame a harmless crash for the errors of the scenario's crash", async () => {
	expect(await search(tickets, { seeds: 2 })).toMatchObject({ status: "notFound", withoutFaultsOnly: ["goes-on"] });
});

test("on request it finds that failure, and says that the added crash only starts the check", async () => {
	expect(causeLines(await checkedFailure(tickets, { checks: ["goes-on"] }))).toEqual([
		"1s crash server for 100ms (the check counts from here)",
		"4s crash server, 5s restart server (scenario)",
	]);
});

test("a lab that fails without added faults says so, and names only the scenario's faults that matter", async () => {
	const story = [
		"1s pause server for 1s",
		"2s cut client-1 server",
		"3s heal all",
		"4500ms pause server",
		"9s restart server",
	];
	const failure = await checkedFailure(tickets, { ...inMemory, story });
	expect(failure).toMatchObject({ commands: [], outsideModel: ["crash"] });
	expect(causeLines(failure)).toEqual(["4s crash server, 5s restart server (scenario)"]);
});

test("of a repeated command, the firing that matters is listed", async () => {
	const story = ["every 2s from 0s to 8s restart server"];
	const failure = await checkedFailure(tickets, { ...inMemory, withoutScenario: true, story });
	expect(causeLines(failure)).toEqual(["2s restart server (your command)"]);
});

test("a failure that needs an added fault and the scenario lists both", async () => {
	const story = ["500ms slow a 2x for 100ms", "2480ms cut a b for 20ms", "2510ms cut a c for 1ms"];
	const origins = new Set<string>();
	for (let firstSeed = 1; firstSeed <= 12; firstSeed++) {
		const failure = await checkedFailure(meshLab, { firstSeed, story, kinds: ["crash", "cut", "drop", "pause"] });
		origins.add(failure.cause.faults.map(({ origin }) => origin).join());
	}
	expect([...origins]).toContain("added,scenario");
});

test("the last listed fault of a lost vote is the restart", async () => {
	const lab = exerciseLab("leader-election", mistakeOf("leader-election", "does not sync"));
	const { failure } = await search(lab, testSpec(describeLab(lab.text, lab.fileName).search, { firstSeed: 7 }));
	expect(causeLines(failure ?? expect.unreachable("no failure found")).at(-1)).toMatch(/s restart n1 n2 n3 /);
});

test("one pause replaces the many late and lost messages that let an old leader write", async () => {
	const failure = await checkedFailure(readLab("quorum-of-three"), { firstSeed: 26, seeds: 1 });
	expect(failure).toMatchObject({ check: "one-writer", drawnFaults: 100, outsideModel: ["pause"] });
	expect(causeLines(failure)).toEqual(["200ms pause server-1 for 4s"]);
});

test("the report does not attribute a total of the whole run to one event", async () => {
	const result = await search(readLab("ping"), { story: ["1s crash server-1 for 2500ms"] });
	expect(searchReportLines({ ...result, command: "", saved: null }).join("\n")).toMatch(
		/observed: 3\n +ping at client-1 failed after 500 ms \(event \d+, 1\.500000s\)/,
	);
});

test("a hidden fault is mentioned, but not given away", async () => {
	const story = ["3s to 6s restart one of server"];
	const result = await search(tickets, { ...inMemory, withoutScenario: true, story });
	expect(result.failure?.cause).toEqual({ faults: [], unaffectedSeed: null, hasHiddenFault: true });
	expect(searchReportLines({ ...result, command: "", saved: null }).join("\n")).toContain("has a hidden fault");
});

test("late answers count against the limit of the skew only on request, and then as outside the model", async () => {
	const lab = readLab("clock-sync");
	const spec = { firstSeed: 4, seeds: 1 };
	expect(await search(lab, spec)).toMatchObject({ status: "notFound", withoutFaultsOnly: ["together"] });
	const { failure } = await search(lab, { ...spec, kinds: ["delay"] });
	expect(failure && causeNotes(failure)).toContain(
		"With its current settings, the service does not promise this in a run with delayed messages.",
	);
});

test("a goal fails through a redundant node, unless the user aims at the only one of its kind", async () => {
	const lab = labOf(
		labText("ping")
			.replace(
				/^nodes:[\s\S]*^checks:/m,
				`nodes:
  - { name: client-1, role: client, services: [{ service: ping, config: { peer: door, period: 100ms } }] }
  - { name: door, services: [{ service: echo }] }
  - { name: "web-{n}", count: 2, services: [{ service: ping, config: { peer: door, period: 2s } }] }
links: [{ between: [client-1, door], latency: 5ms }, { between: [web-*, door], latency: 5ms }]
checks:`,
			)
			.split("variants:")[0] ?? "",
	);
	const spec: Partial<SearchSpec> = { kinds: ["crash", "cut"], untilUs: 5_000_000 };
	const result = await search(lab, spec);
	expect(result).toMatchObject({
		soleNodes: ["door"],
		failure: { commands: [expect.stringContaining("web-")], hasNoModel: true },
	});
	const aimed = await search(lab, { ...spec, kinds: ["crash"], nodes: ["door"] });
	expect(aimed.failure?.commands).toEqual([expect.stringMatching(/(crash|restart) door/)]);
});

test("a failure is reported before any run that shrinks it", async () => {
	let runs = 0;
	const reports: (readonly [runs: number, found: SearchProgress["found"]])[] = [];
	const run = (task: "searchTrials", input: never): unknown => {
		runs += task === "searchTrials" ? 1 : 0;
		return inlinePool.run(task, input);
	};
	await findFailure(prepareSearch(engineContext, readLab("ping"), searchSpecDefault), {
		pool: { threads: 1, run } as typeof inlinePool,
		onProgress: ({ found }) => void (found !== undefined && reports.push([runs, found])),
	});
	// The one run is that without faults.
	expect(reports[0]).toMatchObject([1, { seed: 1, check: "every-ping-answered" }]);
});
