/** Controls node positions and lane order, and saves them with the session (debounced). No rendering. */
import type { LabClient } from "../../../../../application/contract/client.ts";
import { initialOrder, moveLane, placeLane, toggleLane } from "../../../../../application/drawing/timeline/lanes.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import { reportRejection } from "../../../../state/ignore-rejection.ts";
import type { Store } from "../../../../state/store.ts";
import type { Point, RunState } from "../run-state.ts";
import { readLayout, writeLayout } from "./saved-layout.ts";

const saveDelayMs = 600;

export class LayoutController {
	readonly #client: LabClient;
	readonly #plan: Plan;
	readonly #store: Store<RunState>;
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor(client: LabClient, plan: Plan, store: Store<RunState>) {
		this.#client = client;
		this.#plan = plan;
		this.#store = store;
	}

	/** Loads the saved layout, if any. */
	async restore(): Promise<void> {
		const { session } = this.#store.get().run;
		const saved = await this.#client.call("sessions.readLayout", { session }).catch(reportRejection);
		const layout = saved?.text == null ? undefined : readLayout(saved.text, this.#plan);
		if (layout !== undefined) this.#store.set(layout);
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
		this.#timer = setTimeout(() => {
			const { run, positions, lanes } = this.#store.get();
			const text = writeLayout({ positions, lanes }, this.#plan);
			this.#client.call("sessions.writeLayout", { session: run.session, text }).catch(reportRejection);
		}, saveDelayMs);
	}
}
