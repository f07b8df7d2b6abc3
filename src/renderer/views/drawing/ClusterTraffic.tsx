/** The recent traffic in a lesson's cluster drawing: icons on the links, and crosses where messages were lost. */
import type { ReactElement } from "react";
import type { MessageForm } from "../../../application/drawing/flights.ts";
import type { Point } from "../../../application/drawing/message-path.ts";
import { lossSpot } from "../../../application/drawing/topology/message-marks.ts";
import type { TopologyLayout } from "../../../application/drawing/topology/topology-layout.ts";
import type { RunController } from "../../features/explore/state/run-controller.ts";
import { isPlaying } from "../../features/explore/state/run-state.ts";
import { useStore } from "../../state/store.ts";
import { prefersReducedMotion } from "../../state/theme.ts";
import { LinkMessages } from "./LinkMessages.tsx";
import { MessageIcon, messageForms } from "./NodeIcon.tsx";
import type { LinkTraffic } from "./traffic.ts";
import { useTraffic } from "./use-traffic.ts";

/** With more links, message icons would clutter the drawing. */
const animatedLinksMax = 20;

export interface PlacedTraffic {
	readonly onLinks: readonly LinkTraffic[];
	/** Losses at a node or a partition's boundary, keyed by position. */
	readonly crosses: ReadonlyMap<string, Point>;
	/** The symbols in use, for the legend. */
	readonly forms: readonly MessageForm[];
}

/** The traffic that the layout has a place for. */
export function usePlacedTraffic(run: RunController, layout: TopologyLayout | null): PlacedTraffic {
	const traffic = useTraffic(run);
	const nodes = useStore(run.store, ({ shown }) => shown?.view.nodes);
	const onLinks: LinkTraffic[] = [];
	const crosses = new Map<string, Point>();
	if (layout === null || layout.edges.length > animatedLinksMax) return { onLinks, crosses, forms: [] };
	const drawnLinks = new Set(layout.edges.map(({ links }) => links[0]));
	for (const entry of drawnLinks.size > 0 ? traffic : []) {
		const spot = entry.loss && lossSpot(layout, nodes ?? [], entry.loss);
		if (spot !== undefined) crosses.set(`${spot.x} ${spot.y}`, spot);
		else if (entry.loss?.reason !== "partition" && drawnLinks.has(entry.link)) onLinks.push(entry);
	}
	const forms = onLinks.map(({ kind }) => messageForms[kind]);
	return { onLinks, crosses, forms: crosses.size > 0 ? [...forms, "lost"] : forms };
}

interface ClusterTrafficProps {
	readonly run: RunController;
	readonly layout: TopologyLayout;
	readonly traffic: PlacedTraffic;
}

export function ClusterTraffic({ run, layout, traffic: { onLinks, crosses } }: ClusterTrafficProps): ReactElement {
	const isAnimated = useStore(run.store, isPlaying) && !prefersReducedMotion();
	return (
		<>
			{[...Map.groupBy(onLinks, ({ link }) => link)].map(([link, entries]) => (
				<LinkMessages key={link} route={layout.routeOf(link)} traffic={entries} isAnimated={isAnimated} />
			))}
			{[...crosses].map(([key, { x, y }]) => (
				<g key={key} transform={`translate(${x} ${y})`}>
					<MessageIcon kind="lost" />
				</g>
			))}
		</>
	);
}
