/** The drawings and charts of the report's folded sections. */

import { chartLinesMax, chartSvg } from "../../../drawing/chart-svg.ts";
import { timelineSvg } from "../../../drawing/event-timeline/timeline-svg.ts";
import { drawingLabels } from "../../../drawing/labels.ts";
import { pagePalette } from "../../../drawing/palette.ts";
import { offSparesIn } from "../../../drawing/topology/spare-tiles.ts";
import { layOutForExport, topologySvg } from "../../../drawing/topology/topology-svg.ts";
import { nodeNounOf } from "../../../shared/plan/node-noun.ts";
import { formatAccountTime, formatShortDuration, formatTimeRange } from "../../../shared/time-text.ts";
import { outlineOf } from "../cluster-snapshots.ts";
import { buildHeading, type DrawingOptions, filteredNodes } from "../drawings.ts";
import { computeSeries } from "../series.ts";
import type { ReportData } from "./report-data.ts";
import { figure, htmlElement, section } from "./report-html.ts";
import { hasMessageEvents } from "./report-statistics.ts";

const chartPoints = 120;

function timelineFigure(data: ReportData): string {
	const { source, lanes, pins, overview: timeline } = data;
	const range = formatTimeRange(timeline);
	return timelineSvg({
		...timeline,
		plan: source.plan,
		nodes: lanes,
		timeBase: "true",
		clocks: null,
		shownUs: null,
		pins,
		heading: buildHeading(source, range),
		palette: pagePalette,
		widthPx: 860,
		isInline: true,
		id: "timeline",
	});
}

export function clusterFigure({ source, shownUs, shownSnapshot }: ReportData, { positions }: DrawingOptions): string {
	const svg = topologySvg({
		...shownSnapshot,
		plan: source.plan,
		layout: layOutForExport(source.plan, outlineOf(source.plan), {
			positions,
			offSpares: offSparesIn(shownSnapshot.view),
		}),
		heading: buildHeading(source, drawingLabels.at(formatAccountTime(shownUs))),
		palette: pagePalette,
		isInline: true,
		id: "moment-1",
	});
	return htmlElement("figure", svg, "tall");
}

export function everyEventFigure(data: ReportData): string {
	const { lanes, source, filter, overview } = data;
	const { length: nodeCount } = filteredNodes(source, filter);
	const { one, many } = nodeNounOf(source.plan);
	const laneNote =
		lanes.length === nodeCount
			? ""
			: ` ${lanes.length} of ${nodeCount} ${many} are shown: those that crashed, and the busiest.`;
	const caption =
		overview.density === null
			? "All events and messages."
			: `Number of events on each ${one}. Crosses above a lane are lost messages for that ${one}.`;
	return figure(timelineFigure(data), caption + laneNote, "tall");
}

const toFloats = (bytes: Uint8Array): Float32Array => new Float32Array(bytes.slice().buffer, 0, bytes.length >>> 2);
const formatPercent = (value: number): string => `${Math.round(value * 1_000) / 10}%`;
const formatNumber = (value: number): string => String(Math.round(value * 100) / 100);

export function chartsSection({ source, filter, branch, overview }: ReportData): string {
	const { fromUs, toUs } = overview;
	const { one, many } = nodeNounOf(source.plan);
	const nodes = filteredNodes(source, filter);
	const series = computeSeries(
		{ session: source, branch: branch.branch, eventCount: branch.head.eventCount },
		{ fromUs, toUs, points: chartPoints, nodes },
	);
	const loads = toFloats(series.utilisation);
	const lines = series.nodes
		.map((node, lane) => ({
			name: source.plan.nodes[node]?.name ?? `#${node}`,
			values: loads.subarray(lane * chartPoints, (lane + 1) * chartPoints),
		}))
		.map((line) => ({ ...line, sum: line.values.reduce((sum, value) => sum + value, 0) }))
		.filter(({ sum }) => sum > 0)
		.sort((a, b) => b.sum - a.sum);
	const perSecond = 1_000_000 / Math.max(1, series.stepUs);
	const rate = (bytes: Uint8Array): Float32Array => toFloats(bytes).map((value) => value * perSecond);
	const p50 = toFloats(series.p50Us);
	const p99 = toFloats(series.p99Us);
	const common = { fromUs, toUs, palette: pagePalette };
	const figures = [
		lines.length === 0
			? ""
			: figure(
					chartSvg({
						...common,
						id: "load",
						title: `Load of the ${many}`,
						description: `Share of processor time in use, one line per ${one}: ${lines
							.slice(0, chartLinesMax)
							.map(({ name }) => name)
							.join(", ")}.`,
						lines,
						valueMin: 1,
						valueText: formatPercent,
						limit: { value: 0.8, name: "80%" },
					}),
					lines.length > chartLinesMax
						? `Load: the ${chartLinesMax} busiest of ${lines.length} ${many}.`
						: `Load of the ${many}.`,
				),
		p50.every((value) => !Number.isFinite(value))
			? ""
			: figure(
					chartSvg({
						...common,
						id: "latency",
						title: "Duration of requests",
						description: "Median (p50) and 99th percentile (p99) of finished requests.",
						lines: [
							{ name: "p50", values: p50 },
							{ name: "p99", values: p99 },
						],
						valueMin: 1,
						valueText: formatShortDuration,
					}),
					"Duration of requests: half took at most p50, and 99% at most p99. In a gap, no request finished.",
				),
		!hasMessageEvents({ source })
			? ""
			: figure(
					chartSvg({
						...common,
						id: "messages",
						title: "Messages",
						description: "Messages delivered and lost per second of simulation time.",
						lines: [
							{ name: "delivered", values: rate(series.delivered) },
							{ name: "lost", values: rate(series.lost) },
						],
						valueMin: 1,
						valueText: formatNumber,
					}),
					"Messages per second.",
				),
	];
	return figures.every((chart) => chart === "") ? "" : section("Charts", ...figures);
}
