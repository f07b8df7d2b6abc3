/** Renders the status table of a live run as lines of text. Pure; live-view.ts writes them to the terminal. */

import { drawingLabels } from "../../../drawing/labels.ts";
import { checkStatusLabels, checkStatusOf } from "../../../shared/check/result.ts";
import type { LinkStatusView, NodeView, ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import { formatFactorMilli } from "../../../shared/text/quantities.ts";
import { formatMilliseconds, formatTimestamp } from "../../../shared/time-text.ts";
import { formatDurationUs } from "../../../shared/units.ts";
import type { RunStatus } from "../../simulation/cluster-protocol.ts";
import { checkStatusStyles, checkStatusWidth } from "../check-status-style.ts";
import { bar, formatCount, formatPercent, formatSpeed, padded, printable } from "../format.ts";
import type { Style } from "../terminal.ts";
import { messageCountsText } from "./message-counts-text.ts";

export type Paint = (text: string, ...styles: readonly Style[]) => string;

export interface FrameSize {
	readonly columns: number;
	readonly rows: number;
}

const nameWidthMax = 20;
const utilisationBarWidth = 10;
/** Width of the label column in the lines below the nodes. */
const labelWidth = 10;

/** Selects `count` nodes, preferring faulty and then busy ones, and returns them in plan order. */
function selectVisibleNodes(nodes: readonly NodeView[], count: number): readonly NodeView[] {
	if (nodes.length <= count) return nodes;
	const priority = (node: NodeView): number => (node.status === "up" ? node.utilisationRatio : 2);
	const ranked = [...nodes.keys()].sort(
		(a, b) => priority(nodes[b] as NodeView) - priority(nodes[a] as NodeView) || a - b,
	);
	const chosen = new Set(ranked.slice(0, count));
	return nodes.filter((_, index) => chosen.has(index));
}

function stateText({ status, factorMilli }: NodeView): string {
	return status === "up" && factorMilli !== 1_000
		? `${drawingLabels.nodeStates.slow} ${formatFactorMilli(factorMilli)}`
		: drawingLabels.nodeStates[status];
}

function stateStyle({ status, factorMilli }: NodeView): Style {
	if (status === "down") return "red";
	if (status === "off") return "dim";
	return status === "up" && factorMilli === 1_000 ? "green" : "yellow";
}

function nodeLine(node: NodeView, nameWidth: number, columns: number, paint: Paint): string {
	const utilisationRatio = node.utilisationRatio;
	const load = !node.hasRates
		? " ".repeat(utilisationBarWidth + 6)
		: `${bar(utilisationRatio, utilisationBarWidth)} ${formatPercent(utilisationRatio).padStart(5)}`;
	const head = ` ${padded(node.name, nameWidth)} `;
	const wait = node.cpuWaitUs === 0 ? "" : formatMilliseconds(node.cpuWaitUs);
	const rate = (count: number): string => (node.hasRates ? formatCount(count) : "").padStart(8);
	const numbers = ` ${wait.padStart(9)} ${rate(node.messagesInPerSecond)} ${rate(node.messagesOutPerSecond)} ${String(node.incarnation).padStart(6)}  `;
	const errorWidth = columns - head.length - 11 - load.length - numbers.length;
	const error =
		errorWidth > 8 && node.lastErrorUs >= 0
			? padded(`${formatTimestamp(node.lastErrorUs, 2)} ${printable(node.lastError)}`, errorWidth).trimEnd()
			: "";
	return (
		head +
		paint(padded(stateText(node), 11), stateStyle(node)) +
		(utilisationRatio > 0.8 ? paint(load, "yellow") : load) +
		numbers +
		paint(error, "dim")
	);
}

function headerLine(nameWidth: number): string {
	const load = padded("busy (last 1 s)", utilisationBarWidth + 6);
	return ` ${padded("node", nameWidth)} ${padded("state", 11)}${load} ${"cpu wait".padStart(9)} ${"in/s".padStart(8)} ${"out/s".padStart(8)} ${"starts".padStart(6)}  last error`;
}

function progressLine(
	{ virtualUs, untilUs, paceRatio, mode, speed }: RunStatus,
	columns: number,
	paint: Paint,
): string {
	const targetSpeed = speed === "max" ? "" : ` of ${speed}x`;
	const tail = mode === "paused" ? "  paused" : `  ${formatSpeed(paceRatio)}${targetSpeed}`;
	const head = ` ${formatTimestamp(virtualUs, 2)} of ${formatDurationUs(untilUs)}  `;
	const ratio = untilUs > 0 ? virtualUs / untilUs : 1;
	const width = Math.max(5, Math.min(40, columns - head.length - tail.length - 8));
	return head + paint(bar(ratio, width), "cyan") + formatPercent(ratio).padStart(6) + tail;
}

function messagesLine({ messages, events }: ProjectionSnapshot): string {
	return ` ${padded("messages", labelWidth)}${messageCountsText(messages)}; ${formatCount(events)} events`;
}

function linksLine({ links, partition, nodes }: ProjectionSnapshot, paint: Paint): string | undefined {
	// The partition stands for the links that it blocks.
	const isFaulty = (status: LinkStatusView): boolean => status !== "up" && status !== "blocked";
	const faultyLinks = links.filter(({ forward, backward }) => isFaulty(forward) || isFaulty(backward));
	const parts = faultyLinks
		.slice(0, 4)
		.map(
			({ name, forward, backward }) =>
				`${name} ${[...new Set([forward, backward])].map((status) => drawingLabels.linkStates[status]).join("/")}`,
		);
	if (faultyLinks.length > 4) parts.push(`${faultyLinks.length - 4} more`);
	if (partition !== null)
		parts.push(
			`partition ${partition.map((group) => `{${group.map((node) => nodes[node]?.name ?? "?").join(" ")}}`).join(" ")}`,
		);
	return parts.length === 0 ? undefined : ` ${padded("network", labelWidth)}${paint(parts.join(", "), "red")}`;
}

function checkLines({ checks, mode }: RunStatus, paint: Paint): string[] {
	return checks.map((check, index) => {
		const checkStatus = checkStatusOf(check, mode === "ended");
		const label = padded(index === 0 ? "checks" : "", labelWidth);
		const detail = printable(checkStatus === "undecided" ? check.reason : check.observed);
		return ` ${label}${paint(checkStatusLabels[checkStatus].padEnd(checkStatusWidth), ...checkStatusStyles[checkStatus])} ${check.id}: ${detail}`;
	});
}

/** Truncates a styled line to `columns` visible characters. All its styles stay, so that each of them ends. */
export function truncateLine(line: string, columns: number): string {
	let width = 0;
	return line.replaceAll(/(\p{Cc}[^m]*m)|./gsu, (unit, style?: string) =>
		style !== undefined || ++width <= columns ? unit : "",
	);
}

/** The whole table, at most `rows` lines of at most `columns` characters. */
export function frameLines(title: string, status: RunStatus, { columns, rows }: FrameSize, paint: Paint): string[] {
	const { view } = status;
	const linesAbove = [progressLine(status, columns, paint)];
	const linesBelow = [messagesLine(view), linksLine(view, paint), ...checkLines(status, paint)].filter(
		(line) => line !== undefined,
	);
	const nodeRowsMax = Math.max(1, rows - 5 - linesBelow.length);
	const nodes = selectVisibleNodes(view.nodes, nodeRowsMax);
	const nameWidth = Math.max(4, Math.min(nameWidthMax, ...[Math.max(...nodes.map(({ name }) => name.length), 4)]));
	const hiddenCount = view.nodes.length - nodes.length;
	const lines = [
		paint(printable(title), "bold"),
		...linesAbove,
		paint(headerLine(nameWidth), "dim"),
		...nodes.map((node) => nodeLine(node, nameWidth, columns, paint)),
		...(hiddenCount > 0 ? [paint(` … and ${hiddenCount} more nodes`, "dim")] : []),
		...linesBelow,
	];
	return lines.slice(0, rows).map((line) => truncateLine(line, columns));
}
