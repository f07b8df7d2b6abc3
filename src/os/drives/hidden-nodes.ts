/**
 * The losses that may not be real. The coordinator considers a silent node dead, although a paused one or one behind a
 * partition still has its units. Pure.
 */
import type { ClusterView, FaultState } from "../../core/node-api.ts";
import { readCoordinatorConfig } from "./config.ts";
import { coordinatorService, nodeService } from "./protocol.ts";

export class HiddenNodes {
	readonly #cluster: ClusterView;
	/** The latest node that was hidden, and the time by which the coordinator hears from it again. */
	#hidden: { readonly node: string; readonly untilUs: number } | null = null;
	#lostCount = 0;
	/** The stripes that were reported lost while no node was hidden. */
	#certainCount = 0;

	constructor(cluster: ClusterView) {
		this.#cluster = cluster;
	}

	/** A node that may still have every stripe that counts as lost at this time. */
	findAt(atUs: number): string | undefined {
		return this.#lostCount > 0 && this.#certainCount === 0 ? this.#hiddenAt(atUs) : undefined;
	}

	#hiddenAt(atUs: number): string | undefined {
		return this.#hidden !== null && this.#hidden.untilUs > atUs ? this.#hidden.node : undefined;
	}

	onLostCount(count: number, atUs: number): void {
		this.#lostCount = count;
		this.#certainCount = this.#hiddenAt(atUs) === undefined ? count : Math.min(count, this.#certainCount);
	}

	onFaults({ stopped, separates }: FaultState, atUs: number): void {
		const [coordinator] = this.#cluster.nodesWith(coordinatorService);
		if (coordinator === undefined) return;
		const isHidden = (node: string): boolean =>
			stopped.has(node) ? stopped.get(node) === "paused" : separates(node, coordinator.name);
		const node = this.#cluster.nodesWith(nodeService).find(({ name }) => isHidden(name))?.name;
		if (node !== undefined) this.#hidden = { node, untilUs: Number.POSITIVE_INFINITY };
		else if (this.#hidden?.untilUs === Number.POSITIVE_INFINITY)
			this.#hidden = { ...this.#hidden, untilUs: atUs + readCoordinatorConfig(coordinator.config).patienceUs };
	}
}
