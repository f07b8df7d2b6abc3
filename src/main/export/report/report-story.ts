/** Selects the failure of the report's first page, and draws stories at a size that can be read in print. */

import { pagePalette } from "../../../drawing/palette.ts";
import { type PrintedStory, printedStorySvg } from "../../../drawing/topology/story/printed-story.ts";
import { badgeColourOf } from "../../../drawing/topology/story/story-caption.ts";
import { incidentsOf } from "../../../engine/why/explanation-text.ts";
import type { ExplainedFailure, Explanation } from "../../../shared/batch/explanation.ts";
import { pluralise } from "../../../shared/plural.ts";
import { reasonText, type Story, type StorySentence } from "../../../shared/story/story.ts";
import { type ClusterSnapshot, outlineOf, snapshotsAt } from "../cluster-snapshots.ts";
import type { DrawingOptions } from "../drawings.ts";
import type { ReportData } from "./report-data.ts";
import { htmlElement, text } from "./report-html.ts";
import { sheet } from "./sheet-style.ts";

export interface ToldFailure {
	/** The failures that share one cause. */
	readonly incident: readonly ExplainedFailure[];
	/** Null for an outage. */
	readonly check: string | null;
	readonly story: Story | null;
}

export type StoryFigures = ReadonlyMap<Story, PrintedStory>;

/** Above this size, drawings take much more time. */
const largeClusterNodes = 60;
const drawingsMax = (nodeCount: number): number => (nodeCount > largeClusterNodes ? 2 : 6);

const pictureSizes = [
	{ width: sheet.narrowPicturePx, height: 300 },
	{ width: sheet.widthPx, height: 290 },
];

export const hasSentencesBeside = ({ size }: PrintedStory): boolean => size.width <= sheet.narrowPicturePx;

/** The first failed check in the reported range, or else the first outage in it. */
export function selectFailure(explanation: Explanation, { filter, atUs }: ReportData): ToldFailure | undefined {
	const { fromUs = 0, toUs = Number.POSITIVE_INFINITY } = filter;
	const isInRange = (failure: ExplainedFailure): boolean => {
		const { outage, story } = failure;
		if (outage !== undefined) return outage.fromUs <= toUs && (outage.endUs ?? atUs) >= fromUs;
		return [failure.atUs, story?.atUs ?? failure.atUs].some((us) => us >= fromUs && us <= toUs);
	};
	const incident = incidentsOf(explanation).find((failures) => failures.some(isInRange)) ?? [];
	const candidates = incident.filter(isInRange);
	// An earlier story explains the range, but a later one tells what has not happened yet.
	const storyOf = ({ story = null }: ExplainedFailure): Story | null =>
		story !== null && story.atUs <= toUs ? story : null;
	const failure = candidates.find(storyOf) ?? candidates[0];
	return failure && { incident, check: failure.check, story: storyOf(failure) };
}

/** Draws the first stories. Yields periodically to allow cancellation. */
export function* readStoryFigures(
	{ source, branch: { branch } }: ReportData,
	stories: readonly Story[],
	{ positions }: DrawingOptions,
): Generator<"", StoryFigures> {
	const { plan } = source;
	const figures = new Map<Story, PrintedStory>();
	const drawn = [...new Set(stories)].slice(0, drawingsMax(plan.nodes.length)).sort((a, b) => a.atUs - b.atUs);
	if (drawn.length === 0) return figures;
	const snapshots = yield* snapshotsAt(source, { branch, timesUs: drawn.map(({ atUs }) => atUs) });
	const common = { plan, outline: outlineOf(plan), positions, sizes: pictureSizes, palette: pagePalette };
	for (const [i, story] of drawn.entries()) {
		yield "";
		const { view, scene } = snapshots[i] as ClusterSnapshot;
		const figure = printedStorySvg({ ...common, view, scene, story, id: `story-${i + 1}` });
		if (figure !== null) figures.set(story, figure);
	}
	return figures;
}

function sentenceHtml(sentence: StorySentence, isNumbered: boolean): string {
	const badge = isNumbered ? `${htmlElement("b", String(sentence.number), `badge ${badgeColourOf(sentence)}`)} ` : "";
	return htmlElement("p", badge + text(sentence.text));
}

/** The words that go with a story's picture, or stand for it. */
export function storyWordsHtml({ sentences, reasons }: Story, figure: PrintedStory | undefined): string {
	// The numbers refer to the arrows of the picture, whose bubbles have the reasons.
	const told = sentences.map((sentence) => sentenceHtml(sentence, figure !== undefined));
	const because = figure === undefined ? reasons : [];
	const omittedCount = figure?.omittedNodeCount ?? 0;
	return [
		...told,
		...because.map((reason) => htmlElement("p", text(reasonText(reason)), "reason")),
		omittedCount === 0
			? ""
			: htmlElement("p", `${pluralise(omittedCount, "other node is", "other nodes are")} not drawn.`, "shows"),
	].join("\n");
}

export function storyHtml(story: Story, figures: StoryFigures): string {
	const figure = figures.get(story);
	const words = htmlElement("div", storyWordsHtml(story, figure));
	if (figure === undefined) return htmlElement("div", words, "told");
	return htmlElement(
		"div",
		htmlElement("figure", figure.svg) + words,
		hasSentencesBeside(figure) ? "told beside" : "told",
	);
}
