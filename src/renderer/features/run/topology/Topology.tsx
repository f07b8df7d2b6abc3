/**
 * The topology view: nodes, flows and messages in flight, with the fault tools, context menus and keyboard navigation.
 * The nodes panel offers the same actions.
 */

import {
	type KeyboardEvent,
	type PointerEvent,
	type ReactElement,
	type SyntheticEvent,
	useCallback,
	useEffect,
	useId,
	useRef,
	useState,
} from "react";
import type { Point } from "../../../../drawing/geometry/points.ts";
import { offSparesIn } from "../../../../drawing/topology/spare-tiles.ts";
import { sparesOf } from "../../../../shared/plan/spares.ts";
import { frameScheduler } from "../../../drawing/page-frames.ts";
import { useApp, useRun } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { captionFeedOf } from "../../../views/caption-feed.ts";
import { ActionMenu } from "../actions/ActionMenu.tsx";
import type { MenuAnchor } from "../actions/perform-action.ts";
import { type TimerDrawing, TimerFeed } from "../state/feeds/timer-feed.ts";
import { Announcement, ToolBar } from "../tools/ToolBar.tsx";
import { PartitionPrompt, ToolHint } from "../tools/ToolHint.tsx";
import { useClockNode, useTool } from "../tools/use-tool.ts";
import { AimMarker } from "./AimMarker.tsx";
import { ComparedOverlay } from "./ComparedOverlay.tsx";
import type { DrawingPair } from "./drawing-pair.ts";
import { TopologyGraph } from "./graph.ts";
import { Key } from "./Key.tsx";
import { handleKey, stepAim } from "./keyboard-input.ts";
import { Lasso } from "./Lasso.tsx";
import { layoutRegistry } from "./layout-registry.ts";
import { listenToPointer, onPointerLeft } from "./pointer-input.ts";
import { StopBubble } from "./StopBubble.tsx";
import { type Overlay, Scene } from "./scene.ts";
import type { TopologyView } from "./topology-view.ts";
import { ViewMenu } from "./ViewMenu.tsx";
import { savedView, saveView } from "./view-cache.ts";
import { WallLabel } from "./WallLabel.tsx";
import "./topology.css";

const emptyOverlay: Overlay = {
	legend: { key: [], notable: [], ordinary: [] },
	healAt: null,
	groups: "none",
	hasHiddenNodes: false,
	showsWiring: false,
	showsRacks: false,
	isOversized: false,
	work: [],
};

interface TopologyProps {
	/** Set for the two drawings of a comparison, which have no controls of their own. */
	readonly pair?: DrawingPair;
}

export function Topology({ pair }: TopologyProps): ReactElement {
	const app = useApp();
	const run = useRun();
	const tool = useTool();
	const clockNode = useClockNode();
	const hasHint = tool.kind !== "select" && clockNode === null;
	const side = run.sharedRange?.isLeading === false ? 1 : 0;
	const hintId = useId();
	const containerRef = useRef<HTMLDivElement>(null);
	const staticCanvas = useRef<HTMLCanvasElement>(null);
	const messageCanvas = useRef<HTMLCanvasElement>(null);
	const [view, setView] = useState<TopologyView | null>(null);
	const [menu, setMenu] = useState<MenuAnchor | null>(null);
	const [lassoStart, setLassoStart] = useState<Point | null>(null);
	const [overlay, setOverlay] = useState<Overlay>(emptyOverlay);
	const endLasso = useCallback(() => setLassoStart(null), []);

	useEffect(() => {
		const container = containerRef.current;
		if (container === null || staticCanvas.current === null || messageCanvas.current === null) return;
		const onMoved = (positions: ReadonlyMap<number, Point>): void => run.arrangement.setPositions(positions);
		const topology = new TopologyGraph({
			container,
			plan: run.plan,
			offSpares: run.state.shown === null ? sparesOf(run.plan) : offSparesIn(run.state.shown.view),
			...(pair?.startOf(side) ?? { view: savedView(run.state.run.session), positions: run.state.positions }),
			layOutCompared: pair && ((shown, size) => pair.layOut(side, shown, size)),
			onMoved,
			onChange: () => {
				frameScheduler.wake();
				pair?.mirror(side);
			},
		});
		const painter = new Scene(run, topology, {
			staticLayer: staticCanvas.current,
			messageLayer: messageCanvas.current,
			onOverlayChanged: setOverlay,
		});
		// The observer reports too late for the first frame.
		painter.resize();
		const openMenu =
			pair !== undefined && side === 1 ? (anchor: MenuAnchor) => pair.openMenuFromRight(anchor) : setMenu;
		const mounted = { app, run, container, graph: topology, scene: painter, openMenu };
		const leavePair = pair?.mount(side, mounted);
		listenToPointer(mounted);
		setView(mounted);
		const unregisterLayout = layoutRegistry.register(run.id, () => (offSpares) => topology.layoutWith(offSpares));
		const unregisterDrawing = frameScheduler.register(painter);
		const unsubscribes = [
			run.store,
			run.selection.tools,
			run.story.store,
			run.programSteps.store,
			captionFeedOf(run),
		].map((store) => store.subscribe(frameScheduler.wake));
		const timerFeed = new TimerFeed(run);
		timerFeed.store.subscribe(() => {
			painter.setTimers(timerFeed.store.get().timers);
			frameScheduler.wake();
		});
		// The half-sized drawings of a comparison have no room for the timers.
		const timerDrawing: TimerDrawing = {
			showsTimers: () => topology.layout.kind !== "racks" || run.story.store.get().open !== null,
			subscribe: (onChange) => run.story.store.subscribe(onChange),
		};
		const stopTimerFeed = run.state.mode !== "comparing" ? timerFeed.start(timerDrawing) : undefined;
		const resizeObserver = new ResizeObserver(() => {
			painter.resize();
			topology.resize();
		});
		resizeObserver.observe(container);
		return () => {
			stopTimerFeed?.();
			unregisterDrawing();
			for (const unsubscribe of unsubscribes) unsubscribe();
			resizeObserver.disconnect();
			leavePair?.();
			if (pair === undefined) saveView(run.state.run.session, topology.view);
			unregisterLayout();
			topology.core.destroy();
		};
	}, [app, run, pair, side]);

	// The scene shows each program's state at its node.
	useEffect(() => (run.programNodes.length > 0 ? run.programSteps.watch() : undefined), [run]);

	const armed = useStore(run.selection.tools, (state) => state.armed);
	// After the render, because the menu that armed the tool holds the focus until it has closed.
	useEffect(() => {
		if (view?.run !== run || armed.kind === "select") return;
		view.container.focus({ preventScroll: true });
		// The focus is visible if the user came by keyboard.
		if (view.container.matches(":focus-visible")) stepAim(view, 0);
	}, [run, view, armed]);

	const onKeyDown = (event: KeyboardEvent): void => {
		if (view === null || !handleKey(view, event)) return;
		event.preventDefault();
		event.stopPropagation();
	};
	/** With another tool, Shift keeps that tool. */
	const startsLasso = (isShiftDown: boolean): boolean =>
		armed.kind === "partition" || (isShiftDown && armed.kind === "select");
	/** Runs in the capture phase. Preventing the default suppresses the mouse events that the graph listens to. */
	const onPointerDown = (event: PointerEvent<HTMLElement>): void => {
		if (event.button !== 0 || !event.isPrimary || side === 1 || !startsLasso(event.shiftKey)) return;
		const box = event.currentTarget.getBoundingClientRect();
		setLassoStart({ x: event.clientX - box.x, y: event.clientY - box.y });
		event.stopPropagation();
		event.preventDefault();
	};
	const onTouchStart = (event: SyntheticEvent): void => {
		if (startsLasso(false)) event.stopPropagation();
	};

	return (
		<section className="topology" aria-label={strings.tabs.topology}>
			{pair === undefined ? <ToolBar /> : <Announcement />}
			<div
				ref={containerRef}
				className="topology-graph"
				data-tool={tool.kind}
				// biome-ignore lint/a11y/noNoninteractiveTabindex: the drawing supports arrow key navigation
				tabIndex={0}
				role="application"
				aria-label={strings.topology.label}
				aria-describedby={hasHint ? hintId : undefined}
				onKeyDown={onKeyDown}
				onPointerDownCapture={onPointerDown}
				onTouchStartCapture={onTouchStart}
				onMouseLeave={() => view !== null && onPointerLeft(view)}
				onContextMenu={(event) => event.preventDefault()}
			/>
			<canvas ref={staticCanvas} className="topology-canvas" />
			<canvas ref={messageCanvas} className="topology-canvas" />
			{hasHint && <ToolHint tool={tool} id={hintId} showsRacks={overlay.showsRacks} />}
			<PartitionPrompt onDone={() => containerRef.current?.focus()} />
			{view !== null && (
				<>
					{overlay.healAt !== null && <WallLabel view={view} tool={tool} at={overlay.healAt} />}
					<AimMarker view={view} tool={tool} />
					<StopBubble view={view} />
					{lassoStart !== null && <Lasso view={view} from={lassoStart} onDone={endLasso} />}
					{pair === undefined ? (
						<>
							<Key overlay={overlay} />
							<ViewMenu view={view} overlay={overlay} />
						</>
					) : (
						<ComparedOverlay pair={pair} side={side} view={view} overlay={overlay} />
					)}
				</>
			)}
			<ActionMenu app={app} run={run} menu={menu} onClose={() => setMenu(null)} />
		</section>
	);
}
