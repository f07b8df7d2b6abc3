/** Holds the data of the timeline's visible range, or the reason why it could not be loaded. No canvas access. */
import type { LocalClocks } from "../../../../application/drawing/timeline/local-clocks.ts";
import { isUnloggedBug, QuorateError, type SerialisedError, serialiseError } from "../../../../shared/errors.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { type LoadedRun, TimelineLoader, type TimelineRequest, type VisibleData } from "./timeline-loader.ts";

/** During play, the lanes are empty from the latest response to the time cursor. */
const cooldownsMs = { playing: 125, paused: 160 } as const;

/** During play the range never stands still, so a count holds while the span changes by less than this. */
const playingSpanToleranceRatio = 0.25;

export class TimelineModel {
	visible: VisibleData | null = null;
	/** Why the latest request failed. `visible` is then older, and the next change asks again. */
	error: SerialisedError | null = null;
	#latestRequest: TimelineRequest | null = null;
	readonly #loader: TimelineLoader;
	readonly #onChange: () => void;
	readonly #lifetime = new AbortController();
	readonly #requests = new LatestRequest<TimelineRequest>({
		run: (request) => this.#load(request),
		cooldownMs: () => (this.#latestRequest?.isPlaying === true ? cooldownsMs.playing : cooldownsMs.paused),
	});

	constructor(run: LoadedRun, onChange: () => void) {
		this.#loader = new TimelineLoader(run, this.#lifetime.signal);
		this.#onChange = onChange;
	}

	/** Clock data for the whole run; null until the axis first shows node clocks. */
	get clocks(): LocalClocks | null {
		return this.#loader.clocks;
	}

	/** Whether `visible.eventCount` is that of the requested range, and not of an earlier one. */
	get isCountCurrent(): boolean {
		if (this.visible === null || this.#latestRequest === null) return false;
		const { fromUs, toUs } = this.visible.countedRange;
		const { scale, isPlaying } = this.#latestRequest;
		if (!isPlaying) return fromUs === scale.fromUs && toUs === scale.toUs;
		return Math.abs((toUs - fromUs) / (scale.toUs - scale.fromUs) - 1) < playingSpanToleranceRatio;
	}

	dispose(): void {
		this.#requests.close();
		this.#lifetime.abort();
	}

	/** One request is in flight at a time; the latest pending one follows it. */
	request(request: TimelineRequest): void {
		this.#latestRequest = request;
		this.#requests.request(request);
	}

	async #load(request: TimelineRequest): Promise<void> {
		try {
			this.visible = await this.#loader.load(request);
			this.error = null;
		} catch (error) {
			if (isUnloggedBug(error) || (error instanceof QuorateError && error.code === "cancelled")) throw error;
			this.error = serialiseError(error);
		}
		this.#onChange();
	}
}
