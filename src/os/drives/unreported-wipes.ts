/**
 * The wipes that the coordinator cannot know of yet. A node reads its drives only when it starts and before each complete
 * report, and no fact tells which units they held. Pure.
 */
import type { ClusterView, FaultState, NodeEvent } from "../../core/node-api.ts";
import { readCoordinatorConfig, readDriveNodeConfig } from "./config.ts";
import { coordinatorService, nodeService } from "./protocol.ts";

/** The coordinator looks for silent nodes four times per `patience`. */
const patiencesUntilDead = 1.25;

export class UnreportedWipes {
	/** All nodes were wiped at one instant, so no repair can have saved the data. */
	isEverythingWiped = false;
	readonly #cluster: ClusterView;
	/** By node: its latest wipe, and the time by which the coordinator knows of it. */
	readonly #wipes = new Map<string, { readonly atUs: number; dueUs: number }>();
	#faults: FaultState | null = null;

	constructor(cluster: ClusterView) {
		this.#cluster = cluster;
	}

	/** A node whose wipe may still be unknown at this time. */
	findAt(atUs: number): string | undefined {
		return [...this.#wipes].find(([, { dueUs }]) => dueUs > atUs)?.[0];
	}

	onFaults(faults: FaultState): void {
		this.#faults = faults;
	}

	onNodeEvent({ node, kind, atUs }: NodeEvent): void {
		if (kind !== "wiped" && kind !== "crashed" && kind !== "booted") return;
		if (kind !== "wiped" && (this.#wipes.get(node)?.dueUs ?? 0) <= atUs) return;
		const members = this.#cluster.nodesWith(nodeService);
		const member = members.find(({ name }) => name === node);
		const [coordinator] = this.#cluster.nodesWith(coordinatorService);
		if (member === undefined || coordinator === undefined) return;
		const wipe = (kind === "wiped" ? undefined : this.#wipes.get(node)) ?? { atUs, dueUs: atUs };
		this.#wipes.set(node, wipe);
		if (this.#cluster.bootOf(node) === null)
			wipe.dueUs = atUs + patiencesUntilDead * readCoordinatorConfig(coordinator.config).patienceUs;
		else if (kind === "booted" && !this.#faults?.separates(node, coordinator.name)) wipe.dueUs = atUs;
		else wipe.dueUs = atUs + readDriveNodeConfig(member.config).reportUs;
		this.isEverythingWiped ||= members.every(({ name }) => this.#wipes.get(name)?.atUs === atUs);
	}
}
