/**
 * The default lesson drawing: a few large nodes with their state and load, and the traffic on their links. Falls back to a grid for
 * many web servers.
 */
import { type KeyboardEvent, type ReactElement, useMemo, useRef } from "react";
import type { Box } from "../../../shared/drawing/boxes.ts";
import { type Point, pointAlong } from "../../../shared/drawing/message-path.ts";
import { type LinkState, linkStateOf, loadLimitRatio, loadTone, type NodeState, nodeStateOf } from "../../../shared/drawing/node-state.ts";
import { polylinePath } from "../../../shared/drawing/svg.ts";
import { groupDashes, groupLetter, groupOutlines } from "../../../shared/drawing/topology/partition-shapes.ts";
import { planIndexOf } from "../../../shared/plan-index.ts";
import { formatThousands } from "../../../shared/units.ts";
import { measureTextWidth, sansFont } from "../../drawing/canvas.ts";
import type { RunController } from "../../state/run-controller.ts";
import { isPlaying, type Selection } from "../../state/run-state.ts";
import { useStore } from "../../state/store.ts";
import { prefersReducedMotion } from "../../state/theme.ts";
import { strings } from "../../strings.ts";
import type { Caption, Captions, DrawingProps } from "../view.ts";
import { labelBox, layoutCluster, type PlacedLink, type PlacedNode, smallRadius } from "./cluster-layout.ts";
import { NodeIcon } from "./NodeIcon.tsx";
import { ServersDrawing } from "./ServersDrawing.tsx";
import { hasManyServers } from "./server-loads.ts";
import type { LinkTraffic } from "./traffic.ts";
import { useDrawingSize } from "./use-drawing-size.ts";
import { useTraffic } from "./use-traffic.ts";

const labels = strings.lesson.drawing;
const nameFont = `700 20px ${sansFont}`;
const captionFont = `700 17px ${sansFont}`;
const labelWidths = { state: 66, bar: 160, rate: 130 };
/** Load bars appear once any node reaches this utilisation. */
const busyRatio = 0.1;
const noCaptions: Captions = { byNode: new Map() };

interface ClusterDrawingProps extends DrawingProps {
	/** Text to show under the node names. */
	readonly captions?: Captions;
}

export function ClusterDrawing(props: ClusterDrawingProps): ReactElement {
	return hasManyServers(props.run.plan) ? <ServersDrawing run={props.run} /> : <NodesAndLinks {...props} />;
}

function NodesAndLinks({ run, highlight, hide, isInteractive, captions = noCaptions }: ClusterDrawingProps): ReactElement {
	const containerRef = useRef<HTMLDivElement>(null);
	const size = useDrawingSize(containerRef);
	const { plan } = run;
	const displayed = useStore(run.store, (state) => state.shown);
	const nodeRoles = useStore(run.store, (state) => state.nodeRoles);
	const selection = useStore(run.store, (state) => state.selection);
	const isAnimated = useStore(run.store, isPlaying) && !prefersReducedMotion();
	const traffic = useTraffic(run);
	const hasBeenBusy = useRef(false);
	hasBeenBusy.current ||= displayed?.view.nodes.some(({ utilisationRatio }) => utilisationRatio >= busyRatio) ?? false;
	const hasLoadBars = hasBeenBusy.current;
	const hasCaptions = captions !== noCaptions;
	const layout = useMemo(() => {
		const hidden = new Set(hide.flatMap((pattern) => planIndexOf(plan).nodesMatching(pattern)).map((node) => plan.nodes[node]?.name));
		return size === null ? null : layoutCluster(plan, size, (name) => hidden.has(name), hasLoadBars, hasCaptions);
	}, [plan, size, hide, hasLoadBars, hasCaptions]);
	const highlighted = useMemo(() => new Set(highlight.flatMap((pattern) => planIndexOf(plan).nodesMatching(pattern))), [plan, highlight]);
	const names = planIndexOf(plan).vertexNames;
	/** Label width, including the state, load bar, caption or rate. */
	const labelWidth = ({ vertex, labelSide }: PlacedNode): number => {
		const nameWidth = measureTextWidth(names[vertex] ?? "", nameFont);
		const captionWidth = measureTextWidth(captions.byNode.get(vertex)?.text ?? "", captionFont);
		return labelSide === "right" || labelSide === "left"
			? Math.max(nameWidth + labelWidths.state, captionWidth, hasLoadBars ? labelWidths.bar : 0)
			: Math.max(nameWidth, captionWidth, labelWidths.rate);
	};
	const isLinkHighlighted = (a: number, b: number): boolean =>
		highlight.some((text) => text === `${names[a]} ${names[b]}` || text === `${names[b]} ${names[a]}`);
	const partition = displayed?.view.partition ?? null;
	const faultyLinks = (layout?.links ?? []).flatMap((placement) => {
		const linkView = displayed?.view.links[placement.link];
		const stateText = linkView === undefined ? undefined : linkStateLabels[linkStateOf(linkView)];
		return stateText === undefined ? [] : [{ placement, stateText }];
	});
	const isAtStart = displayed === null || displayed.view.virtualUs === 0;
	const getNodeState = (node: number): NodeState => {
		const nodeView = displayed?.view.nodes[node];
		if (nodeView === undefined || isAtStart) return "up";
		return nodeStateOf(nodeView, { isLeader: (captions.leaders ?? nodeRoles.leaders).has(node), isSuspected: nodeRoles.suspicionCounts.has(node) });
	};
	return (
		<div ref={containerRef} className="lesson-figure">
			{size !== null && layout !== null && (
				// biome-ignore lint/a11y/useSemanticElements: SVG has no semantic group element
				<svg viewBox={`0 0 ${size.width} ${size.height}`} className="lesson-drawing" role="group" aria-label={labels.label}>
					{partition !== null && <Partition groups={partition} nodes={layout.nodes} labelWidth={labelWidth} />}
					{layout.links.map((placement) => {
						const { a, b } = plan.links[placement.link] as (typeof plan.links)[number];
						return (
							<LinkLine
								key={placement.link}
								placement={placement}
								endNames={[names[a] ?? "", names[b] ?? ""]}
								run={run}
								isHighlighted={isLinkHighlighted(a, b)}
								isSelected={selection?.kind === "link" && selection.link === placement.link}
								isInteractive={isInteractive}
							/>
						);
					})}
					{faultyLinks.length <= labelledLinksMax &&
						faultyLinks.map(({ placement, stateText }) => <LinkLabel key={placement.link} placement={placement} stateText={stateText} />)}
					{(layout.links.length <= animatedLinksMax ? layout.links : []).map((placement) => (
						<LinkMessages key={placement.link} placement={placement} nodes={layout.nodes} plan={run.plan} traffic={traffic} isAnimated={isAnimated} />
					))}
					{layout.nodes.map((placement) => (
						<ClusterNode
							key={placement.vertex}
							placement={placement}
							run={run}
							state={getNodeState(placement.vertex)}
							hasLoadBar={hasLoadBars && !isAtStart}
							isHighlighted={highlighted.has(placement.vertex)}
							isSelected={selection?.kind === "node" && selection.node === placement.vertex}
							isInteractive={isInteractive}
							caption={captions.byNode.get(placement.vertex)}
							isDimmed={captions.dimmed?.has(placement.vertex) ?? false}
						/>
					))}
				</svg>
			)}
		</div>
	);
}

interface PartitionProps {
	readonly groups: readonly (readonly number[])[];
	readonly nodes: readonly PlacedNode[];
	labelWidth(placement: PlacedNode): number;
}

/** An outline and a letter for each group of a partition. */
function Partition({ groups, nodes, labelWidth }: PartitionProps): ReactElement {
	const [byVertex, labelBoxes]: [PlacedNode[], { readonly box: Box }[]] = [[], []];
	for (const placement of nodes) {
		byVertex[placement.vertex] = placement;
		labelBoxes[placement.vertex] = { box: labelBox(placement, labelWidth(placement)) };
	}
	return (
		<>
			{groupOutlines(groups, byVertex, labelBoxes).map(({ groupIndex, corners, letterPosition }) => (
				<g key={`${groupIndex} ${letterPosition.x} ${letterPosition.y}`} className="part">
					<path className="part-boundary" d={polylinePath(corners, true)} strokeDasharray={groupDashes(groupIndex).join(" ")} />
					<circle cx={letterPosition.x} cy={letterPosition.y} r={14} />
					<text x={letterPosition.x} y={letterPosition.y + 6} textAnchor="middle">
						{groupLetter(groupIndex)}
					</text>
				</g>
			))}
		</>
	);
}

/** Props that make an SVG element select `selection` on click, Enter or Space. */
function selectableProps(run: RunController, selection: Selection, isSelected: boolean, ariaLabel: string): object {
	const select = (): void => void run.select(selection);
	return {
		role: "button",
		tabIndex: 0,
		"aria-pressed": isSelected,
		"aria-label": ariaLabel,
		onClick: select,
		onKeyDown: (event: KeyboardEvent) => {
			if (event.key !== "Enter" && event.key !== " ") return;
			event.preventDefault();
			select();
		},
	};
}

interface LinkLineProps {
	readonly placement: PlacedLink;
	readonly endNames: readonly [string, string];
	readonly run: RunController;
	readonly isHighlighted: boolean;
	readonly isSelected: boolean;
	readonly isInteractive: boolean;
}

const linkStateLabels: { readonly [state in LinkState]?: string } = { cut: labels.cut, clogged: labels.held, oneWay: labels.oneWay };
/** With more faulty links the labels would overlap, so only the crosses are drawn. */
const labelledLinksMax = 3;

function LinkLine({ placement: { link, from, to }, endNames, run, isHighlighted, isSelected, isInteractive }: LinkLineProps): ReactElement {
	const state = useStore(run.store, ({ shown }) => {
		const linkView = shown?.view.links[link];
		return linkView === undefined ? "up" : linkStateOf(linkView);
	});
	const linePath = `M${from.x} ${from.y}L${to.x} ${to.y}`;
	const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
	const ariaLabel = labels.link(...endNames, strings.linkStates[state]);
	return (
		<g className="spot" {...(isInteractive ? {} : { role: "img", "aria-label": ariaLabel })}>
			{isHighlighted && <path className="link-halo" d={linePath} />}
			<path className={`link is-${state}`} d={linePath} />
			{isSelected && <path className="link-chosen" d={linePath} />}
			{linkStateLabels[state] !== undefined && <path className="link-cross" d={`M${middle.x - 11} ${middle.y - 11}l22 22m0 -22l-22 22`} />}
			{isInteractive && <path className="link-hit" d={linePath} {...selectableProps(run, { kind: "link", link }, isSelected, ariaLabel)} />}
		</g>
	);
}

/** Drawn after all links, so that none covers it. */
function LinkLabel({ placement: { from, to }, stateText }: { readonly placement: PlacedLink; readonly stateText: string }): ReactElement {
	const isSteep = Math.abs(to.y - from.y) > Math.abs(to.x - from.x);
	const [x, y] = [(from.x + to.x) / 2 + (isSteep ? 22 : 0), (from.y + to.y) / 2 + (isSteep ? 6 : 36)];
	return (
		<text className="fact is-bad link-word" x={x} y={y} textAnchor={isSteep ? "start" : "middle"}>
			{stateText}
		</text>
	);
}

interface LinkMessagesProps {
	readonly placement: PlacedLink;
	readonly nodes: readonly PlacedNode[];
	readonly plan: RunController["plan"];
	readonly traffic: readonly LinkTraffic[];
	readonly isAnimated: boolean;
}

/** Above this message count, a link shows several icons per direction and kind. */
const heavyTrafficCount = 12;
/** Link length needed for one request and one reply icon. */
const iconSpacing = 64;
/** With more links, message icons would clutter the drawing. */
const animatedLinksMax = 20;
/** Animation duration; real latencies are too short to follow. */
const crossingSeconds = 1.8;

/** Message icons on one link. Requests and replies are staggered so that they do not overlap. */
function LinkMessages({ placement, nodes, plan, traffic, isAnimated }: LinkMessagesProps): ReactElement {
	const { a, b } = plan.links[placement.link] as (typeof plan.links)[number];
	const radiusOf = (vertex: number): number => nodes.find((node) => node.vertex === vertex)?.radius ?? 0;
	const length = Math.hypot(placement.to.x - placement.from.x, placement.to.y - placement.from.y) || 1;
	/** The part of the link between the two node icons, as fractions of its length. */
	const [startRatio, endRatio] = [(radiusOf(a) + 16) / length, 1 - (radiusOf(b) + 16) / length];
	const pointAt = (ratio: number): Point => pointAlong([placement.from, placement.to], startRatio + ratio * (endRatio - startRatio));
	const icons = traffic
		.filter(({ link }) => link === placement.link)
		.flatMap(({ kind, isBackward, count }) => {
			const iconCount = count > heavyTrafficCount ? Math.min(3, Math.max(1, Math.floor((length * (endRatio - startRatio)) / iconSpacing))) : 1;
			const stagger = kind === "request" ? 0.3 : kind === "answer" ? 0.72 : 0.86;
			const [from, to] = isBackward ? [pointAt(1), pointAt(0)] : [pointAt(0), pointAt(1)];
			return Array.from({ length: iconCount }, (_, index) => {
				const ratio = (index + stagger) / iconCount;
				return {
					key: `${kind} ${isBackward} ${index}`,
					form: kind,
					ratio,
					path: `M${from.x} ${from.y}L${to.x} ${to.y}`,
					staticPosition: pointAt(kind === "answer" || !isBackward ? ratio : 1 - ratio),
				};
			});
		});
	return (
		<>
			{icons.map(({ key, form, ratio, path, staticPosition }) =>
				isAnimated && form !== "lost" ? (
					<g key={key}>
						<animateMotion dur={`${crossingSeconds}s`} begin={`${-crossingSeconds * ratio}s`} repeatCount="indefinite" path={path} />
						<MessageIcon kind={form} />
					</g>
				) : (
					<g key={`${key} still`} transform={`translate(${staticPosition.x} ${staticPosition.y})`}>
						<MessageIcon kind={form} />
					</g>
				),
			)}
		</>
	);
}

export function MessageIcon({ kind }: { readonly kind: LinkTraffic["kind"] }): ReactElement {
	if (kind === "answer") return <circle className="sign-answer" r={6.5} />;
	if (kind === "lost") return <path className="sign-lost" d="M-7 -7l14 14m0 -14l-14 14" />;
	return (
		<>
			<rect className="sign-request" x={-10} y={-7} width={20} height={14} rx={2} />
			<path className="sign-flap" d="M-6.5 -3l6.5 4.5l6.5 -4.5" />
		</>
	);
}

interface ClusterNodeProps {
	readonly placement: PlacedNode;
	readonly run: RunController;
	readonly state: NodeState;
	readonly hasLoadBar: boolean;
	readonly isHighlighted: boolean;
	readonly isSelected: boolean;
	readonly isInteractive: boolean;
	readonly caption: Caption | undefined;
	readonly isDimmed: boolean;
}

function ClusterNode({ placement, run, state, hasLoadBar, isHighlighted, isSelected, isInteractive, caption, isDimmed }: ClusterNodeProps): ReactElement {
	const { vertex, x, y, radius, shape, labelSide } = placement;
	const node = run.plan.nodes[vertex];
	const name = node?.name ?? run.plan.switches[vertex - run.plan.nodes.length]?.name ?? "";
	const nodeView = useStore(run.store, ({ shown }) => shown?.view.nodes[vertex]);
	const isServer = shape !== "circle" && shape !== "diamond" && labelSide === "right";
	const loadRatio = isServer && hasLoadBar && state !== "down" && nodeView !== undefined ? nodeView.utilisationRatio : null;
	const stateText = state === "up" || state === "leader" ? "" : strings.nodeStates[state];
	const rateText =
		shape === "circle" && nodeView !== undefined && nodeView.messagesOutPerSecond >= 10 ? labels.perSecond(formatThousands(nodeView.messagesOutPerSecond)) : "";
	const loadText = loadRatio === null ? "" : `${Math.round(loadRatio * 100)}%`;
	const hasCaption = caption !== undefined && stateText === "";
	const ariaLabel = `${labels.node(name, strings.nodeStates[state], loadText)}${hasCaption ? `, ${caption.text}` : ""}`;
	const isSmall = radius < smallRadius;
	/** Distance from the centre to the outline; a diamond's corners extend beyond its radius. */
	const halfExtent = radius * (shape === "diamond" ? 1.18 : 1);
	const labelPosition = {
		right: { x: x + radius + 18, y: y + ((loadRatio !== null && !isSmall) || hasCaption ? -8 : 7), anchor: "start" },
		left: { x: x - radius - 14, y: y + (hasCaption ? -8 : 7), anchor: "end" },
		below: { x, y: y + halfExtent + 26, anchor: "middle" },
		above: { x, y: y - halfExtent - (stateText === "" && rateText === "" && !hasCaption ? 14 : 34), anchor: "middle" },
	}[labelSide] as Point & { readonly anchor: "start" | "end" | "middle" };
	const isLabelBeside = labelSide === "right" || labelSide === "left";
	const extraHitWidth = isLabelBeside ? labelHitWidth : 0;
	const hitArea = {
		x: x - halfExtent - 8 - (labelSide === "left" ? extraHitWidth : 0),
		y: y - halfExtent - 8 - (labelSide === "above" ? labelHitHeight : 0),
		width: 2 * halfExtent + 16 + extraHitWidth,
		height: 2 * halfExtent + 16 + (isLabelBeside ? 0 : labelHitHeight),
	};
	return (
		<g className="spot" {...(isInteractive ? {} : { role: "img", "aria-label": ariaLabel })}>
			{(isHighlighted || isSelected) && (
				<rect
					className={isSelected ? "ring" : "halo"}
					x={x - halfExtent - 8}
					y={y - halfExtent - 8}
					width={2 * halfExtent + 16}
					height={2 * halfExtent + 16}
					rx={12}
				/>
			)}
			<rect className="focus-ring" x={x - halfExtent - 8} y={y - halfExtent - 8} width={2 * halfExtent + 16} height={2 * halfExtent + 16} rx={12} />
			<g opacity={isDimmed ? dimmedOpacity : 1}>
				<NodeIcon x={x} y={y} radius={radius} shape={shape} nodeRole={node?.role ?? "switch"} state={state} />
			</g>
			<text className="name" x={labelPosition.x} y={labelPosition.y} textAnchor={labelPosition.anchor}>
				{name}
				{stateText !== "" && isLabelBeside && (
					<tspan className="fact is-bad" dx={12}>
						{stateText}
					</tspan>
				)}
			</text>
			{!isLabelBeside && (stateText !== "" || rateText !== "") && (
				<text className={stateText === "" ? "fact" : "fact is-bad"} x={labelPosition.x} y={labelPosition.y + 22} textAnchor={labelPosition.anchor}>
					{stateText === "" ? rateText : stateText}
				</text>
			)}
			{hasCaption && (
				<text className={`fact is-${caption.tone}`} x={labelPosition.x} y={labelPosition.y + 23} textAnchor={labelPosition.anchor}>
					{caption.text}
				</text>
			)}
			{loadRatio !== null && (
				<LoadBar x={isSmall ? labelPosition.x + 72 : labelPosition.x} y={isSmall ? y - 7 : y + 9} width={isSmall ? 64 : 96} ratio={loadRatio} text={loadText} />
			)}
			{isInteractive && <rect className="spot-hit" {...hitArea} {...selectableProps(run, { kind: "node", node: vertex }, isSelected, ariaLabel)} />}
		</g>
	);
}

const dimmedOpacity = 0.35;
/** The click target extends over the label by these amounts. */
const labelHitWidth = 120;
const labelHitHeight = 40;

function LoadBar({ x, y, width, ratio, text }: Point & { readonly width: number; readonly ratio: number; readonly text: string }): ReactElement {
	return (
		<g>
			<rect className="load-well" x={x} y={y} width={width} height={14} rx={3} />
			<rect className={`load tone-${loadTone(ratio)}`} x={x + 1} y={y + 1} width={Math.max(0, Math.min(1, ratio) * (width - 2))} height={12} rx={2} />
			<path className="load-limit" d={`M${x + width * loadLimitRatio} ${y - 4}v22`} />
			<text className="fact number" x={x + width + 10} y={y + 13}>
				{text}
			</text>
		</g>
	);
}
