/**
 * The topology view: nodes, links and messages in flight, with context menus, lasso and keyboard navigation. The nodes
 * panel offers the same actions.
 */
import {
	ChevronsDownUp,
	ChevronsUpDown,
	Lasso,
	type LucideIcon,
	Maximize,
	Network,
	Unplug,
	X,
	ZoomIn,
	ZoomOut,
} from "lucide-react";
import {
	type KeyboardEvent,
	type ReactElement,
	type MouseEvent as ReactMouseEvent,
	useEffect,
	useRef,
	useState,
} from "react";
import { type Point, pointAlong } from "../../../../application/drawing/message-path.ts";
import { toggleExpanded } from "../../../../application/drawing/topology/topology-model.ts";
import { frameScheduler } from "../../../drawing/page-frames.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import { ActionMenu, type MenuAnchor } from "../actions/ActionMenu.tsx";
import { partitionCommand } from "../actions/actions.ts";
import { isSameFlight, type Selection, type Target } from "../state/run-state.ts";
import { TopologyGraph } from "./graph.ts";
import { HealButton } from "./HealButton.tsx";
import { nearestInDirection } from "./hit-testing.ts";
import { LassoLayer } from "./Lasso.tsx";
import { Legend } from "./Legend.tsx";
import { layoutRegistry } from "./layout-registry.ts";
import { listenToPointer } from "./pointer-input.ts";
import { type Overlay, Scene } from "./scene.ts";
import { savedView, saveView } from "./view-cache.ts";
import "./topology.css";

const labels = strings.topology;
const directions: { readonly [key: string]: Point } = {
	ArrowLeft: { x: -1, y: 0 },
	ArrowRight: { x: 1, y: 0 },
	ArrowUp: { x: 0, y: -1 },
	ArrowDown: { x: 0, y: 1 },
};
/** Menu position if its target is not visible. */
const fallbackMenuPosition: Point = { x: 80, y: 80 };

const emptyOverlay: Overlay = { legend: { notable: [], ordinary: [] }, healAt: null, groups: "none" };

/** Expands or collapses the group of a node. */
function toggleGroupOf(graph: TopologyGraph, node: number): void {
	graph.expand(toggleExpanded(graph.view.expanded, graph.layout.vertices[node]?.item.vertices ?? []));
}

function isTarget(selection: NonNullable<Selection>): selection is Target {
	return selection.kind === "node" || selection.kind === "link" || selection.kind === "message";
}

export function Topology(): ReactElement {
	const app = useApp();
	const run = useRun();
	const picked = useRunState((state) => state.picked);
	const containerRef = useRef<HTMLDivElement>(null);
	const staticCanvas = useRef<HTMLCanvasElement>(null);
	const messageCanvas = useRef<HTMLCanvasElement>(null);
	const graph = useRef<TopologyGraph | null>(null);
	const scene = useRef<Scene | null>(null);
	const [menu, setMenu] = useState<MenuAnchor | null>(null);
	const [lasso, setLasso] = useState<{ readonly from: Point | null } | null>(null);
	const [{ legend, healAt, groups }, setOverlay] = useState<Overlay>(emptyOverlay);

	useEffect(() => {
		const container = containerRef.current;
		if (container === null || staticCanvas.current === null || messageCanvas.current === null) return;
		const view = savedView(run.state.run.session);
		const onMoved = (positions: ReadonlyMap<number, Point>): void => run.arrangement.setPositions(positions);
		const topology = new TopologyGraph({
			container,
			plan: run.plan,
			view,
			positions: run.state.positions,
			onMoved,
			onChange: frameScheduler.wake,
		});
		const painter = new Scene(run, topology, {
			staticLayer: staticCanvas.current,
			messageLayer: messageCanvas.current,
			onOverlayChanged: setOverlay,
		});
		// The observer reports too late for the first frame.
		painter.resize();
		graph.current = topology;
		scene.current = painter;
		const toggleGroup = (first: number): void => toggleGroupOf(topology, first);
		listenToPointer({ run, graph: topology, scene: painter, openMenu: setMenu, toggleGroup });
		const unregisterLayout = layoutRegistry.register(run.id, () => topology.layout);
		const unregisterDrawing = frameScheduler.register(painter);
		const unsubscribes = [run.store, run.programSteps.store].map((store) => store.subscribe(frameScheduler.wake));
		const resizeObserver = new ResizeObserver(() => {
			painter.resize();
			topology.resize();
		});
		resizeObserver.observe(container);
		return () => {
			unregisterDrawing();
			for (const unsubscribe of unsubscribes) unsubscribe();
			resizeObserver.disconnect();
			saveView(run.state.run.session, topology.view);
			unregisterLayout();
			topology.core.destroy();
		};
	}, [run]);

	// The scene shows each program's state at its node.
	useEffect(() => (run.programNodes.length > 0 ? run.programSteps.watch() : undefined), [run]);

	const onKeyDown = (event: KeyboardEvent): void => {
		const direction = directions[event.key];
		const { selection } = run.state;
		const nodes = graph.current?.layout.vertices.slice(0, run.plan.nodes.length) ?? [];
		const selectedNode = selection?.kind === "node" ? selection.node : undefined;
		const selectedItem = nodes[selectedNode ?? -1]?.item;
		if (direction !== undefined) {
			const node = nearestInDirection(nodes, selectedNode, direction);
			if (node !== undefined) void run.selection.select({ kind: "node", node });
		} else if (event.key === "Enter" && graph.current !== null && selectedItem?.kind === "summary")
			toggleGroupOf(graph.current, selectedItem.vertices[0]);
		else if (event.key === "Enter" && selection !== null) run.selection.inspect(selection);
		else if (
			(event.key === "ContextMenu" || (event.key === "F10" && event.shiftKey)) &&
			selection !== null &&
			isTarget(selection)
		) {
			const box = containerRef.current?.getBoundingClientRect();
			const at = positionOf(selection);
			setMenu({ target: selection, x: (box?.x ?? 0) + at.x, y: (box?.y ?? 0) + at.y });
		} else return;
		event.preventDefault();
		event.stopPropagation();
	};

	const positionOf = (target: Target): Point => {
		if (target.kind === "message")
			return (
				scene.current?.messages.drawn.find(({ flight }) => isSameFlight(flight, target.flight))?.at ??
				fallbackMenuPosition
			);
		const layout = graph.current?.layout;
		const at =
			target.kind === "node" ? layout?.vertices[target.node] : layout && pointAlong(layout.routeOf(target.link), 0.5);
		return (at && graph.current?.toStage(at)) ?? fallbackMenuPosition;
	};
	/** Shift+press starts a lasso. Runs in the capture phase, so the graph never sees the event. */
	const onMouseDown = (event: ReactMouseEvent): void => {
		if (!event.shiftKey || event.button !== 0) return;
		const box = event.currentTarget.getBoundingClientRect();
		setLasso({ from: { x: event.clientX - box.x, y: event.clientY - box.y } });
		event.stopPropagation();
		event.preventDefault();
	};

	return (
		<section className="topology" aria-label={strings.stage.names.topology}>
			<div
				ref={containerRef}
				className="topology-graph"
				// biome-ignore lint/a11y/noNoninteractiveTabindex: the drawing supports arrow key navigation
				tabIndex={0}
				role="application"
				aria-label={labels.label}
				onKeyDown={onKeyDown}
				onMouseDownCapture={onMouseDown}
				onContextMenu={(event) => event.preventDefault()}
			/>
			<canvas ref={staticCanvas} className="topology-canvas" />
			<canvas ref={messageCanvas} className="topology-canvas" />
			{healAt !== null && <HealButton at={healAt} onPressed={() => containerRef.current?.focus()} />}
			{lasso !== null && <LassoLayer graph={graph} from={lasso.from} onDone={() => setLasso(null)} />}
			<div className="topology-prompt">
				{lasso !== null && <p className="lasso-hint">{labels.lassoHint}</p>}
				{lasso === null && picked.size > 0 && <p className="lasso-hint pick-hint">{labels.pickHint}</p>}
				{picked.size > 0 && <PartitionButtons picked={picked} />}
			</div>
			<div className="topology-bar">
				<Legend legend={legend} />
				<button
					type="button"
					className="button quiet lasso-button"
					aria-pressed={lasso !== null}
					title={labels.lassoHint}
					onClick={() => setLasso(lasso === null ? { from: null } : null)}
				>
					<Lasso size={17} aria-hidden="true" /> {labels.lasso}
				</button>
				{groups !== "none" && (
					<IconButton
						Icon={groups === "expanded" ? ChevronsDownUp : ChevronsUpDown}
						label={groups === "expanded" ? labels.collapseGroups : labels.expandGroups}
						onClick={() => graph.current?.expand(new Set(groups === "expanded" ? [] : run.plan.nodes.keys()))}
					/>
				)}
				<IconButton Icon={ZoomIn} label={labels.zoomIn} onClick={() => graph.current?.zoomBy(1.25)} />
				<IconButton Icon={ZoomOut} label={labels.zoomOut} onClick={() => graph.current?.zoomBy(0.8)} />
				<IconButton Icon={Maximize} label={labels.fit} onClick={() => graph.current?.fit()} />
				<IconButton Icon={Network} label={labels.layOut} onClick={() => graph.current?.arrange()} />
			</div>
			<ActionMenu app={app} run={run} menu={menu} onClose={() => setMenu(null)} />
		</section>
	);
}

function IconButton({
	Icon,
	label,
	onClick,
}: {
	readonly Icon: LucideIcon;
	readonly label: string;
	readonly onClick: () => void;
}): ReactElement {
	return (
		<button type="button" className="button quiet icon" aria-label={label} title={label} onClick={onClick}>
			<Icon size={18} aria-hidden="true" />
		</button>
	);
}

function PartitionButtons({ picked }: { readonly picked: ReadonlySet<number> }): ReactElement {
	const run = useRun();
	const command = partitionCommand(run.plan, picked);
	return (
		<>
			<button
				type="button"
				className="button primary"
				disabled={command === undefined}
				onClick={() => {
					if (command !== undefined) void run.command(command);
					run.selection.pick([]);
				}}
			>
				<Unplug size={17} aria-hidden="true" /> {labels.partitionPicked(picked.size)}
			</button>
			<button type="button" className="button" onClick={() => run.selection.pick([])}>
				<X size={16} aria-hidden="true" /> {labels.clearPicked}
			</button>
		</>
	);
}
