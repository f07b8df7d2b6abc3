/** Names the timeline's messages. One that does not visibly arrive also names its receiver and its fate. Pure. */
import { messageLabel, programMessageIndex } from "../../shared/events/program-messages.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { dropText } from "../../shared/projection/event-text.ts";
import { Board } from "../geometry/board.ts";
import { boxAround } from "../geometry/boxes.ts";
import type { Point } from "../geometry/points.ts";
import { type Surface, textWithBackground } from "../surface.ts";
import type { PlacedArrow } from "./arrow-placement.ts";
import { timelineLabels } from "./timeline-labels.ts";
import { type EventMark, nameColumnPx, type TimelineScene } from "./timeline-scene.ts";
import { isLossSymbol } from "./timeline-symbols.ts";
import type { DiagramArrow } from "./timeline-types.ts";

const namedArrowWidthPxMin = 24;
const labelHeightPx = 17;
/** Free space around a cross. */
const crossClearancePx = 8;
const crossSize = { width: 2 * crossClearancePx, height: crossClearancePx };
const markSize = { width: 6, height: 6 };
const font = { sizePx: 11, weight: 550 } as const;

/** In a lesson, a label replaces the name. */
type LabelledArrow = DiagramArrow & { readonly label?: string };

const nodeName = (plan: Plan, node: number): string => plan.nodes[node]?.name ?? `#${node}`;

/**
 * A service's reply has the name of its request. A program's has a type of its own, which ends in `_ok` even for a refusal,
 * and so never stands without a field.
 */
function messageName(arrow: LabelledArrow, plan: Plan): string {
	if (arrow.label !== undefined) return arrow.label;
	const name = messageLabel(arrow, plan) ?? "";
	if (arrow.replyFields !== undefined) return [name, ...arrow.replyFields].join(", ");
	return arrow.isReply === true && arrow.type === undefined ? timelineLabels.reply(name) : name;
}

/** `hello from n-1 to n-6: lost, receiver down` */
export function arrowSentence(arrow: DiagramArrow, plan: Plan): string {
	const { from, to, fate, reason } = arrow;
	const message = timelineLabels.message(messageName(arrow, plan), nodeName(plan, from), nodeName(plan, to));
	if (fate === "lost") return `${message}: ${timelineLabels.lost(reason == null ? "" : dropText(reason))}`;
	return `${message}: ${timelineLabels.symbols[fate === "delivered" ? "delivered" : "inTransit"]}`;
}

interface Label {
	readonly text: string;
	/** Possible centres, best first. */
	readonly places: readonly Point[];
}

/** The name near the middle of the arrow, between two lanes. */
function nameLabel({ plan, lanes }: TimelineScene, { fromX, fromY, toX, toY, ...placed }: PlacedArrow): Label {
	const arrow: LabelledArrow = placed.arrow;
	const laneCount = Math.round(Math.abs(toY - fromY) / lanes.laneHeightPx);
	const ratio = laneCount > 0 && laneCount % 2 === 0 ? 0.5 + 0.5 / laneCount : 0.5;
	// Students need the types of their own messages, even on steep arrows.
	const isTooSteep = (arrow.type ?? arrow.label) === undefined && Math.abs(toX - fromX) < namedArrowWidthPxMin;
	const ratios = (arrow.label ?? arrow.replyFields) === undefined ? [ratio] : [ratio, 1 - ratio, 0.65, 0.35];
	return {
		text: messageName(arrow, plan),
		places: isTooSteep
			? []
			: ratios.map((part) => ({ x: fromX + (toX - fromX) * part, y: fromY + (toY - fromY) * part })),
	};
}

/** The name, the receiver and the reason for a loss, beside the end of the line. */
function endLabel(surface: Surface, { plan, lanes }: TimelineScene, placed: PlacedArrow): Label {
	const { arrow, symbol, fromY, toX, toY, isEndClipped } = placed;
	const reason = isEndClipped || arrow.reason == null ? "" : dropText(arrow.reason);
	const text = timelineLabels.messageEnd(messageName(arrow, plan), nodeName(plan, arrow.to), reason);
	const offsetPx = surface.widthOf(text, font) / 2 + crossClearancePx + 5;
	// Off the lane, whose band and events must stay visible.
	const offLanePx = symbol === "lostAtReceiver" && !isEndClipped ? Math.min(21, lanes.laneHeightPx / 2) : 0;
	const y = toY - Math.sign(toY - fromY) * offLanePx;
	return { text, places: [toX + offsetPx, toX - offsetPx].map((x) => ({ x, y })) };
}

/** The arrow, and for a reply with several fields also the one with a shorter label. */
function wordingsOf(placed: PlacedArrow): readonly PlacedArrow[] {
	const [first, second] = placed.arrow.replyFields ?? [];
	if (first === undefined || second === undefined) return [placed];
	return [placed, { ...placed, arrow: { ...placed.arrow, replyFields: [first, "…"] } }];
}

/** Labels losses first. Skips a label that would cover another label, a cross or one of the `marks`. */
export function drawArrowLabels(
	surface: Surface,
	scene: TimelineScene,
	arrows: readonly PlacedArrow[],
	marks: readonly EventMark[],
): void {
	const { plan, palette, widthPx, lanes } = scene;
	// There is no room for names between narrow lanes.
	if (lanes.laneHeightPx < (programMessageIndex(plan) < 0 ? 2 : 1.5) * labelHeightPx) return;
	const losses = arrows.filter(({ symbol }) => isLossSymbol(symbol));
	const crosses = losses.map(({ toX, toY }) => boxAround({ x: toX, y: toY }, crossSize));
	const board = new Board([...crosses, ...marks.map((mark) => boxAround(mark, markSize))]);
	for (const placed of [...losses, ...arrows.filter(({ symbol }) => !isLossSymbol(symbol))]) {
		const { label }: LabelledArrow = placed.arrow;
		if (label === "") continue;
		const hasArrived = placed.symbol === "message" && !placed.isEndClipped;
		const spots = wordingsOf(placed)
			.map((each) => (hasArrived || label !== undefined ? nameLabel(scene, each) : endLabel(surface, scene, each)))
			.flatMap(({ text, places }) => {
				const width = surface.widthOf(text, font) + 8;
				return places.map((centre) => ({ ...boxAround(centre, { width, height: labelHeightPx }), text, centre }));
			});
		const free = board.takeFirstFree(spots, ({ left, right }) => left >= nameColumnPx && right <= widthPx);
		if (free === undefined) continue;
		const { text, centre } = free;
		const position = { x: centre.x, y: centre.y + 3, anchor: "middle" } as const;
		const fill = isLossSymbol(placed.symbol) ? palette.bad : palette.soft;
		textWithBackground(surface, text, { ...font, ...position, fill }, palette.surface, 0.88);
	}
}
