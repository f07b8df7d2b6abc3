/**
 * The coordinator's knowledge about its cluster. It is in memory: after a crash the coordinator asks the nodes again.
 */

import type { NodeContext } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { CoordinatorConfig } from "./config.ts";
import { DriveInventory, type Member } from "./drive-inventory.ts";
import { copysetPlacement, type Placement, randomPlacement } from "./placement.ts";
import { UnitTracker } from "./unit-tracker.ts";

/** What the coordinator stores on its own drive. */
export type StoredState = { readonly members: readonly Member[]; readonly stripes: number };

/** Maximum number of units on a drive, as a multiple of the mean. */
const roomFactor = 4;

export interface CoordinatorState {
	readonly inventory: DriveInventory;
	readonly tracker: UnitTracker;
	readonly placement: Placement;
	/** Time of the last message of each node, on the coordinator's clock. */
	readonly heardUs: number[];
	/** Number of starts of each node, as last reported. */
	readonly incarnations: number[];
	/** Nodes whose reports must arrive before missing units are counted. */
	readonly awaited: Set<number>;
	/** Units that the next messages of a report should contain, by node and drive. */
	readonly expected: Map<number, Map<number, Set<number>>>;
	readonly memberIndex: ReadonlyMap<string, number>;
}

/** A state in which no unit has a place yet. */
export function createState(
	ctx: NodeContext,
	config: CoordinatorConfig,
	{ members, stripes }: StoredState,
): CoordinatorState {
	const { code, placement, permutations, unitsPerDrive, spread } = config;
	const inventory = new DriveInventory(members, { spread, roomUnits: Math.ceil(unitsPerDrive * roomFactor) });
	return {
		inventory,
		tracker: new UnitTracker(inventory, code, stripes),
		placement:
			placement === "random"
				? randomPlacement(inventory, code.units, ctx.random)
				: copysetPlacement(inventory, code.units, permutations, ctx.random),
		heardUs: members.map(() => ctx.monoUs()),
		incarnations: members.map(() => 1),
		awaited: new Set(),
		expected: new Map(),
		memberIndex: new Map(members.map(({ name }, member) => [name, member])),
	};
}

export function memberAt({ inventory }: CoordinatorState, member: number): Member {
	return required(inventory.members[member], "a member");
}
