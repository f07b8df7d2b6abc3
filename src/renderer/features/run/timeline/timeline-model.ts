/** Holds the events, or their density, of the timeline's visible range. No canvas access. */
import type { LocalClocks } from "../../../../drawing/event-timeline/local-clocks.ts";
import { PictureFeed } from "./picture-feed.ts";
import { type LoadedRun, TimelineLoader, type TimelineRequest, type VisibleData } from "./timeline-loader.ts";

/** During play the range never stands still, so a count holds while the span changes by less than this. */
const playingSpanToleranceRatio = 0.25;

export class TimelineModel extends PictureFeed<TimelineRequest, VisibleData> {
	readonly #loader: TimelineLoader;

	constructor(run: LoadedRun, onChange: () => void) {
		super(onChange);
		this.#loader = new TimelineLoader(run, this.lifetime.signal);
	}

	/** Clock data for the whole run; null until the axis first shows node clocks. */
	get clocks(): LocalClocks | null {
		return this.#loader.clocks;
	}

	/** Whether `visible.eventCount` is that of the requested range, and not of an earlier one. */
	get isCountCurrent(): boolean {
		if (this.visible === null || this.latestRequest === null) return false;
		const { fromUs, toUs } = this.visible.countedRange;
		const { scale, isPlaying } = this.latestRequest;
		if (!isPlaying) return fromUs === scale.fromUs && toUs === scale.toUs;
		return Math.abs((toUs - fromUs) / (scale.toUs - scale.fromUs) - 1) < playingSpanToleranceRatio;
	}

	protected load(request: TimelineRequest): Promise<VisibleData> {
		return this.#loader.load(request);
	}
}
