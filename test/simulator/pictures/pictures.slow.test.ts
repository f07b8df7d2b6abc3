/**
 * Compares what the window and the exports show of random runs with what the kernel did. `QUORATE_SEEDS` multiplies the
 * number of runs. A failure prints its seed and lab.
 */
import type { Element } from "@xmldom/xmldom";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { BandFold } from "../../../src/drawing/bands.ts";
import { isLost } from "../../../src/drawing/flights.ts";
import { snapshotAt } from "../../../src/main/export/cluster-snapshots.ts";
import { type ExportFormat, type ExportOptions, exportSession } from "../../../src/main/export/export.ts";
import { findMessagesInRange } from "../../../src/main/log-queries/messages.ts";
import { StateIndex } from "../../../src/main/log-queries/state-index.ts";
import { registry } from "../../../src/os/registry.ts";
import { required } from "../../../src/shared/errors.ts";
import { type Moment, type RunTruth, runCase } from "./kernel-truth.ts";
import { labCases, observeLab } from "./lab-truth.ts";
import { checkLabels } from "./label-checks.ts";
import { descendants, parseMarkup } from "./markup.ts";
import { pictureCase } from "./random-cases.ts";
import { checkReport } from "./report-checks.ts";
import { StatusOracle } from "./status-checks.ts";
import { checkTables } from "./table-checks.ts";
import { checkArrows, checkBands, checkTimelineSvg, type TimeRange } from "./timeline-checks.ts";
import { checkFlights, checkTopologySvg } from "./topology-checks.ts";

// Their menu needs a browser.
vi.mock("../../../src/renderer/features/run/panels/inspect/ActionButtons.tsx", () => ({
	ActionButtons: () => null,
}));
// The registry of captions also loads the views.
vi.mock("uplot", () => ({ default: {} }));
vi.hoisted(() => vi.stubGlobal("matchMedia", () => new EventTarget()));

const runCount = 25 * Number(process.env.QUORATE_SEEDS ?? 1);
const timelineRadiusUs = 200_000;

async function exported({ source }: RunTruth, format: ExportFormat, options: ExportOptions): Promise<Element> {
	const chunks: Uint8Array[] = [];
	await exportSession(source, format, { write: async (chunk) => void chunks.push(chunk) }, options);
	return parseMarkup(Buffer.concat(chunks).toString(), format === "html" ? "text/html" : "image/svg+xml");
}

function drain<Result>(generator: Generator<unknown, Result>): Result {
	for (let step = generator.next(); ; step = generator.next()) if (step.done) return step.value;
}

function checkWindow(truth: RunTruth): void {
	// Short spacing and a backward order make most queries start from a checkpoint.
	const index = new StateIndex(truth.log, registry, { spacingEvents: 50 });
	for (const moment of truth.moments.toReversed())
		for (const shown of [moment.live, index.at(truth.log, moment.atUs)]) {
			checkFlights(shown.flights, moment, truth);
			expect(shown.flightsOmitted).toBe(0);
			checkTables(shown, moment, truth);
		}
}

async function checkTopology(truth: RunTruth, moment: Moment): Promise<void> {
	const { atUs } = moment;
	checkTopologySvg(await exported(truth, "svg-topology", { drawing: { atUs } }), truth.plan, moment);
	const { flights } = drain(snapshotAt(truth.source, { atUs }));
	expect(flights.filter((flight) => !isLost(flight)).length, "messages in the export").toBe(moment.inTransit.length);
}

async function checkTimeline(truth: RunTruth, moment: Moment): Promise<void> {
	const range: TimeRange = {
		fromUs: Math.max(0, moment.atUs - timelineRadiusUs),
		toUs: Math.min(truth.plan.untilUs, moment.atUs + timelineRadiusUs),
	};
	const context = { log: () => truth.log, sliceEvents: 100_000, yieldControl: async () => {} };
	const { messages } = await findMessagesInRange(context, { ...range, nodes: null, limit: 10_000 });
	checkArrows(messages, range, truth);
	const fold = new BandFold(truth.plan);
	for (const [index, event] of truth.events.entries()) fold.take(event, index);
	checkBands(fold.within(range.fromUs, range.toUs, 10_000).bands, moment);
	checkTimelineSvg(
		await exported(truth, "svg-timeline", { filter: range, drawing: { isEveryEvent: true } }),
		range,
		truth,
	);
}

async function checkHtmlReport(truth: RunTruth, moment: Moment): Promise<void> {
	const report = await exported(truth, "html", { filter: { toUs: moment.atUs } });
	checkReport(report, moment, truth);
	const drawings = descendants(report, "svg").filter((svg) =>
		/^moment-/.test(svg.getAttribute("aria-labelledby") ?? ""),
	);
	checkTopologySvg(required(drawings.at(-1), "the report's last drawing"), truth.plan, moment);
}

/** What the runs must contain, so that a change of the generator cannot leave a comparison unused. */
function situationsOf({ moments, journeys }: RunTruth): readonly string[] {
	return [
		...journeys.map(({ end }) => end?.outcome ?? "unfinished"),
		...moments.flatMap(({ directions, nodes, detours, groups, inTransit, onLinks }) => [
			...directions.flatMap((truths) => (truths.size === 1 ? [...truths] : [])),
			...nodes.map(({ status }) => status),
			...(detours.size > 0 ? ["detour"] : []),
			...(groups.length > 2 ? ["three groups"] : []),
			...(inTransit.length > onLinks.length ? ["waiting for a paused node"] : []),
		]),
	];
}

test("the topology, tables, timeline, SVG files and report show what the kernel did", async () => {
	const situations = new Set<string>();
	await fc.assert(
		fc.property(pictureCase, async (randomCase) => {
			const truth = runCase(randomCase);
			checkWindow(truth);
			for (const moment of truth.moments) {
				await checkTopology(truth, moment);
				await checkTimeline(truth, moment);
			}
			await checkHtmlReport(truth, required(truth.moments.at(-1), "a moment"));
			for (const situation of situationsOf(truth)) situations.add(situation);
		}),
		{ seed: 1, numRuns: runCount, endOnFailure: true },
	);
	expect([...situations]).toEqual(
		expect.arrayContaining([
			...["delivered", "unfinished", "loss", "corruption", "partition", "noRoute", "nodeDown"],
			...["usable", "cut", "held", "losesAll", "blocked", "detour", "three groups"],
			...["up", "down", "paused", "off", "waiting for a paused node"],
		]),
	);
});

test.each(labCases)("$title: the nodes' labels and the status sentence agree with the kernel", (labCase) => {
	const labels = new Set<string>();
	let status: StatusOracle | undefined;
	for (const moment of observeLab(labCase, (kernel) => (status = new StatusOracle(kernel)))) {
		for (const label of checkLabels(moment)) labels.add(label);
		required(status, "the oracle").check(moment);
	}
	expect([...labels]).toEqual(expect.arrayContaining(labCase.labels.map((label) => expect.stringMatching(label))));
});
