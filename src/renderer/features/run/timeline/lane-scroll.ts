/** Vertical scrolling of the timeline's lanes: offset, hit testing and counts of off-screen lanes. No canvas access. */
import { countOffscreenLanes, type LaneRow } from "../../../../drawing/event-timeline/lanes.ts";
import type { RunState } from "../state/run-state.ts";

export interface LaneViewport {
	/** At their positions before scrolling. */
	readonly rows: readonly LaneRow[];
	/** The edges of the area in which the rows scroll. */
	readonly topPx: number;
	readonly bottomPx: number;
	/** Height of the content that does not fit. Zero or less if all of it does. */
	readonly overflowPx: number;
}

const pageRatio = 0.8;
const pagePxMin = 18;

export class LaneScroll {
	readonly viewport: () => LaneViewport;
	readonly #onScroll: () => void;
	#scrollPx = 0;
	#revealedNode: number | undefined;

	constructor(viewport: () => LaneViewport, onScroll: () => void) {
		this.viewport = viewport;
		this.#onScroll = onScroll;
	}

	get scrollPx(): number {
		return this.#scrollPx;
	}

	get offscreen(): { readonly above: number; readonly below: number } {
		const { rows, topPx, bottomPx } = this.viewport();
		return countOffscreenLanes(rows, { top: topPx + this.#scrollPx, bottom: bottomPx + this.#scrollPx });
	}

	scrollBy(deltaPx: number): void {
		const scrollPx = Math.max(0, Math.min(this.viewport().overflowPx, this.#scrollPx + deltaPx));
		if (scrollPx === this.#scrollPx) return;
		this.#scrollPx = scrollPx;
		this.#onScroll();
	}

	page(direction: 1 | -1): void {
		const { topPx, bottomPx } = this.viewport();
		this.scrollBy(direction * Math.max(pagePxMin, (bottomPx - topPx) * pageRatio));
	}

	/** The nodes of the lane at `y`: several if it is folded. */
	nodesAtY(y: number): readonly number[] {
		const { rows, topPx, bottomPx } = this.viewport();
		if (y < topPx || y > bottomPx) return [];
		const contentY = y + this.#scrollPx;
		return rows.find(({ box }) => contentY >= box.top && contentY < box.bottom)?.nodes ?? [];
	}

	/** The node that has the lane at `y` to itself. */
	nodeAtY(y: number): number | undefined {
		const nodes = this.nodesAtY(y);
		return nodes.length === 1 ? nodes[0] : undefined;
	}

	/** Clamps the offset to the current lanes, and scrolls the lane of a new selection into view. */
	update({ selection, detail }: Pick<RunState, "selection" | "detail">): void {
		this.scrollBy(0);
		const node =
			selection?.kind === "node" ? selection.node : selection?.kind === "event" ? detail?.event.node : undefined;
		if (node === this.#revealedNode) return;
		this.#revealedNode = node;
		const { rows, topPx, bottomPx } = this.viewport();
		const box = rows.find(({ nodes }) => node !== undefined && nodes.includes(node))?.box;
		if (box === undefined) return;
		this.scrollBy(Math.min(0, box.top - this.#scrollPx - topPx) + Math.max(0, box.bottom - this.#scrollPx - bottomPx));
	}
}
