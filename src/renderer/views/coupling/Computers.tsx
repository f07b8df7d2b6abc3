/** The computers of the coupling lesson drawing, with their processors, memories and clocks. */
import type { ReactElement, ReactNode } from "react";
import { type Point, pointAlong } from "../../../drawing/geometry/points.ts";
import { pagePalette as palette } from "../../../drawing/palette.ts";
import type { Area } from "../../../drawing/surface.ts";
import { polylinePath } from "../../../drawing/svg.ts";
import { paintLinkMark, paintStrand } from "../../../drawing/topology/link-symbols.ts";
import { paintStateBadge } from "../../../drawing/topology/node-symbol.ts";
import { paintClock } from "../../../drawing/topology/small-symbols.ts";
import type { TopologyScene } from "../../../drawing/topology/topology-scene.ts";
import { required } from "../../../shared/errors.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import { Painted } from "../../drawing/Painted.tsx";
import { isPlaying } from "../../features/run/state/run-state.ts";
import { useStore } from "../../state/store.ts";
import { prefersReducedMotion } from "../../state/theme.ts";
import { strings } from "../../strings.ts";
import { targetPropsFor } from "../drawing/ClusterTargets.tsx";
import { useInvitedClass } from "../drawing/invited-targets.ts";
import { LinkMessages } from "../drawing/LinkMessages.tsx";
import type { LinkTraffic } from "../drawing/traffic.ts";
import { useTraffic } from "../drawing/use-traffic.ts";
import type { DrawingProps } from "../service-view.ts";
import { lessonCouplingStrings as labels } from "./lesson-strings.ts";
import { Room, Skyline, skylineHeight } from "./Places.tsx";

const width = 300;
const height = 240;
/** With more nodes, their memories are too narrow for a label. */
const labelledWorkersMax = 4;
const workerHeight = 80;
const coordinator = { x: 45, y: 170, width: 210, height: 68 };
/** In one room, the coordinator stands this much closer to the workers, and in another city further away. */
const coordinatorShifts = { near: -45, far: 62 };
const roomPadding = 8;

interface PartProps extends Pick<DrawingProps, "run" | "isInteractive" | "isWalkthrough"> {
	readonly scene: TopologyScene;
}

interface TeamProps extends PartProps {
	/** Null if it is unknown. */
	readonly counter: number | null;
}

const slotX = (position: number, count: number): number => ((position + 0.5) / count) * width;

const wholeArea: Area = { x: 0, y: 0, width, height };

function Team({ area = wholeArea, children }: { readonly area?: Area; readonly children: ReactNode }): ReactElement {
	const viewBox = `${area.x} ${area.y} ${area.width} ${area.height}`;
	return (
		// biome-ignore lint/a11y/useSemanticElements: SVG has no semantic group element
		<svg viewBox={viewBox} className="lesson-drawing" role="group" aria-label={labels.computers}>
			{children}
		</svg>
	);
}

function Word({
	x,
	y,
	isSmall,
	children,
}: Point & { readonly isSmall?: boolean; readonly children: ReactNode }): ReactElement {
	return (
		<text className={`coupling-word ${isSmall ? "is-small" : ""}`} x={x} y={y} textAnchor="middle">
			{children}
		</text>
	);
}

const Clock = (at: Point & { readonly sizePx: number }): ReactElement => (
	<Painted paint={(surface) => paintClock(surface, at, palette.ink)} />
);

/** One computer whose threads share its memory and its clock. */
export function SharedMemory({ threads, counter, ...props }: TeamProps & { readonly threads: number }): ReactElement {
	const [node] = nodesWith(props.run.plan, "coupling-box");
	const threadXs = Array.from({ length: threads }, (_, thread) => slotX(thread, threads));
	return (
		<Team>
			{node !== undefined && (
				<Computer {...props} node={node} area={{ x: 2, y: 2, width: width - 4, height: height - 4 }}>
					<path className="coupling-wire" d={`M${threadXs[0]} 105H${threadXs.at(-1)}M150 105V165M246 105V165`} />
					{threadXs.map((x) => (
						<g key={x}>
							<path className="coupling-wire" d={`M${x} 28V105`} />
							<circle className="coupling-worker" cx={x} cy={28} r={Math.min(13, width / threads / 3)} />
						</g>
					))}
					<rect className="coupling-memory" x={16} y={165} width={192} height={60} rx={5} />
					<Word x={112} y={188} isSmall>
						{labels.sharedMemory}
					</Word>
					<Word x={112} y={212}>
						{counter !== null && labels.counter(counter)}
					</Word>
					<Clock x={246} y={183} sizePx={40} />
					<Word x={246} y={220} isSmall>
						{labels.clock}
					</Word>
				</Computer>
			)}
		</Team>
	);
}

/** One computer per worker. Each exchanges messages with the coordinator, which keeps the counter. */
export function SeparateMemories({
	counter,
	areFarApart,
	...props
}: TeamProps & { readonly areFarApart: boolean }): ReactElement {
	const { run, isWalkthrough } = props;
	const traffic = useTraffic(run);
	const workers = nodesWith(run.plan, "coupling-worker");
	const [lead] = nodesWith(run.plan, "coupling-lead");
	const slotWidth = width / workers.length;
	const shift = areFarApart ? coordinatorShifts.far : coordinatorShifts.near;
	const leadBottom = coordinator.y + shift + coordinator.height;
	const area = areFarApart
		? { x: 0, y: -skylineHeight, width, height: skylineHeight + leadBottom + 2 }
		: { x: -roomPadding, y: -roomPadding, width: width + 2 * roomPadding, height };
	return (
		<Team area={area}>
			{!areFarApart && <Room area={area} />}
			{workers.map((node, position) => {
				const x = slotX(position, workers.length);
				const link = planIndexOf(run.plan).linkBetween(node, lead ?? node);
				const points = [
					{ x, y: 2 + workerHeight },
					{ x: (x + width / 2) / 2, y: coordinator.y + shift },
				];
				const route = run.plan.links[link ?? -1]?.a === node ? points : points.toReversed();
				return (
					<g key={node}>
						{link !== undefined && <Link {...props} link={link} route={route} traffic={isWalkthrough ? [] : traffic} />}
						{areFarApart && <Skyline x={x} y={2} width={slotWidth * 0.8} variant={position} />}
						<Worker {...props} node={node} x={x} slotWidth={slotWidth} />
					</g>
				);
			})}
			{lead !== undefined && (
				<g transform={`translate(0 ${shift})`}>
					{areFarApart && (
						<Skyline x={coordinator.x - 22} y={coordinator.y + coordinator.height} width={42} variant={0} />
					)}
					<Computer {...props} node={lead} area={coordinator}>
						<Word x={132} y={189} isSmall>
							{labels.coordinator}
						</Word>
						<rect className="coupling-memory" x={57} y={197} width={150} height={32} rx={5} />
						<Word x={132} y={219}>
							{counter !== null && labels.counter(counter)}
						</Word>
						<Clock x={231} y={213} sizePx={26} />
					</Computer>
				</g>
			)}
		</Team>
	);
}

function Worker({
	x,
	slotWidth,
	...props
}: PartProps & { readonly node: number; readonly x: number; readonly slotWidth: number }): ReactElement {
	const sizePx = Math.min(26, slotWidth * 0.35);
	const offset = Math.min(20, slotWidth * 0.2);
	return (
		<Computer {...props} area={{ x: x - slotWidth * 0.46, y: 2, width: slotWidth * 0.92, height: workerHeight }}>
			<path className="coupling-wire" d={`M${x - offset} 26V50`} />
			<circle className="coupling-worker" cx={x - offset} cy={26} r={sizePx / 2} />
			<Clock x={x + offset} y={26} sizePx={sizePx} />
			<rect className="coupling-memory" x={x - slotWidth * 0.4} y={48} width={slotWidth * 0.8} height={26} rx={5} />
			<g className="coupling-detail">
				<Word x={x} y={66} isSmall>
					{slotWidth >= width / labelledWorkersMax && labels.ownMemory}
				</Word>
			</g>
		</Computer>
	);
}

interface ComputerProps extends PartProps {
	readonly node: number;
	readonly area: Area;
	readonly children: ReactNode;
}

function Computer({ run, isInteractive, scene, node, area, children }: ComputerProps): ReactElement {
	const { name, state, isSelected, isMarked } = required(scene.nodes[node], "a node");
	const invitedClass = useInvitedClass(run, { kind: "node", node });
	const label = strings.lesson.drawing.node(name, strings.nodeStates[state], "");
	const select = (): unknown => run.selection.select({ kind: "node", node });
	const badge = { x: area.x + area.width - 8, y: area.y + 8, radius: 11 };
	const look = `${state === "down" ? "is-down" : ""} ${isSelected || isMarked ? "is-marked" : ""}`;
	return (
		<g>
			<rect className={`coupling-computer ${look}`} data-nodes={node} data-solid rx={8} {...area} />
			<g opacity={state === "down" ? 0.3 : 1}>{children}</g>
			{state !== "up" && <Painted paint={(surface) => paintStateBadge(surface, state, badge, palette)} />}
			<rect {...area} {...targetPropsFor(isInteractive)(`spot-hit ${invitedClass}`, label, isSelected, select)} />
		</g>
	);
}

interface LinkProps extends PartProps {
	readonly link: number;
	/** From the link's end a to b. */
	readonly route: readonly Point[];
	readonly traffic: readonly LinkTraffic[];
}

function Link({ run, isInteractive, scene, link, route, traffic }: LinkProps): ReactElement {
	const { state, forward, backward, isSelected, isMarked } = required(scene.links[link], "a link");
	const { a, b } = required(run.plan.links[link], "a link");
	const invitedClass = useInvitedClass(run, { kind: "link", link });
	const isAnimated = useStore(run.store, isPlaying) && !prefersReducedMotion();
	const names = planIndexOf(run.plan).vertexNames;
	const label = strings.lesson.drawing.link(names[a] ?? "", names[b] ?? "", strings.linkStates[state]);
	const strand = { state: forward === "up" ? backward : forward, widthPx: 2.5, opacity: 1 };
	const select = (): unknown => run.selection.select({ kind: "link", link });
	const path = polylinePath(route);
	return (
		<>
			{(isSelected || isMarked) && <path className="coupling-wire is-marked" d={path} />}
			<Painted
				paint={(surface) => {
					paintStrand(surface, route, strand, palette);
					paintLinkMark(surface, strand.state, { ...pointAlong(route, 0.5), sizePx: 11 }, palette);
				}}
			/>
			<LinkMessages
				route={route}
				traffic={traffic.filter((entry) => entry.link === link)}
				isAnimated={isAnimated}
				settle={(_, at) => at}
			/>
			<path d={path} {...targetPropsFor(isInteractive)(`link-hit ${invitedClass}`, label, isSelected, select)} />
		</>
	);
}
