/** Tells the lab service which branch and time the window shows, so that the session reopens there. No rendering. */
import type { LabClient } from "../../../../application/contract/client.ts";
import { ignoreEndedRun } from "../../../state/ignore-rejection.ts";
import type { Store } from "../../../state/store.ts";
import type { RunState } from "./run-state.ts";
import { Throttle } from "./throttle.ts";

const intervalMs = 500;

export class PositionKeeper {
	readonly #client: LabClient;
	readonly #store: Store<RunState>;
	readonly #throttle = new Throttle({ action: () => this.flush(), intervalMs });
	readonly #unsubscribe: () => void;
	#savedUs: number | null | undefined;

	constructor({ client, store }: { readonly client: LabClient; readonly store: Store<RunState> }) {
		this.#client = client;
		this.#store = store;
		this.#unsubscribe = store.subscribe(() => {
			if (this.#atUs !== this.#savedUs) this.#throttle.trigger();
		});
		this.flush();
	}

	get #atUs(): number | null {
		const { cursorUs } = this.#store.get();
		return cursorUs === null ? null : Math.floor(cursorUs);
	}

	/** Saves a change at once. */
	flush(): void {
		const atUs = this.#atUs;
		if (atUs === this.#savedUs) return;
		this.#savedUs = atUs;
		this.#client.call("sessions.writePosition", { runId: this.#store.get().run.id, atUs }).catch(ignoreEndedRun);
	}

	close(): void {
		this.#unsubscribe();
		this.#throttle.close();
		this.flush();
	}
}
