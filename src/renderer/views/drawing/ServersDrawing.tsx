/** Lesson drawing of many web servers: each is filled according to its load, and has its queue above it. */
import { type ReactElement, useRef } from "react";
import { createPortal } from "react-dom";
import type { Size } from "../../../drawing/geometry/boxes.ts";
import { pagePalette as palette } from "../../../drawing/palette.ts";
import type { Surface } from "../../../drawing/surface.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { Painted } from "../../drawing/Painted.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { captionFeedOf } from "../caption-feed.ts";
import type { DrawingProps } from "../service-view.ts";
import { buttonProps, rectProps } from "./ClusterTargets.tsx";
import { useInvitedTargets } from "./invited-targets.ts";
import { LegendItems } from "./LegendItems.tsx";
import { computeServerLoads } from "./server-loads.ts";
import { paintServer, paintServerName, placeServers, type ServerLook, serverLegend } from "./server-painter.ts";
import { serverStrings as labels } from "./server-strings.ts";
import { useDrawingSize } from "./use-drawing-size.ts";

/** More names would cover each other. */
const namedServersMax = 2;
/** The front of a queue selects its server too. */
const queueTargetPx = 12;

export function ServersDrawing({ isAtLimit, ...props }: DrawingProps & Pick<ServerLook, "isAtLimit">): ReactElement {
	const { run, highlight, legendList } = props;
	const containerRef = useRef<HTMLDivElement>(null);
	const size = useDrawingSize(containerRef);
	const view = useStore(run.store, ({ shown }) => shown?.view);
	const selection = useStore(run.store, (state) => state.selection);
	const backlogs = useStore(captionFeedOf(run), (captions) => captions.backlogs);
	// Every node is still booting at time 0, which is not a fault.
	const nodes = (view?.nodes ?? []).map((node) =>
		view?.virtualUs === 0 && node.status !== "off" ? { ...node, status: "up" as const } : node,
	);
	const { servers, upCount, loadPercent, waitingCount } = computeServerLoads(run.plan, nodes, backlogs);
	const selected = selection?.kind === "node" ? selection.node : undefined;
	const marked = new Set([selected, ...highlight.flatMap((pattern) => planIndexOf(run.plan).nodesMatching(pattern))]);
	const looks = servers.map((server) => ({ ...server, isAtLimit, isMarked: marked.has(server.node) }));
	return (
		<section className="many-servers" aria-label={labels.title}>
			<p className="many-servers-totals number" role="status">
				<span>
					<strong>{labels.runningCount(upCount, servers.length)}</strong>
					{loadPercent !== null && `, ${labels.meanLoad(loadPercent)}`}
				</span>
				{backlogs !== undefined && <strong>{labels.waitingTotal(waitingCount)}</strong>}
			</p>
			<div className="many-servers-figure">
				<div ref={containerRef} className="lesson-figure">
					{size !== null && <Servers {...props} looks={looks} size={size} selected={selected} />}
				</div>
			</div>
			{legendList && createPortal(<LegendItems entries={serverLegend(looks)} />, legendList)}
		</section>
	);
}

function describeServer({ name, status, loadRatio, waitingCount }: ServerLook): string {
	const load = loadRatio === null ? [] : [labels.serverLoad(Math.round(loadRatio * 100)), labels.waiting(waitingCount)];
	return [name, strings.nodeStates[status], ...load].join(", ");
}

interface ServersProps extends DrawingProps {
	readonly looks: readonly ServerLook[];
	readonly size: Size;
	readonly selected: number | undefined;
}

function Servers({ run, isInteractive, looks, size, selected }: ServersProps): ReactElement {
	const placed = placeServers(looks.length, size).map((place, index) => ({ place, look: looks[index] as ServerLook }));
	const invited = useInvitedTargets(run);
	const named = placed.filter(({ look }) => look.isMarked);
	const paint = (surface: Surface): void => {
		for (const { place, look } of placed) paintServer({ surface, palette }, place, look);
		if (named.length > namedServersMax) return;
		for (const { place, look } of named) paintServerName({ surface, palette }, place, look.name, size);
	};
	const targetProps = (look: ServerLook): object =>
		isInteractive
			? {
					className: invited?.nodes.includes(look.node) ? "spot-hit is-invited" : "spot-hit",
					"aria-pressed": look.node === selected,
					...buttonProps(describeServer(look), () => void run.selection.select({ kind: "node", node: look.node })),
				}
			: { fill: "none", role: "img", "aria-label": describeServer(look) };
	return (
		// biome-ignore lint/a11y/useSemanticElements: SVG has no semantic group element
		<svg viewBox={`0 0 ${size.width} ${size.height}`} className="lesson-drawing" role="group" aria-label={labels.title}>
			<Painted paint={paint} />
			{placed.map(({ place: { body, queue }, look }) => (
				<rect
					key={look.node}
					data-nodes={look.node}
					{...rectProps({ ...body, top: Math.max(queue.top, body.top - queueTargetPx) })}
					{...targetProps(look)}
				/>
			))}
		</svg>
	);
}
