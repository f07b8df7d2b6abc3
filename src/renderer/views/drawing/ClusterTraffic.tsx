/** The recent traffic in a lesson's cluster drawing: icons on the links, and crosses where messages were lost. */
import type { ReactElement } from "react";
import type { Point } from "../../../application/drawing/message-path.ts";
import { lossSpot } from "../../../application/drawing/topology/message-marks.ts";
import type { TopologyLayout } from "../../../application/drawing/topology/topology-layout.ts";
import type { RunController } from "../../features/explore/state/run-controller.ts";
import { isPlaying } from "../../features/explore/state/run-state.ts";
import { useStore } from "../../state/store.ts";
import { prefersReducedMotion } from "../../state/theme.ts";
import { LinkMessages } from "./LinkMessages.tsx";
import { MessageIcon } from "./NodeIcon.tsx";
import type { LinkTraffic } from "./traffic.ts";
import { useTraffic } from "./use-traffic.ts";

/** With more links, message icons would clutter the drawing. */
const animatedLinksMax = 20;

export function ClusterTraffic({
	run,
	layout,
}: {
	readonly run: RunController;
	readonly layout: TopologyLayout;
}): ReactElement {
	const traffic = useTraffic(run);
	const nodes = useStore(run.store, ({ shown }) => shown?.view.nodes);
	const isAnimated = useStore(run.store, isPlaying) && !prefersReducedMotion();
	const edges = layout.edges.length <= animatedLinksMax ? layout.edges : [];
	const onLinks: LinkTraffic[] = [];
	const crosses = new Map<string, Point>();
	for (const entry of edges.length > 0 ? traffic : []) {
		const spot = entry.loss && lossSpot(layout, nodes ?? [], entry.loss);
		if (spot !== undefined) crosses.set(`${spot.x} ${spot.y}`, spot);
		else if (entry.loss?.reason !== "partition") onLinks.push(entry);
	}
	return (
		<>
			{edges.map(({ links: [link = -1] }) => (
				<LinkMessages
					key={link}
					route={layout.routeOf(link)}
					traffic={onLinks.filter((entry) => entry.link === link)}
					isAnimated={isAnimated}
				/>
			))}
			{[...crosses].map(([key, { x, y }]) => (
				<g key={key} transform={`translate(${x} ${y})`}>
					<MessageIcon kind="lost" />
				</g>
			))}
		</>
	);
}
