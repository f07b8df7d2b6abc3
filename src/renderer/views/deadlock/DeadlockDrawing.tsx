/** Lesson drawing of a wait-for graph: an arrow from each waiting node to the lock holder. */
import { type ReactElement, useId, useMemo, useRef } from "react";
import type { Point } from "../../../shared/drawing/message-path.ts";
import { useStore } from "../../state/store.ts";
import { lessonDeadlockStrings as labels } from "../../strings/views/lesson-deadlock.ts";
import { layoutCluster, type PlacedNode } from "../drawing/cluster-layout.ts";
import { NodeIcon } from "../drawing/NodeIcon.tsx";
import { useDrawingSize } from "../drawing/use-drawing-size.ts";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import type { DrawingProps } from "../view.ts";
import { deadlockFacts, readDeadlockMembers } from "./model.ts";
import "./deadlock-drawing.css";

export function DeadlockDrawing({ run }: DrawingProps): ReactElement {
	const containerRef = useRef<HTMLDivElement>(null);
	const size = useDrawingSize(containerRef);
	const { plan } = run;
	const facts = useRunFacts(run, deadlockFacts);
	const nodes = useStore(run.store, ({ shown }) => shown?.view.nodes);
	const members = useMemo(
		() => readDeadlockMembers({ plan, facts, statusOf: (node) => nodes?.[node]?.status ?? "down", nameOf: ({ name }) => plan.names[name] ?? "" }),
		[plan, facts, nodes],
	);
	const layout = useMemo(() => (size === null ? null : layoutCluster(plan, size, () => false, false, true)), [plan, size]);
	const placementOf = (memberIndex: number): PlacedNode | undefined => layout?.nodes.find(({ vertex }) => vertex === members[memberIndex]?.node);
	const isAtStart = facts.length === 0;
	return (
		<div ref={containerRef} className="lesson-figure">
			{size !== null && layout !== null && (
				<svg viewBox={`0 0 ${size.width} ${size.height}`} className="lesson-drawing" role="img" aria-label={labels.label}>
					{members.map(({ name, waitsFor, isInCycle }, memberIndex) => {
						const [from, to] = [placementOf(memberIndex), waitsFor === null ? undefined : placementOf(waitsFor)];
						return from === undefined || to === undefined ? null : <Arrow key={name} from={from} to={to} isInCycle={isInCycle} />;
					})}
					{members.map(({ name, waitsFor, isInCycle }, memberIndex) => {
						const placement = placementOf(memberIndex);
						const caption = isAtStart ? "" : waitsFor === null ? labels.notWaiting : labels.waitsFor(members[waitsFor]?.name ?? "");
						return placement === undefined ? null : <Member key={name} placement={placement} name={name} caption={caption} isInCycle={isInCycle} />;
					})}
				</svg>
			)}
		</div>
	);
}

function Arrow({ from, to, isInCycle }: { readonly from: PlacedNode; readonly to: PlacedNode; readonly isInCycle: boolean }): ReactElement {
	const markerId = useId();
	const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
	const pointAt = (distance: number): Point => ({ x: from.x + ((to.x - from.x) * distance) / length, y: from.y + ((to.y - from.y) * distance) / length });
	// Sideways offset, so that opposite arrows do not overlap.
	const offset = { x: (-(to.y - from.y) * offsetPx) / length, y: ((to.x - from.x) * offsetPx) / length };
	const [start, end] = [pointAt(from.radius * 1.2), pointAt(length - to.radius * 1.35 - 8)];
	return (
		<g className={isInCycle ? "wait is-ring" : "wait"}>
			<marker id={markerId} viewBox="0 0 10 10" refX={5} refY={5} markerWidth={4} markerHeight={4} orient="auto">
				<path className="wait-head" d="M0 0L10 5L0 10z" />
			</marker>
			<path className="wait-line" d={`M${start.x + offset.x} ${start.y + offset.y}L${end.x + offset.x} ${end.y + offset.y}`} markerEnd={`url(#${markerId})`} />
		</g>
	);
}

const offsetPx = 12;

interface MemberProps {
	readonly placement: PlacedNode;
	readonly name: string;
	readonly caption: string;
	readonly isInCycle: boolean;
}

function Member({ placement: { x, y, radius, shape, labelSide }, name, caption, isInCycle }: MemberProps): ReactElement {
	const labelAt = {
		right: { x: x + radius + 18, y: y - 8, anchor: "start" },
		left: { x: x - radius - 14, y: y - 8, anchor: "end" },
		below: { x, y: y + radius + 26, anchor: "middle" },
		above: { x, y: y - radius - 34, anchor: "middle" },
	}[labelSide] as Point & { readonly anchor: "start" | "end" | "middle" };
	return (
		<g>
			<NodeIcon x={x} y={y} radius={radius} shape={shape} nodeRole="member" state="up" />
			<text className="name" x={labelAt.x} y={labelAt.y} textAnchor={labelAt.anchor}>
				{name}
			</text>
			<text className={isInCycle ? "fact is-bad" : "fact"} x={labelAt.x} y={labelAt.y + 23} textAnchor={labelAt.anchor}>
				{caption}
			</text>
		</g>
	);
}
