/**
 * Computes cluster snapshots at several times in one pass over the log: node states, in-flight messages with their
 * outcomes, node roles, captions and clock skew. Memory is bounded by the messages in flight.
 */

import { outlineLab } from "../../application/drawing/lab-outline.ts";
import {
	captionFactNames,
	captionScene,
	type RunCaptions,
	readCaptions,
} from "../../application/drawing/run-captions.ts";
import { describeScene, type TopologyScene } from "../../application/drawing/topology/topology-scene.ts";
import type { PictureSentence, TopologyMessage } from "../../application/drawing/topology/topology-svg.ts";
import { ClockHistory } from "../../core/clock-history.ts";
import { captionsByName } from "../../os/profiles.ts";
import { roleResolver, serviceProfiles, serviceTables } from "../../os/registry.ts";
import { readUs, recordAtWord, recordKindWord } from "../../shared/events/event-record.ts";
import type { ProjectionSnapshot } from "../../shared/events/snapshot.ts";
import { isActiveAt } from "../../shared/overview/health.ts";
import { outagePeriodText } from "../../shared/overview/outage-list.ts";
import { TurningPointFold } from "../../shared/overview/turning-point-fold.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { type FlightList, FlightTracker } from "../../shared/projection/flight-tracker.ts";
import { LatestFacts, queryEntriesMax } from "../../shared/projection/latest-facts.ts";
import type { NodeRoles } from "../../shared/projection/node-roles.ts";
import { Projection } from "../../shared/projection/projection.ts";
import type { LabOutline } from "../../shared/view/outline.ts";
import { createTrafficFold } from "../simulation/traffic-folds.ts";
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
interface PendingSnapshot extends Pick<ClusterSnapshot, "view" | "nodeRoles" | "sentence"> {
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
	const projection = new Projection(plan, serviceProfiles);
	const tracker = new FlightTracker(plan);
	const facts = new LatestFacts();
	const traffic = createTrafficFold(plan, header.detail);
	const account = new TurningPointFold(plan, serviceTables);
	const roleFactNames = new Set(roleResolver.factNameIndexes(plan));
	const captionNames = new Set(captionFactNames(plan, captionsByName));
	const hasFacts = header.detail !== "summary";
	const pending: PendingSnapshot[] = [];
	const isLoadKnown = header.detail === "full";
	const skewsByTime = timesUs.map((atUs) =>
		new ClockHistory(plan, header.seed, source.commands(branch)).at(atUs).map(({ skewUs }) => skewUs),
	);
	const captionsOf = (cluster: ProjectionSnapshot): RunCaptions =>
		readCaptions(
			{
				plan,
				facts: facts.entries(captionNames, queryEntriesMax),
				cluster,
				traffic: traffic?.at(cluster.virtualUs),
				skewsUs: skewsByTime[pending.length],
				isLoadKnown,
			},
			captionsByName,
		);
	const takeSnapshot = (): void => {
		const atUs = timesUs[pending.length] as number;
		projection.advanceTo(atUs);
		const snapshot = projection.snapshot();
		pending.push({
			view: snapshot,
			nodeRoles: roleResolver.resolve(plan, facts.entries(roleFactNames, queryEntriesMax), snapshot.nodes),
			sentence: hasFacts ? describeOutage(account, atUs) : undefined,
			captions: hasFacts ? captionsOf(snapshot) : undefined,
			list: tracker.list(snapshot, messagesInFlightMax),
		});
	};
	let eventCount = 0;
	for (const stored of source.events({ branch })) {
		const { words, start, index } = stored;
		if (++eventCount % 1_024 === 0) yield "";
		const atUs = readUs(words, start + recordAtWord);
		while (pending.length < timesUs.length && atUs > (timesUs[pending.length] as number)) takeSnapshot();
		const hasAllSnapshots = pending.length === timesUs.length;
		if (hasAllSnapshots && pending.every(({ list }) => list.isComplete)) break;
		for (const { list } of pending) list.lookAhead(stored);
		if (hasAllSnapshots) continue;
		projection.apply(words, start, index);
		account.onEvent(words, start, index);
		traffic?.onEvent(words, start);
		tracker.apply(stored, projection.network);
		if (facts.kindIds.has(words[start + recordKindWord] as number)) facts.onEvent(words, start, index);
	}
	while (pending.length < timesUs.length) takeSnapshot();
	return pending.map(({ list, captions, ...snapshot }, i) => {
		const skewsUs = skewsByTime[i] as readonly number[];
		const cluster = { ...snapshot, flights: list.flights, skewsUs, isLoadKnown };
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
