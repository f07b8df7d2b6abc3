/**
 * Draws the faults of Maelstrom's partition nemesis: the network is split and healed in turns. Only the targets are
 * split, so all other nodes reach everybody. Pure.
 *
 * @source Jepsen, nemesis/combined.clj
 */
import { assert } from "../../shared/errors.ts";
import type { WrittenFault } from "../../shared/search/fault-kinds.ts";
import { searchDefaults } from "../../shared/search/search-spec.ts";
import { Choices } from "./choices.ts";
import type { FaultSpace, Nemesis } from "./fault-space.ts";

type Space = Omit<FaultSpace, "plan">;
type Split = readonly Pick<WrittenFault, "kind" | "line">[];

/** A ring takes a command for each cut link, so it is drawn only for small clusters. */
const ringSizes = { min: 4, max: 7 };
/** Requests arrive at random. With this many on average, fewer than one schedule in a million has none. */
export const requestsDuringFaults = 14;
export const attemptsMax = 50;

/** Splits off one node, less than a third, or the largest minority. */
function splitInTwo(nodes: readonly string[], choices: Choices): Split {
	const count = choices.pick([1, Math.floor((nodes.length - 1) / 3), Math.floor(nodes.length / 2)]);
	const minority = choices.shuffle(nodes).slice(0, Math.max(1, count));
	const groups = [true, false].map(
		(isInMinority) => `{${nodes.filter((node) => minority.includes(node) === isInMinority).join(" ")}}`,
	);
	return [{ kind: "partition", line: `partition ${groups.join(" ")}` }];
}

/** Every node reaches a majority, but no two nodes the same one. */
function splitIntoRing(nodes: readonly string[], choices: Choices): Split {
	const ring = choices.shuffle(nodes);
	const reach = Math.ceil(Math.floor(ring.length / 2) / 2);
	return ring.flatMap((a, i) =>
		ring.flatMap(
			(b, j): Split => (j - i > reach && ring.length - (j - i) > reach ? [{ kind: "cut", line: `cut ${a} ${b}` }] : []),
		),
	);
}

/** @param opening a split with which the schedule begins */
function drawSchedule(
	space: Space,
	intervalUs: number,
	choices: Choices,
	opening: readonly WrittenFault[],
): readonly WrittenFault[] {
	const { nodes, fromUs, healUs, faultsMax = searchDefaults.faultsMax } = space;
	const faults = [...opening];
	// The first split is in the first half, so that even a short run has one.
	let atUs =
		fromUs + (opening[0]?.durationUs ?? 0) + choices.wholeMsUs(Math.min(2 * intervalUs, (healUs - fromUs) / 2));
	while (atUs < healUs && faults.length < faultsMax) {
		const canBeRing =
			nodes.length >= ringSizes.min &&
			nodes.length <= ringSizes.max &&
			2 * (faults.length + ringSizes.max) <= faultsMax;
		const split = canBeRing && choices.oneIn(4) ? splitIntoRing(nodes, choices) : splitInTwo(nodes, choices);
		const durationUs = Math.min(choices.wholeMsUs(2 * intervalUs), healUs - atUs);
		faults.push(...split.map((command) => ({ ...command, atUs, durationUs })));
		atUs += durationUs + choices.wholeMsUs(2 * intervalUs);
	}
	return faults;
}

/** A ring does not count, because every node still reaches every other through its neighbours. */
const splitDurationUs = (faults: readonly WrittenFault[]): number =>
	faults.reduce((sum, { kind, durationUs }) => sum + (kind === "partition" ? durationUs : 0), 0);

/**
 * Every schedule splits the nodes into two groups for long enough that clients send requests meanwhile. A seed's
 * schedule is drawn again until it does. If requests are too rare for that, the first split begins with the first
 * request.
 */
export function drawAlternatingPartitions(
	space: Space,
	nemesis: Omit<Nemesis, "bootDelayUs">,
	seed: number,
): readonly WrittenFault[] {
	const { nodes, fromUs, healUs } = space;
	assert(nodes.length > 1, "a partition needs two nodes");
	const { intervalUs, requestGapUs } = nemesis;
	const loadUs = healUs - fromUs;
	const requiredUs = Math.max(Math.min(intervalUs, loadUs / 4), requestsDuringFaults * requestGapUs);
	const choices = new Choices(seed);
	for (let attempt = 0; attempt < attemptsMax; attempt++) {
		const faults = drawSchedule(space, intervalUs, choices, []);
		if (splitDurationUs(faults) >= requiredUs) return faults;
	}
	const durationUs = Math.min(intervalUs, 1_000 * Math.floor(loadUs / 2 / 1_000));
	const opening = splitInTwo(nodes, choices).map((command) => ({ ...command, atUs: fromUs, durationUs }));
	return drawSchedule(space, intervalUs, choices, opening);
}
