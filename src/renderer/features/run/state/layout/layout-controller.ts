/** Controls node positions and lane order. Saves them and the dismissal of Try this with the session. No rendering. */
import type { LabClient } from "../../../../../contract/client.ts";
import { initialOrder, moveLane, placeLane, toggleLane } from "../../../../../drawing/event-timeline/lanes.ts";
import type { Point } from "../../../../../drawing/geometry/points.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import { ignoreRejection, reportRejection } from "../../../../state/ignore-rejection.ts";
import type { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";
import { readLayout, writeLayout } from "./saved-layout.ts";

const saveDelayMs = 600;

export class LayoutController {
	readonly #client: LabClient;
	readonly #plan: Plan;
	readonly #store: Store<RunState>;
	#timer: ReturnType<typeof setTimeout> | undefined;
	#isDismissalSaved = false;

	constructor(client: LabClient, plan: Plan, store: Store<RunState>) {
		this.#client = client;
		this.#plan = plan;
		this.#store = store;
		store.subscribe(() => {
			const { isExperimentDismissed } = store.get();
			if (isExperimentDismissed === this.#isDismissalSaved) return;
			this.#isDismissalSaved = isExperimentDismissed;
			// A run also inherits the dismissal, so a library that cannot save it must not raise an error.
			this.#save().catch(ignoreRejection);
		});
	}

	/** Loads the saved layout, if any. */
	async restore(): Promise<void> {
		const { session } = this.#store.get().run;
		const saved = await this.#client.call("sessions.readLayout", { session }).catch(reportRejection);
		const layout = saved?.text == null ? undefined : readLayout(saved.text, this.#plan);
		if (layout === undefined) return;
		this.#isDismissalSaved ||= layout.isExperimentDismissed === true;
		this.#store.set(layout);
	}

	setPositions(positions: ReadonlyMap<number, Point>): void {
		this.#store.set({ positions });
		this.#scheduleSave();
	}

	moveLane(node: number, direction: 1 | -1): void {
		this.#store.set({ lanes: moveLane(this.#store.get().lanes, node, direction) });
		this.#scheduleSave();
	}

	/** Moves a lane to another index. */
	placeLane(node: number, index: number): void {
		this.#store.set({ lanes: placeLane(this.#store.get().lanes, node, index) });
		this.#scheduleSave();
	}

	toggleLane(node: number): void {
		this.#store.set({ lanes: toggleLane(this.#store.get().lanes, node) });
		this.#scheduleSave();
	}

	showAllLanes(): void {
		this.#store.set({ lanes: { ...this.#store.get().lanes, hidden: new Set() } });
		this.#scheduleSave();
	}

	resetLanes(): void {
		this.#store.set({ lanes: initialOrder(this.#plan.nodes.length) });
		this.#scheduleSave();
	}

	#scheduleSave(): void {
		clearTimeout(this.#timer);
		this.#timer = setTimeout(() => void this.#save().catch(reportRejection), saveDelayMs);
	}

	async #save(): Promise<void> {
		const { run, positions, lanes, isExperimentDismissed } = this.#store.get();
		const text = writeLayout({ positions, lanes, isExperimentDismissed }, this.#plan);
		await this.#client.call("sessions.writeLayout", { session: run.session, text });
	}
}
