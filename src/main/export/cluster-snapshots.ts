/**
 * Computes cluster snapshots at several times in one pass over the log: node states, in-flight messages with their
 * outcomes, node roles, captions and clock skew. Memory is bounded by the messages in flight.
 */

import { outlineLab } from "../../drawing/lab-outline.ts";
import { captionScene, type RunCaptions, readCaptions } from "../../drawing/run-captions.ts";
import { describeScene, type TopologyScene } from "../../drawing/topology/topology-scene.ts";
import type { PictureSentence, TopologyMessage } from "../../drawing/topology/topology-svg.ts";
import { captionsByName } from "../../os/profiles.ts";
import { roleResolver, serviceTables } from "../../os/registry.ts";
import { TurningPointFold } from "../../shared/account/turning-point-fold.ts";
import type { ProjectionSnapshot } from "../../shared/events/snapshot.ts";
import { isActiveAt } from "../../shared/health/health.ts";
import { outagePeriodText } from "../../shared/health/outage-list.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { type FlightList, FlightTracker } from "../../shared/projection/flight-tracker.ts";
import type { NodeRoles } from "../../shared/projection/node-roles.ts";
import type { LabOutline } from "../../shared/view/outline.ts";
import { atUsOf } from "../session-store/log-location.ts";
import { createTrafficFold } from "../simulation/traffic-folds.ts";
import { type ClusterSample, ClusterSampler } from "../timeline/cluster-sampler.ts";
import type { ExportSource } from "./source.ts";

const messagesInFlightMax = 400;

export interface ClusterSnapshot {
	readonly view: ProjectionSnapshot;
	readonly flights: readonly TopologyMessage[];
	readonly nodeRoles: NodeRoles;
	readonly skewsUs: readonly number[];
	readonly isLoadKnown: boolean;
	readonly scene: TopologyScene;
	/** The outage at that time, if there is one. */
	readonly sentence: PictureSentence | undefined;
}

/** A snapshot whose messages are still being followed to the ends of their links. */
interface PendingSnapshot extends Omit<ClusterSnapshot, "flights" | "scene"> {
	readonly list: FlightList;
	readonly captions: RunCaptions | undefined;
}

/** The places that the snapshots' gauges fill. */
export const outlineOf = (plan: Plan): LabOutline => outlineLab(plan, captionsByName);

function describeOutage({ health }: TurningPointFold, atUs: number): PictureSentence | undefined {
	const outage = health.at({ atUs, reachedUs: atUs }).outages.find((candidate) => isActiveAt(candidate, atUs));
	return outage && { tone: "bad", text: `Outage ${outagePeriodText(outage)}: ${outage.text}.` };
}

/**
 * Yields periodically to allow cancellation.
 * @param timesUs ascending
 */
export function* snapshotsAt(
	source: ExportSource,
	{ branch = 0, timesUs }: { readonly branch?: number; readonly timesUs: readonly number[] },
): Generator<"", readonly ClusterSnapshot[]> {
	const { plan, header } = source;
	const tracker = new FlightTracker(plan);
	const traffic = createTrafficFold(plan, header.detail);
	const account = new TurningPointFold(plan, serviceTables);
	const hasFacts = header.detail !== "summary";
	const pending: PendingSnapshot[] = [];
	const nextUs = (): number => timesUs[pending.length] ?? Number.POSITIVE_INFINITY;
	const onSample = (sample: ClusterSample): void => {
		const { cluster, roleFacts, skewsUs, isLoadKnown } = sample;
		const atUs = cluster.virtualUs;
		pending.push({
			view: cluster,
			skewsUs,
			isLoadKnown,
			nodeRoles: roleResolver.resolve(plan, roleFacts, cluster.nodes),
			sentence: hasFacts ? describeOutage(account, atUs) : undefined,
			captions: hasFacts ? readCaptions({ ...sample, traffic: traffic?.at(atUs) }, captionsByName) : undefined,
			list: tracker.list(cluster, messagesInFlightMax),
		});
	};
	const sampler = new ClusterSampler({ source, branch }, { nextUs, onSample });
	let eventCount = 0;
	for (const stored of source.events({ branch })) {
		const { words, start, index } = stored;
		if (++eventCount % 1_024 === 0) yield "";
		sampler.sampleBefore(atUsOf(stored));
		const hasAllSnapshots = pending.length === timesUs.length;
		if (hasAllSnapshots && pending.every(({ list }) => list.isComplete)) break;
		for (const { list } of pending) list.lookAhead(stored);
		if (hasAllSnapshots) continue;
		sampler.apply(stored);
		account.onEvent(words, start, index);
		traffic?.onEvent(words, start);
		tracker.apply(stored, sampler.projection.network);
	}
	sampler.sampleBefore(Number.POSITIVE_INFINITY);
	return pending.map(({ list, captions, ...snapshot }) => {
		const cluster = { ...snapshot, flights: list.flights };
		const scene = describeScene({ ...cluster, plan });
		return { ...cluster, scene: captions === undefined ? scene : captionScene(scene, captions) };
	});
}

export function* snapshotAt(
	source: ExportSource,
	{ branch = 0, atUs }: { readonly branch?: number; readonly atUs: number },
): Generator<"", ClusterSnapshot> {
	const [snapshot] = yield* snapshotsAt(source, { branch, timesUs: [atUs] });
	return snapshot as ClusterSnapshot;
}
