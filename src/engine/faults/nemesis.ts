/** Draws all faults of Maelstrom's `--nemesis` for one seed. Partitions run beside kills and pauses. Pure. */
import type { WrittenFault } from "../../shared/search/fault-kinds.ts";
import { searchDefaults } from "../../shared/search/search-spec.ts";
import { drawAlternatingOutages, outageKindsOf, type Period } from "./alternating-outages.ts";
import { drawAlternatingPartitions } from "./alternating-partitions.ts";
import type { FaultSpace, Nemesis } from "./fault-space.ts";

/** A split tests nothing while the nodes are down, so all of them run during half of the longest one. */
function sparedPeriod(splits: readonly WrittenFault[]): Period | null {
	const [longest] = splits.filter(({ kind }) => kind === "partition").sort((a, b) => b.durationUs - a.durationUs);
	if (longest === undefined) return null;
	return { fromUs: longest.atUs, toUs: longest.atUs + 1_000 * Math.ceil(longest.durationUs / 2 / 1_000) };
}

/** Every run has each kind of `space.kinds`. The faults are in the order of time. */
export function drawNemesisFaults(
	space: Omit<FaultSpace, "plan">,
	nemesis: Nemesis,
	seed: number,
): readonly WrittenFault[] {
	if (outageKindsOf(space).length === 0) return drawAlternatingPartitions(space, nemesis, seed);
	const { faultsMax = searchDefaults.faultsMax } = space;
	const splits = space.kinds.includes("partition")
		? drawAlternatingPartitions({ ...space, faultsMax: Math.floor(faultsMax / 2) }, nemesis, seed)
		: [];
	const outages = drawAlternatingOutages(
		{ ...space, faultsMax: faultsMax - splits.length },
		{ ...nemesis, spared: sparedPeriod(splits) },
		seed,
	);
	return [...splits, ...outages].sort((a, b) => a.atUs - b.atUs);
}
