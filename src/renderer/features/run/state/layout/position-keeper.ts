/** Tells the lab service which branch and time the window shows, so that the session reopens there. No rendering. */

import type { LabClient } from "../../../../../contract/client.ts";
import { ignoreEndedRun } from "../../../../state/ignore-rejection.ts";
import type { Store } from "../../../../state/store.ts";
import { Throttle } from "../feeds/throttle.ts";
import type { WatchController } from "../notes/watch.ts";
import type { RunState } from "../run-state.ts";
import type { StoryController } from "../story-controller.ts";

const intervalMs = 500;

interface ShownRun {
	readonly client: LabClient;
	readonly store: Store<RunState>;
	readonly story: Pick<StoryController, "store">;
	readonly watch: Pick<WatchController, "store">;
}

export class PositionKeeper {
	readonly #client: LabClient;
	readonly #store: Store<RunState>;
	readonly #story: ShownRun["story"];
	readonly #watch: ShownRun["watch"];
	readonly #throttle = new Throttle({ action: () => this.#saveChange(), intervalMs });
	readonly #subscriptions: readonly (() => void)[];
	#savedUs: number | null | undefined;

	constructor({ client, store, story, watch }: ShownRun) {
		this.#watch = watch;
		this.#story = story;
		this.#client = client;
		this.#store = store;
		const onChange = (): void => {
			if (this.#atUs !== this.#savedUs) this.#throttle.trigger();
		};
		this.#subscriptions = [store, story.store, watch.store].map((each) => each.subscribe(onChange));
		this.flush();
	}

	/** A story only borrows the clock, and so does watching one's own session. */
	get #atUs(): number | null {
		const { cursorUs } = this.#watch.store.get().origin ?? this.#story.store.get().origin?.state ?? this.#store.get();
		return cursorUs === null ? null : Math.floor(cursorUs);
	}

	#saveChange(): void {
		if (this.#atUs !== this.#savedUs) this.flush();
	}

	/** Saves even an unchanged position, because the library shows when that was last done. */
	flush(): void {
		const atUs = this.#atUs;
		this.#savedUs = atUs;
		this.#client.call("sessions.writePosition", { runId: this.#store.get().run.id, atUs }).catch(ignoreEndedRun);
	}

	close(): void {
		for (const unsubscribe of this.#subscriptions) unsubscribe();
		this.#throttle.close();
		this.flush();
	}
}
