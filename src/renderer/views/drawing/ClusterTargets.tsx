/** The invisible elements over a lesson's cluster drawing, for pointer, keyboard, screen reader and walkthrough. */

import type { KeyboardEvent, ReactElement } from "react";
import { type Box, boxAround } from "../../../drawing/geometry/boxes.ts";
import { pointAlong } from "../../../drawing/geometry/points.ts";
import { toStroke } from "../../../drawing/surface.ts";
import { polylinePath } from "../../../drawing/svg.ts";
import { drawnTokens, placedShelves } from "../../../drawing/topology/flow-painter/shelf-scene.ts";
import { summariseGroup } from "../../../drawing/topology/group-painter.ts";
import { undrawnEdges } from "../../../drawing/topology/link-lines.ts";
import { nodeFrameOf } from "../../../drawing/topology/node-frame.ts";
import { tileBoxOf } from "../../../drawing/topology/spare-tile-painter.ts";
import type { TopologyLayout } from "../../../drawing/topology/topology-layout.ts";
import { isGroupItem } from "../../../drawing/topology/topology-model.ts";
import type { TopologyScene } from "../../../drawing/topology/topology-scene.ts";
import { required } from "../../../shared/errors.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { isSameToken } from "../../../shared/view/shelves.ts";
import { strings } from "../../strings.ts";
import type { DrawingProps } from "../service-view.ts";
import { type InvitedTargets, useInvitedTargets } from "./invited-targets.ts";

const labels = strings.lesson.drawing;

/** Tells a walkthrough where the nodes, shelves, gauges and the walls of a partition are. */
export function NodeAnchors({ layout }: { readonly layout: TopologyLayout }): ReactElement {
	const anchors = [...layout.vertices.entries()].map(([node, vertex]) => {
		if (vertex === undefined || vertex.item.kind === "switch") return null;
		const { kind, shelves = [], body } = vertex.item;
		const sidePx = vertex.radius * 2.3;
		// An arrow to a bead would cross the shelf of its group.
		const box = kind === "folded" && shelves.length > 0 ? body : boxAround(vertex, { width: sidePx, height: sidePx });
		return <rect key={node} data-nodes={node} fill="none" {...rectProps(box)} />;
	});
	const walls = (layout.boundary?.enclosures ?? []).map(({ vertices, outline }) => (
		<polygon key={`wall ${vertices[0]}`} data-wall fill="none" points={toStroke(outline).join()} />
	));
	const solids = [
		...placedShelves(layout).map(({ box }) => box),
		...layout.items.flatMap(({ card, label, queue = [] }) => [card?.gauges.length ? label : [], queue].flat()),
	].map((box) => <rect key={Object.values(box).join()} data-solid fill="none" {...rectProps(box)} />);
	return <>{[...anchors, ...walls, ...solids]}</>;
}

/** Props that make an SVG element a button. */
export function buttonProps(label: string, onPress: () => void): object {
	const onKeyDown = (event: KeyboardEvent): void => {
		if (event.key !== "Enter" && event.key !== " ") return;
		event.preventDefault();
		onPress();
	};
	return { role: "button", tabIndex: 0, "aria-label": label, onClick: onPress, onKeyDown };
}

/** Props that make an SVG element a toggle button while the drawing is interactive, and otherwise a labelled image. */
export const targetPropsFor =
	(isInteractive: boolean) =>
	(className: string, label: string, isSelected: boolean | undefined, select: () => unknown): object =>
		isInteractive
			? { className, "aria-pressed": isSelected === true, ...buttonProps(label, select) }
			: { fill: "none", role: "img", "aria-label": label };

export const rectProps = ({ left, top, right, bottom }: Box): object => ({
	x: left,
	y: top,
	width: right - left,
	height: bottom - top,
	rx: 10,
});

interface TargetsProps extends Pick<DrawingProps, "run" | "isInteractive" | "acceptsCommands"> {
	readonly layout: TopologyLayout;
	readonly scene: TopologyScene;
	onToggleGroup(members: readonly number[]): void;
}

const isWhollyInvited = (invited: InvitedTargets | null, nodes: readonly number[]): boolean =>
	invited !== null && nodes.every((node) => invited.nodes.includes(node));

/** A group folds and unfolds, unless the student is asked to click nodes: then it stands for its own. */
function GroupTargets({ run, layout, scene, onToggleGroup }: TargetsProps): ReactElement {
	const invited = useInvitedTargets(run);
	const asNode = (group: string, members: readonly number[], box: Box, label = group): ReactElement => (
		<rect
			key={label}
			{...rectProps(box)}
			{...targetPropsFor(true)(
				isWhollyInvited(invited, members) ? "spot-hit is-invited" : "spot-hit",
				label,
				false,
				() => run.selection.select({ kind: "node", node: required(members[0], "the group's first node"), group }),
			)}
		/>
	);
	const toggle = (label: string, members: readonly number[], box: Box, isExpanded: boolean): ReactElement => (
		<rect
			key={label}
			className="spot-hit"
			{...rectProps(box)}
			{...{ ...buttonProps(label, () => onToggleGroup(members)), "aria-expanded": isExpanded }}
		/>
	);
	const standsForNodes = (members: readonly number[]): boolean =>
		invited !== null &&
		invited.nodes.length > 0 &&
		(isWhollyInvited(invited, members) || !members.some((node) => invited.nodes.includes(node)));
	const items = layout.items.filter(isGroupItem).map((item) => {
		const label = [item.name, ...summariseGroup(item, scene).map(({ texts }) => texts[0])].join(", ");
		return standsForNodes(item.vertices)
			? asNode(item.name, item.vertices, item.body, label)
			: toggle(label, item.vertices, item.body, item.kind === "grid");
	});
	const frames = layout.frames.map(({ group, nodes, heading, box }) => {
		if (standsForNodes(nodes)) return asNode(group.title, nodes, box);
		return group.isFolded ? toggle(group.title, nodes, heading, true) : null;
	});
	return <>{[...frames, ...items]}</>;
}

/** A mouse pointer with its tip at the origin. */
const pointerPath = "M0 0V24L6 18.5L10 27.5L14.5 25.5L10.5 16.8H18.5Z";

/** Points at the first node or link that the student is asked to click. */
function InvitedPointer({ run, layout, scene }: TargetsProps): ReactElement | null {
	const invited = useInvitedTargets(run);
	if (invited === null) return null;
	const { nodes, links } = invited;
	const undrawn = undrawnEdges(layout, scene);
	const onNodes = nodes.flatMap((node) => {
		const vertex = layout.vertices[node];
		return vertex === undefined ? [] : { x: vertex.x + vertex.radius * 0.6, y: vertex.y + vertex.radius * 0.1 };
	});
	const onLinks = layout.edges
		.filter((edge, index) => edge.links.length === 1 && links.includes(edge.links[0] ?? -1) && !undrawn.has(index))
		.map(({ points }) => pointAlong(points, 0.5));
	const [tip] = [...onNodes, ...onLinks];
	return tip === undefined ? null : (
		<path className="invited-pointer" d={pointerPath} transform={`translate(${tip.x} ${tip.y})`} />
	);
}

export function ClusterTargets(props: TargetsProps): ReactElement {
	const { run, isInteractive, acceptsCommands, layout, scene } = props;
	const names = planIndexOf(run.plan).vertexNames;
	const invited = useInvitedTargets(run);
	const targetProps = targetPropsFor(isInteractive);
	const undrawn = undrawnEdges(layout, scene);
	const links = layout.edges.map(({ links: [link = -1, ...others], points }, edge) => {
		const ends = run.plan.links[link];
		const look = scene.links[link];
		if (ends === undefined || look === undefined || others.length > 0) return null;
		if (undrawn.has(edge)) return null;
		const label = labels.link(names[ends.a] ?? "", names[ends.b] ?? "", strings.linkStates[look.state]);
		const className = invited?.links.includes(link) ? "link-hit is-invited" : "link-hit";
		return (
			<path
				key={link}
				d={polylinePath(points)}
				{...targetProps(className, label, look.isSelected, () => run.selection.select({ kind: "link", link }))}
			/>
		);
	});
	const inMarkedGroups = [
		...layout.items.filter(isGroupItem).map(({ vertices }) => vertices),
		...layout.frames.map((frame) => frame.nodes),
	].flatMap((members) => (isWhollyInvited(invited, members) ? members : []));
	const nodes = scene.nodes.map(({ name, state, loadRatio, caption, skew, faults = [], isSelected }, node) => {
		const vertex = layout.vertices[node];
		const isTile = vertex?.item.kind === "summary";
		if (vertex === undefined || (isTile && !isInteractive)) return null;
		const { tileText } = vertex.item;
		const box = tileText === undefined ? nodeFrameOf(vertex) : tileBoxOf(vertex.item);
		const notes = [
			tileText ?? "",
			...faults,
			state === "up" || state === "leader" ? (caption?.text ?? "") : "",
			skew === "" ? "" : strings.workspace.skew(skew),
		].filter((note) => note !== "");
		const label = [
			labels.node(name, strings.nodeStates[state], loadRatio === null ? "" : `${Math.round(loadRatio * 100)}%`),
			...notes,
		].join(", ");
		const className =
			invited?.nodes.includes(node) && !inMarkedGroups.includes(node) ? "spot-hit is-invited" : "spot-hit";
		return (
			<rect
				key={name}
				{...rectProps(box)}
				{...targetProps(className, label, isSelected, () => run.selection.select({ kind: "node", node }))}
			/>
		);
	});
	// While the student acts on nodes, a click on a token selects its node.
	const tokens = (isInteractive && !acceptsCommands && invited === null ? drawnTokens(layout, scene) : []).map(
		({ box, description, event: index }) =>
			index === undefined ? null : (
				<rect
					key={`${box.left} ${box.top}`}
					{...rectProps(box)}
					{...targetProps(
						"spot-hit",
						description,
						isSameToken({ description, event: index }, scene.selectedToken),
						() => run.selection.select({ kind: "event", index }, { description, event: index }),
					)}
				/>
			),
	);
	return (
		<>
			{links}
			<GroupTargets {...props} />
			{nodes}
			{tokens}
			<InvitedPointer {...props} />
		</>
	);
}
