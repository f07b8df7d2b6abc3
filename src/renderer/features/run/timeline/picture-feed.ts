/** Holds the latest data of one of the timeline's pictures, or the reason why it could not be loaded. */
import { isUnloggedBug, QuorateError, type SerialisedError, serialiseError } from "../../../../shared/errors.ts";
import { LatestRequest } from "../../../state/latest-request.ts";

/** During play, the lanes are empty from the latest response to the time cursor. */
const cooldownsMs = { playing: 125, paused: 160 } as const;

export abstract class PictureFeed<Request extends { readonly isPlaying: boolean }, Data> {
	visible: Data | null = null;
	/** Why the latest request failed. `visible` is then older, and the next change asks again. */
	error: SerialisedError | null = null;
	protected latestRequest: Request | null = null;
	protected readonly lifetime = new AbortController();
	readonly #onChange: () => void;
	readonly #requests = new LatestRequest<Request>({
		run: (request) => this.#update(request),
		cooldownMs: () => (this.latestRequest?.isPlaying === true ? cooldownsMs.playing : cooldownsMs.paused),
	});

	constructor(onChange: () => void) {
		this.#onChange = onChange;
	}

	dispose(): void {
		this.#requests.close();
		this.lifetime.abort();
	}

	/** One request is in flight at a time; the latest pending one follows it. */
	request(request: Request): void {
		this.latestRequest = request;
		this.#requests.request(request);
	}

	protected abstract load(request: Request): Promise<Data>;

	async #update(request: Request): Promise<void> {
		try {
			this.visible = await this.load(request);
			this.error = null;
		} catch (error) {
			if (isUnloggedBug(error) || (error instanceof QuorateError && error.code === "cancelled")) throw error;
			this.error = serialiseError(error);
		}
		this.#onChange();
	}
}
