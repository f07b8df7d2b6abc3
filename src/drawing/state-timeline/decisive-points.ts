/** Finds the turning points without which a timeline would not explain its failure. Pure. */
import type { Period } from "../../shared/health/health.ts";
import { importances } from "../../shared/narration/turning-point.ts";
import type { StateTimelineData, TimelinePoint } from "./timeline-data.ts";

type Account = Pick<StateTimelineData, "points" | "failedChecks" | "outages" | "bands">;

/** Of a cause with more faults, the latest. */
const causesMax = 8;

/** Of several takeovers, the latest. */
const takeoversMax = 2;

const endUsOf = ({ endUs }: Period): number => endUs ?? Number.POSITIVE_INFINITY;

/** The one in which the first check failed, or else the longest. */
function findMainOutage({ outages, failedChecks: [check] }: Account): Period | undefined {
	const lengthUsOf = (outage: Period): number => endUsOf(outage) - outage.fromUs;
	const ofCheck = outages.find((outage) => check && outage.fromUs <= check.atUs && check.atUs <= endUsOf(outage));
	return ofCheck ?? outages.toSorted((a, b) => lengthUsOf(b) - lengthUsOf(a))[0];
}

/** A fault that was still in force comes before a later one that was over at once, such as the jump of a clock. */
function findLastFault({ points, bands }: Account, byUs: number): TimelinePoint | undefined {
	const faults = points.filter(({ tone, atUs }) => tone === "fault" && atUs <= byUs);
	const isInForce = ({ atUs }: TimelinePoint): boolean =>
		bands.some(({ fromUs, toUs }) => fromUs === atUs && (toUs === null || toUs > byUs));
	return faults.findLast(isInForce) ?? faults.at(-1);
}

function findRepair({ points }: Account, { fromUs, endUs }: Period): TimelinePoint | undefined {
	if (endUs === null) return undefined;
	return points.findLast(({ tone, atUs }) => tone === "repair" && atUs >= fromUs && atUs <= endUs);
}

/** A point can stand for a series of like faults. */
function findFaultsAt({ points }: Account, atUs: number): readonly TimelinePoint[] {
	const faults = points.filter(({ tone }) => tone === "fault");
	const exact = faults.filter((fault) => fault.atUs === atUs);
	return exact.length > 0 ? exact : faults.filter((fault) => fault.atUs < atUs && atUs <= fault.lastUs).slice(-1);
}

/** The faults that a point answers: for "a3 took over from a2", the latest fault of a2. */
export function findAnsweredFaults(
	points: readonly TimelinePoint[],
	{ tone, atUs, nodes }: TimelinePoint,
): readonly TimelinePoint[] {
	if (tone !== "recovery") return [];
	const faults = points.filter((point) => point.tone === "fault" && point.atUs <= atUs);
	const latest = nodes.slice(1).flatMap((node) => faults.findLast((fault) => fault.nodes.includes(node)) ?? []);
	return [...new Set(latest)].slice(-takeoversMax);
}

/** A fault that the system has masked causes no outage, but is still the story of its run. */
function findTakeovers({ points }: Account): readonly TimelinePoint[] {
	return points
		.filter(({ importance }) => importance === importances.major)
		.map((point) => [...findAnsweredFaults(points, point), point])
		.filter((story) => story.length > 1)
		.slice(-takeoversMax)
		.flat();
}

/**
 * The causes and the repair that ended the main outage. Without a failure, the takeovers and their faults.
 * @param causesUs if there are none, the fault that began the outage, or preceded the failed check, stands for them
 */
export function findDecisivePoints(account: Account, causesUs: readonly number[]): readonly TimelinePoint[] {
	const outage = findMainOutage(account);
	const failureUs = outage?.fromUs ?? account.failedChecks[0]?.atUs;
	if (failureUs === undefined && causesUs.length === 0) return [...new Set(findTakeovers(account))];
	const known = causesUs.toSorted((a, b) => a - b).flatMap((atUs) => findFaultsAt(account, atUs));
	const causes = known.length > 0 || failureUs === undefined ? known : [findLastFault(account, failureUs)];
	const points = [...[...new Set(causes)].slice(-causesMax), outage && findRepair(account, outage)];
	return points.filter((point) => point !== undefined);
}
