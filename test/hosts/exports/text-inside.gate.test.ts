// Also runs under Wine.
/** No text leaves an exported picture, whatever the titles, names and durations. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { anomalySvg } from "../../../src/drawing/anomaly-svg.ts";
import { chartSvg } from "../../../src/drawing/chart-svg.ts";
import { palettes } from "../../../src/drawing/palette.ts";
import { printedStorySvg } from "../../../src/drawing/topology/story/printed-story.ts";
import { describeStartingScene } from "../../../src/drawing/topology/topology-scene.ts";
import { outlineOf } from "../../../src/main/export/cluster-snapshots.ts";
import { anomalyFigure } from "../../../src/main/export/report/report-anomaly.ts";
import { callHistoryFigure } from "../../../src/main/export/report/report-call-history.ts";
import { excerptOf } from "../../../src/shared/check/anomaly-excerpt.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { type Story, storyLimits } from "../../../src/shared/story/story.ts";
import { formatShortDuration } from "../../../src/shared/time-text.ts";
import { descendants, parseMarkup } from "../../simulator/pictures/markup.ts";
import { seedCount } from "../../support/depth.ts";
import { anyTitle } from "../../support/drawing/any-title.ts";
import { findTextsOutside } from "../../support/drawing/text-extents.ts";
import { exportText } from "../../support/exports/export-helpers.ts";
import { randomCycle } from "../../support/programs/random-anomaly.ts";
import { buildSource } from "./hostile-run.ts";

const options = { seed: 1, numRuns: seedCount(8, 200), endOnFailure: true };
const palette = palettes.light;
const failedCheck = { id: "check", ok: false, expression: "", observed: "", evidence: [] };

/** @param markup an SVG document, or HTML with at least one */
function expectTextsInside(markup: string): void {
	const pictures = markup.match(/<svg .*?<\/svg>/gs)?.map((svg) => parseMarkup(svg, "image/svg+xml")) ?? [];
	expect(pictures.flatMap((svg) => descendants(svg, "text"))).not.toHaveLength(0);
	expect(pictures.flatMap(findTextsOutside)).toEqual([]);
}

const threeTitles = fc.array(anyTitle, { minLength: 3, maxLength: 3 });
const anySource = fc
	.record({ names: threeTitles, texts: threeTitles, title: anyTitle, word: anyTitle })
	.map(buildSource);

const titleUpTo = (charsMax: number) => anyTitle.map((text) => text.slice(0, charsMax).replace(/\p{Cs}$/u, ""));
const label = titleUpTo(storyLimits.labelChars);
const sentence = titleUpTo(storyLimits.sentenceChars);
/** A bubble has a few words. */
const reason = titleUpTo(100);

const anyStory = fc
	.record({ title: sentence, text: sentence, label, note: label, headline: reason, detail: reason })
	.map(
		({ title, text, label, note, headline, detail }): Story => ({
			title,
			outcome: "failed",
			atUs: 1_000,
			arrows: [
				{
					...{ number: 1, kind: "message", strand: 0, from: 0, to: 1, label, count: 1, peers: [] },
					...{ index: null, sentUs: 0, endUs: 10, fate: "delivered", loss: null },
				},
			],
			reasons: [{ code: "test", isGeneral: true, node: 1, headline, detail }],
			sentences: [{ text, number: 1, strand: 0, isRefusal: false }],
			notes: [{ node: 0, text: note }],
			work: null,
			obstacles: [],
			worked: null,
		}),
	);

test.each([
	["the topology", "svg-topology", {}],
	["the timeline of states", "svg-timeline", {}],
	["the timeline of every event", "svg-timeline", { isEveryEvent: true }],
	["the timeline in Lamport time", "svg-timeline", { timeBase: "causal" }],
	["the timeline of vector clocks", "svg-timeline", { timeBase: "vector" }],
	["the report", "html", {}],
] as const)("no text leaves %s", async (_, format, drawing) => {
	const property = fc.property(anySource, async (source) =>
		expectTextsInside(await exportText(source, format, { drawing })),
	);
	await fc.assert(property, options);
});

test("no text leaves a story, in a file or in a report", async () => {
	const property = fc.property(anySource, anyStory, async (source, story) => {
		expectTextsInside(await exportText(source, "svg-topology", { drawing: { story } }));
		const { plan } = source;
		const cluster = { plan, view: new Projection(plan).snapshot(), scene: describeStartingScene(plan, "up") };
		const sizes = [{ width: 680, height: 300 }];
		const printed = printedStorySvg({ ...cluster, outline: outlineOf(plan), story, sizes, palette, id: "story" });
		if (printed !== null) expectTextsInside(printed.svg);
	});
	await fc.assert(property, options);
});

test("no text leaves a chart", async () => {
	const anyDurationUs = fc.integer({ min: 0, max: 130 }).map((tenths) => Math.round(10 ** (tenths / 10)));
	const property = fc.property(anyTitle, anyDurationUs, anyDurationUs, (name, valueUs, toUs) => {
		const texts = { id: "chart", title: name, description: name, valueText: formatShortDuration };
		expectTextsInside(
			chartSvg({ ...texts, fromUs: 0, toUs, lines: [{ name, values: [valueUs] }], valueMin: 1, palette }),
		);
	});
	await fc.assert(property, { ...options, numRuns: seedCount(100, 2_000) });
});

test("no text leaves an anomaly, in a file or in a report", async () => {
	const property = fc.property(randomCycle(3), anyTitle, titleUpTo(60), (cycle, text, name) => {
		const anomaly = {
			...cycle,
			title: name,
			conclusion: text,
			edges: cycle.edges.map((edge) => ({ ...edge, sentence: text })),
			transactions: cycle.transactions.map((transaction) => ({ ...transaction, client: name, server: name })),
		};
		expectTextsInside(anomalySvg({ ...anomaly, title: text }));
		expectTextsInside(anomalyFigure({ ...failedCheck, anomaly: excerptOf(anomaly) }, 0));
	});
	await fc.assert(property, options);
});

test("no text leaves a history of calls", async () => {
	const anyCall = fc.record({
		client: titleUpTo(60),
		label: titleUpTo(100),
		calledUs: fc.nat(500),
		answeredUs: fc.option(fc.integer({ min: 500, max: 1_000 })),
		isConflicting: fc.boolean(),
	});
	const property = fc.property(fc.array(anyCall, { minLength: 1 }), (calls) => {
		const history = { key: "k", fromUs: 0, toUs: 1_000, omittedCount: 0, calls };
		expectTextsInside(callHistoryFigure({ ...failedCheck, history }, 0));
	});
	await fc.assert(property, options);
});
