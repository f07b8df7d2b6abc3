/** Vertical scrolling of the timeline's lanes: offset, hit testing and counts of off-screen lanes. No canvas access. */
import { countOffscreenLanes, type LaneLayout, layOutLanes } from "../../../../application/drawing/timeline/lanes.ts";
import type { RunController } from "../state/run-controller.ts";

export interface LaneViewport {
	/** Height of the whole diagram. */
	readonly heightPx: number;
	/** Top of the first lane. */
	readonly topPx: number;
}

const pageRatio = 0.8;

export class LaneScroll {
	readonly #run: RunController;
	readonly #viewport: () => LaneViewport;
	readonly #onScroll: () => void;
	#scrollPx = 0;
	#revealedNode: number | undefined;

	constructor(run: RunController, viewport: () => LaneViewport, onScroll: () => void) {
		this.#run = run;
		this.#viewport = viewport;
		this.#onScroll = onScroll;
	}

	get #unscrolled(): LaneLayout {
		return layOutLanes(this.#run.state.lanes, this.#viewport());
	}

	/** The lane layout with the scroll offset applied. */
	get layout(): LaneLayout {
		const unscrolled = this.#unscrolled;
		const scrollPx = this.#scrollPx;
		return {
			...unscrolled,
			yOf: (node) => {
				const y = unscrolled.yOf(node);
				return y === undefined ? undefined : y - scrollPx;
			},
			nodeAt: (yPx) => unscrolled.nodeAt(yPx + scrollPx),
		};
	}

	get topPx(): number {
		return this.#viewport().topPx;
	}

	/** Height of the visible lane area. */
	get #visibleHeightPx(): number {
		const { heightPx, topPx } = this.#viewport();
		return Math.max(0, heightPx - topPx);
	}

	get offscreen(): { readonly above: number; readonly below: number } {
		return countOffscreenLanes(this.#unscrolled, { scrollPx: this.#scrollPx, viewPx: this.#visibleHeightPx });
	}

	/** @param deltaPx 0 only clamps the offset to the current lanes */
	scrollBy(deltaPx: number): void {
		const overflowPx = Math.max(0, this.#unscrolled.heightPx - this.#viewport().heightPx);
		const scrollPx = Math.min(overflowPx, Math.max(0, this.#scrollPx + deltaPx));
		if (scrollPx === this.#scrollPx) return;
		this.#scrollPx = scrollPx;
		this.#onScroll();
	}

	page(direction: 1 | -1): void {
		this.scrollBy(direction * Math.max(this.#unscrolled.laneHeightPx, this.#visibleHeightPx * pageRatio));
	}

	/** The node whose lane is at `y`. */
	nodeAtY(y: number): number | undefined {
		return y < this.topPx ? undefined : this.layout.nodeAt(y);
	}

	/** Scrolls the lane of a new selection into view. */
	revealSelected(): void {
		const { selection, detail } = this.#run.state;
		const node =
			selection?.kind === "node" ? selection.node : selection?.kind === "event" ? detail?.event.node : undefined;
		if (node === this.#revealedNode) return;
		this.#revealedNode = node;
		const { yOf, laneHeightPx } = this.layout;
		const y = node === undefined ? undefined : yOf(node);
		if (y === undefined) return;
		this.scrollBy(
			Math.min(0, y - laneHeightPx / 2 - this.topPx) + Math.max(0, y + laneHeightPx / 2 - this.#viewport().heightPx),
		);
	}
}
