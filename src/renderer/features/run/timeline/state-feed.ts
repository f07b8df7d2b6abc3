/** Fetches the nodes' states for the timeline's range, only when the range, the lanes or the log have changed. */
import { readEventPage } from "../../../../contract/event-page.ts";
import { chosenLanes, type LaneOrder } from "../../../../drawing/event-timeline/lanes.ts";
import type { StateTimelineData, TimeSpan } from "../../../../drawing/state-timeline/timeline-data.ts";
import { ChangeDetector } from "../../../drawing/change-detector.ts";
import type { RunView } from "../../../state/contract-types.ts";
import { PictureFeed } from "./picture-feed.ts";
import type { LoadedRun } from "./timeline-loader.ts";

export interface StateRequest {
	/** Null for the whole run. */
	readonly range: TimeSpan | null;
	readonly lanes: LaneOrder;
	readonly head: Pick<RunView, "virtualUs" | "committedEvents">;
	readonly isPlaying: boolean;
}

export interface LoadedStates {
	readonly request: StateRequest;
	readonly data: StateTimelineData;
	/** The lanes sent no message in the range, so zooming in would show none. */
	readonly isSilent: boolean;
}

/** The view may reach beyond both ends of the run. */
function queryRange({ fromUs, toUs }: TimeSpan, headUs: number): TimeSpan {
	const startUs = Math.max(0, Math.min(Math.floor(fromUs), headUs - 1));
	return { fromUs: startUs, toUs: Math.max(startUs + 1, Math.ceil(toUs)) };
}

export class StateFeed extends PictureFeed<StateRequest, LoadedStates> {
	readonly #run: LoadedRun;
	readonly #inputs = new ChangeDetector();

	constructor(run: LoadedRun, onChange: () => void) {
		super(onChange);
		this.#run = run;
	}

	override request(request: StateRequest): void {
		const { range, lanes, head } = request;
		const hasChanged = this.#inputs.hasChanged(range?.fromUs, range?.toUs, lanes, head.virtualUs, head.committedEvents);
		if (hasChanged || this.error !== null) super.request(request);
	}

	protected async load(request: StateRequest): Promise<LoadedStates> {
		const { range, lanes, head } = request;
		const period = range === null ? { fromUs: null, toUs: null } : queryRange(range, head.virtualUs);
		const data = await this.#run.client.call(
			"log.timeline",
			{ runId: this.#run.id, ...period, nodes: chosenLanes(lanes) },
			{ signal: this.lifetime.signal },
		);
		const isSilent = range !== null && data.closeUp === null && !(await this.#hasMessages(data, lanes));
		return { request, data, isSilent };
	}

	async #hasMessages({ fromUs, toUs }: TimeSpan, lanes: LaneOrder): Promise<boolean> {
		const filter = { fromUs, toUs, fromIndex: null, toIndex: null, nodes: chosenLanes(lanes), text: null };
		const page = await this.#run.client.call(
			"log.events",
			{ runId: this.#run.id, ...filter, kinds: ["messageSent"], limit: 1, backwards: false },
			{ signal: this.lifetime.signal },
		);
		return readEventPage(page).length > 0;
	}
}
