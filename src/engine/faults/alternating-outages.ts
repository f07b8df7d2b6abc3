/**
 * Draws the faults of the kill and pause nemeses: some nodes stop, and later all run again, in turns. Outages never
 * overlap, because the kernel would refuse to pause a node that is down. Pure.
 *
 * @source Jepsen, nemesis/combined.clj
 */
import type { WrittenFault } from "../../shared/search/fault-kinds.ts";
import { searchDefaults } from "../../shared/search/search-spec.ts";
import { attemptsMax, requestsDuringFaults } from "./alternating-partitions.ts";
import { Choices } from "./choices.ts";
import type { FaultSpace, Nemesis } from "./fault-space.ts";

type Space = Omit<FaultSpace, "plan">;
type OutageKind = "crash" | "pause";

export interface Period {
	readonly fromUs: number;
	readonly toUs: number;
}

interface OutageOptions extends Nemesis {
	/** A period in which all nodes must run. */
	readonly spared: Period | null;
}

interface Outage extends Period {
	readonly kind: OutageKind;
}

export const outageKindsOf = ({ kinds }: Pick<FaultSpace, "kinds">): readonly OutageKind[] =>
	kinds.filter((kind) => kind === "crash" || kind === "pause");

const lengthUs = ({ fromUs, toUs }: Period): number => toUs - fromUs;

/** One node, less than a third, a minority, a majority, all, or any number; never none. */
function drawTargets(nodes: readonly string[], choices: Choices): readonly string[] {
	const majority = Math.floor(nodes.length / 2) + 1;
	const anyCount = 1 + choices.below(nodes.length);
	const count = choices.pick([1, Math.floor((nodes.length - 1) / 3), majority - 1, majority, nodes.length, anyCount]);
	const targets = choices.shuffle(nodes).slice(0, Math.max(1, count));
	return nodes.filter((node) => targets.includes(node));
}

/** The periods in which nodes may be down. The clients' setup and first request find all nodes running. */
function openPeriods({ fromUs, healUs }: Space, { intervalUs, bootDelayUs, spared }: OutageOptions): readonly Period[] {
	const startUs = fromUs + 1_000 * Math.ceil(Math.min(intervalUs, (healUs - fromUs) / 8) / 1_000);
	if (spared === null) return [{ fromUs: startUs, toUs: healUs }];
	const before = { fromUs: startUs, toUs: spared.fromUs - bootDelayUs };
	const after = { fromUs: Math.max(startUs, spared.toUs), toUs: healUs };
	return [before, after].filter((period) => lengthUs(period) > 0);
}

function drawOutages(
	{ fromUs, toUs }: Period,
	kinds: readonly OutageKind[],
	{ intervalUs, bootDelayUs }: Nemesis,
	choices: Choices,
): readonly Outage[] {
	const outages: Outage[] = [];
	let atUs = fromUs + choices.wholeMsUs(Math.min(2 * intervalUs, (toUs - fromUs) / 2));
	while (atUs < toUs) {
		const endUs = Math.min(toUs, atUs + choices.wholeMsUs(2 * intervalUs));
		outages.push({ kind: choices.pick(kinds), fromUs: atUs, toUs: endUs });
		atUs = endUs + bootDelayUs + choices.wholeMsUs(2 * intervalUs);
	}
	return outages;
}

/** One outage of each kind, with as much time between them. The crash is last, so that no boot is in the way. */
function spreadOutages(period: Period, kinds: readonly OutageKind[]): readonly Outage[] {
	const slotUs = Math.floor(lengthUs(period) / (2 * kinds.length));
	const durationUs = slotUs < 1_000 ? slotUs : slotUs - (slotUs % 1_000);
	const ordered = (["pause", "crash"] as const).filter((kind) => kinds.includes(kind));
	return ordered.map((kind, index) => {
		const fromUs = period.fromUs + 2 * index * durationUs;
		return { kind, fromUs, toUs: fromUs + durationUs };
	});
}

/** A schedule is drawn again until each kind lasts long enough that clients send requests meanwhile. */
function drawSchedule(space: Space, options: OutageOptions, choices: Choices): readonly Outage[] {
	const { intervalUs, requestGapUs } = options;
	const kinds = outageKindsOf(space);
	const periods = openPeriods(space, options);
	const shareUs = (space.healUs - space.fromUs) / (4 * kinds.length);
	const requiredUs = Math.max(Math.min(intervalUs, shareUs), requestsDuringFaults * requestGapUs);
	for (let attempt = 0; attempt < attemptsMax; attempt++) {
		const outages = periods
			.flatMap((period) => drawOutages(period, kinds, options, choices))
			.slice(0, space.faultsMax ?? searchDefaults.faultsMax);
		const totalUs = (kind: OutageKind): number =>
			outages.reduce((sum, outage) => sum + (outage.kind === kind ? lengthUs(outage) : 0), 0);
		if (kinds.every((kind) => totalUs(kind) >= requiredUs)) return outages;
	}
	const longest = periods.reduce((a, b) => (lengthUs(b) > lengthUs(a) ? b : a));
	return spreadOutages(longest, kinds);
}

/** Each node gets a fault of its own, so that shrinking can spare it, unless that would be too many faults. */
export function drawAlternatingOutages(space: Space, options: OutageOptions, seed: number): readonly WrittenFault[] {
	const choices = new Choices(seed, "outages");
	const outages = drawSchedule(space, options, choices).map((outage) => ({
		...outage,
		targets: drawTargets(space.nodes, choices),
	}));
	const targetCount = outages.reduce((sum, { targets }) => sum + targets.length, 0);
	const isSeparate = targetCount <= (space.faultsMax ?? searchDefaults.faultsMax);
	return outages.flatMap(({ kind, fromUs, toUs, targets }) =>
		(isSeparate ? targets : [targets.join(" ")]).map((target) => ({
			kind,
			line: `${kind} ${target}`,
			atUs: fromUs,
			durationUs: toUs - fromUs,
		})),
	);
}
