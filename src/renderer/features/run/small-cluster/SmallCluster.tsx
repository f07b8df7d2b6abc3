/**
 * The small cluster at the top of the side column, outside the Cluster tab. It selects nodes and links, and opens their
 * menus.
 */
import { Scissors } from "lucide-react";
import { type KeyboardEvent, type MouseEvent, memo, type ReactElement, useId, useRef, useState } from "react";
import { areaOf, type Box } from "../../../../drawing/geometry/boxes.ts";
import { pagePalette } from "../../../../drawing/palette.ts";
import { groupLetter } from "../../../../drawing/topology/partition/partition-groups.ts";
import { paintSmallCluster, type SmallPicture } from "../../../../drawing/topology/small/small-painter.ts";
import type { TopologyScene } from "../../../../drawing/topology/topology-scene.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { formatTenths } from "../../../../shared/time-text.ts";
import { Painted } from "../../../drawing/Painted.tsx";
import { useTextScale } from "../../../drawing/use-text-scale.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import { ActionMenu } from "../actions/ActionMenu.tsx";
import type { MenuAnchor } from "../actions/perform-action.ts";
import { targetName } from "../actions/targets.ts";
import { focusedNoteField } from "../actions/write-note.ts";
import { type DrawnTarget, isSelectable } from "../state/commands/tool.ts";
import { nearestInDirection } from "../topology/hit-testing.ts";
import { arrowDirections } from "../topology/keyboard-input.ts";
import { useSmallPicture } from "./use-small-picture.ts";
import "./small-cluster.css";

const labels = strings.smallCluster;

function linksTarget(links: readonly number[], name: string): DrawnTarget {
	const [link] = links;
	return link !== undefined && links.length === 1 ? { kind: "link", link } : { kind: "links", links, name };
}

/** The selected node's links, or else all. Many have no line here. */
function listedLinks(plan: Plan, node: number | undefined): DrawnTarget {
	const links = plan.links.flatMap(({ a, b }, link) => (node === undefined || a === node || b === node ? [link] : []));
	return linksTarget(links, labels.links(plan.nodes[node ?? -1]?.name));
}

/** Such as "b2, down". */
function describeNode({ nodes, partition }: TopologyScene, node: number): string {
	const { name = "", state = "up", leaderTitle, faults = [] } = nodes[node] ?? {};
	const side = partition?.findIndex((members) => members.includes(node)) ?? -1;
	const sides = side < 0 ? [] : [labels.side(groupLetter(side))];
	return [name, leaderTitle ?? strings.nodeStates[state], ...faults, ...sides].join(", ");
}

function rectOf(box: Box): { readonly x: number; readonly y: number; readonly width: number; readonly height: number } {
	const { x, y, width, height } = areaOf(box, 0);
	return { x, y, width, height };
}

const Drawing = memo(({ picture }: { readonly picture: SmallPicture }) => (
	<Painted paint={(surface) => paintSmallCluster({ surface, palette: pagePalette }, picture)} />
));

function Heading(): ReactElement {
	return <h2>{useRunState(({ listed }) => labels.title(formatTenths(listed?.view.virtualUs ?? 0)))}</h2>;
}

export function SmallCluster(): ReactElement {
	const app = useApp();
	const run = useRun();
	const { plan } = run;
	const id = useId();
	const list = useRef<HTMLDivElement>(null);
	// Compact text must not shrink the names below their legible size.
	const scale = Math.max(1, useTextScale());
	const picture = useSmallPicture(list, scale);
	const selected = useRunState(({ selection }) => (selection?.kind === "node" ? selection.node : undefined));
	const [menu, setMenu] = useState<MenuAnchor | null>(null);
	const nodes = picture?.layout.spots.filter(({ vertex }) => vertex < plan.nodes.length) ?? [];

	const openMenuAt = (target: DrawnTarget, element: Element | null): void => {
		const { x = 0, bottom = 0 } = element?.getBoundingClientRect() ?? {};
		setMenu({ target, x, y: bottom });
	};
	const handlersOf = (target: DrawnTarget): Record<"onClick" | "onContextMenu", (event: MouseEvent) => void> => ({
		onClick: ({ clientX: x, clientY: y }) => {
			if (!isSelectable(target)) setMenu({ target, x, y });
			// While the user writes a note, a click chooses its node.
			else if (run.state.side === "notes") void run.selection.select(target);
			else run.selection.inspect(target);
		},
		onContextMenu: (event) => {
			if (isSelectable(target)) void run.selection.select(target);
			setMenu({ target, x: event.clientX, y: event.clientY });
		},
	});
	const onKeyDown = (event: KeyboardEvent): void => {
		const { key, shiftKey } = event;
		const direction = arrowDirections[key];
		if (direction !== undefined) {
			const from = nodes.findIndex(({ vertex }) => vertex === selected);
			const node = nodes[nearestInDirection(nodes, from, direction) ?? -1]?.vertex;
			if (node !== undefined) void run.selection.select({ kind: "node", node });
		} else if (selected === undefined) return;
		else if (key === "Enter") run.selection.inspect({ kind: "node", node: selected });
		else if (key === "ContextMenu" || (key === "F10" && shiftKey))
			openMenuAt({ kind: "node", node: selected }, document.getElementById(`${id}-${selected}`));
		else return;
		event.preventDefault();
		event.stopPropagation();
	};

	return (
		<section className="small-cluster" aria-label={labels.label}>
			<header>
				<Heading />
				{plan.links.length > 0 && (
					<button
						type="button"
						className="button quiet icon"
						aria-haspopup="menu"
						aria-label={labels.linksButton}
						title={labels.linksHint}
						onClick={({ currentTarget }) => openMenuAt(listedLinks(plan, selected), currentTarget)}
					>
						<Scissors size={16} aria-hidden="true" />
					</button>
				)}
			</header>
			<div
				ref={list}
				role="listbox"
				tabIndex={0}
				aria-label={labels.nodes}
				aria-activedescendant={selected === undefined || picture === null ? undefined : `${id}-${selected}`}
				onKeyDown={onKeyDown}
				// A note keeps the focus, because its next letters would otherwise be shortcuts.
				onMouseDown={(event) => focusedNoteField() !== null && event.preventDefault()}
				onContextMenu={(event) => event.preventDefault()}
			>
				{picture !== null && (
					<svg
						role="presentation"
						viewBox={`0 0 ${picture.layout.width} ${picture.layout.height}`}
						width={picture.layout.width * scale}
						height={picture.layout.height * scale}
					>
						<Drawing picture={picture} />
						{/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: targets for the pointer, which take no focus */}
						<g className="small-cluster-targets" aria-hidden="true">
							{picture.layout.frames.map(({ group, box }) => (
								<rect key={group.id} {...rectOf(box)} {...handlersOf({ kind: "group", group })}>
									<title>{group.title}</title>
								</rect>
							))}
							{picture.lines.map(({ links, points }) => {
								const target = linksTarget(links, labels.links(undefined));
								return (
									<polyline
										key={links.join()}
										points={points.map(({ x, y }) => `${x},${y}`).join(" ")}
										{...handlersOf(target)}
									>
										<title>{targetName(run, target)}</title>
									</polyline>
								);
							})}
						</g>
						<g className="small-cluster-targets">
							{nodes.map((spot) => (
								<rect
									key={spot.vertex}
									id={`${id}-${spot.vertex}`}
									role="option"
									aria-selected={picture.scene.nodes[spot.vertex]?.isSelected}
									{...rectOf(spot.box)}
									{...handlersOf({ kind: "node", node: spot.vertex })}
								>
									<title>{describeNode(picture.scene, spot.vertex)}</title>
								</rect>
							))}
						</g>
					</svg>
				)}
			</div>
			<ActionMenu app={app} run={run} menu={menu} onClose={() => setMenu(null)} />
		</section>
	);
}
