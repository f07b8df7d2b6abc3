/**
 * Draws the faults of Maelstrom's partition nemesis: the network is split and healed in turns. Only the targets are
 * split, so all other nodes reach everybody. Pure.
 *
 * @source Jepsen, nemesis/combined.clj
 */
import type { Fault } from "../../shared/search/fault-kinds.ts";
import { searchDefaults } from "../../shared/search/search-spec.ts";
import { Choices } from "./choices.ts";
import type { FaultSpace } from "./fault-space.ts";

type Split = readonly Pick<Fault, "kind" | "line">[];

/** A ring takes a command for each cut link, so it is drawn only for small clusters. */
const ringSizes = { min: 4, max: 7 };

function shuffle(nodes: readonly string[], choices: Choices): readonly string[] {
	const remaining = [...nodes];
	return nodes.flatMap(() => remaining.splice(choices.below(remaining.length), 1));
}

function splitOff(nodes: readonly string[], count: number, choices: Choices): Split {
	const minority = shuffle(nodes, choices).slice(0, Math.max(1, count));
	const groups = [true, false].map(
		(isInMinority) => `{${nodes.filter((node) => minority.includes(node) === isInMinority).join(" ")}}`,
	);
	return [{ kind: "partition", line: `partition ${groups.join(" ")}` }];
}

/** Every node reaches a majority, but no two nodes the same one. */
function splitIntoRing(nodes: readonly string[], choices: Choices): Split {
	const ring = shuffle(nodes, choices);
	const reach = Math.ceil(Math.floor(ring.length / 2) / 2);
	return ring.flatMap((a, i) =>
		ring.flatMap(
			(b, j): Split => (j - i > reach && ring.length - (j - i) > reach ? [{ kind: "cut", line: `cut ${a} ${b}` }] : []),
		),
	);
}

/** @param intervalUs the mean time between a split and its healing, and between that and the next split */
export function drawAlternatingPartitions(
	space: Omit<FaultSpace, "plan">,
	{ seed, intervalUs }: { readonly seed: number; readonly intervalUs: number },
): readonly Fault[] {
	const { nodes, fromUs, healUs, faultsMax = searchDefaults.faultsMax } = space;
	const choices = new Choices(seed);
	const drawUs = (belowUs: number): number => 1_000 * (1 + choices.below(Math.max(1, Math.floor(belowUs / 1_000))));
	const sizes = [1, Math.floor((nodes.length - 1) / 3), Math.floor(nodes.length / 2)];
	const faults: Fault[] = [];
	// The first split is in the first half, so that even a short run has one.
	let atUs = fromUs + drawUs(Math.min(2 * intervalUs, (healUs - fromUs) / 2));
	while (nodes.length > 1 && atUs < healUs && faults.length < faultsMax) {
		const canBeRing =
			nodes.length >= ringSizes.min &&
			nodes.length <= ringSizes.max &&
			2 * (faults.length + ringSizes.max) <= faultsMax;
		const split =
			canBeRing && choices.oneIn(4) ? splitIntoRing(nodes, choices) : splitOff(nodes, choices.pick(sizes), choices);
		const durationUs = Math.min(drawUs(2 * intervalUs), healUs - atUs);
		faults.push(...split.map((command) => ({ ...command, atUs, durationUs })));
		atUs += durationUs + drawUs(2 * intervalUs);
	}
	return faults;
}
