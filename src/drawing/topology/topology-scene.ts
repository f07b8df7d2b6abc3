/** What a topology shows at one time: the state of each node and link, independent of the layout. Plain data. Pure. */

import { commandKinds, descriptors } from "../../shared/command/command.ts";
import { required } from "../../shared/errors.ts";
import { labDriftPpm } from "../../shared/events/clock-steps.ts";
import type { LinkSide, LinkView, NodeView, ProjectionSnapshot } from "../../shared/events/snapshot.ts";
import type { Backlog, Flow } from "../../shared/events/traffic.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { planIndexOf } from "../../shared/plan/plan-index.ts";
import type { ConeSide } from "../../shared/projection/causal-cone.ts";
import {
	isConsideredDead,
	isSuspectedByMost,
	type NodeRoles,
	noNodeRoles,
	type Suspicion,
} from "../../shared/projection/node-roles.ts";
import { programNodesOf } from "../../shared/projection/program-nodes.ts";
import { Projection } from "../../shared/projection/projection.ts";
import { linksOfRoute } from "../../shared/projection/routes.ts";
import { skewText } from "../../shared/time-text.ts";
import type { ComputerState } from "../../shared/view/computer.ts";
import type { FilmScreen } from "../../shared/view/film-screen.ts";
import type { Gauge } from "../../shared/view/outline.ts";
import type { Arrow, SelectedToken, Shelf, Token } from "../../shared/view/shelves.ts";
import type { LegendEntry, LinkName, Tone } from "../../shared/view/view.ts";
import { drawingLabels } from "../labels.ts";
import {
	estimateQueueLength,
	type LinkState,
	linkStateOf,
	type NodeState,
	nodeStateOf,
	shapeForRole,
} from "../node-state.ts";
import { displayName } from "./item-sizes.ts";
import { linkTexts } from "./link-labels.ts";
import { busyRole } from "./topology-model.ts";

/** Ways in which a node or link stands out. */
export interface Emphasis {
	readonly isSelected?: boolean;
	/** Picked for a partition, or pointed out by a lesson. */
	readonly isMarked?: boolean;
	readonly isDimmed?: boolean;
	/** Its side of the selected event's causal cone. */
	readonly cone?: ConeSide | undefined;
}

export interface NodeLook extends Emphasis {
	readonly name: string;
	readonly role: string;
	readonly state: NodeState;
	/** Replaces the word "leader". */
	readonly leaderTitle?: string | undefined;
	/** Rounded to percent; null if no load is shown. */
	readonly loadRatio: number | null;
	readonly queueLength: number;
	readonly suspicionCount: number;
	/** Who suspects it: a name, or such as "4 of 5". */
	readonly suspectedBy?: string | undefined;
	/** All of them consider it dead. */
	readonly isConsideredDead?: boolean;
	/** Offset of its clock, after any synchronisation; empty if there is none. */
	readonly skew: string;
	/** Its time of day in whole tenths of a second, while the drawing shows the clocks. */
	readonly clock?: { readonly timeUs: number; readonly drift?: "fast" | "slow" } | undefined;
	/** Of a node that is too small for a caption: solid or hollow. The scene's legend says what that means. */
	readonly isFilled?: boolean | undefined;
	/** Of a node that is drawn as a tile. */
	readonly tile?: Pick<Token, "state" | "hue" | "legend"> | undefined;
	/** A running client that gets no answers. Its caption says so, and it has no badge. */
	readonly isUnserved?: boolean;
	/** It is running, but most of the requests that it gets or makes fail. */
	readonly isFailing?: boolean;
	/** Its active faults that `state` does not show, such as "disk full"; absent if there are none. */
	readonly faults?: readonly string[] | undefined;
	/** It came back a short while ago, which may explain damage that has no other visible cause. */
	readonly hasRestarted?: boolean;
	/** For a drawing without a run. */
	readonly hidesState?: boolean;
	/** Replaces the word for the state. */
	readonly caption?: { readonly text: string; readonly tone: Tone | "soft" } | undefined;
	/** The state of a user's program: fields separated by " · ", of which as many are shown as fit. */
	readonly programState?: string | undefined;
}

/** From the best. A message can cross in the first two. */
export const directionStates = ["up", "changed", "clogged", "lossy", "blocked", "cut"] as const;
export type DirectionState = (typeof directionStates)[number];

export interface LinkLook extends Emphasis {
	/** Sums up both directions. */
	readonly state: LinkState;
	/** From end a to end b. */
	readonly forward: DirectionState;
	readonly backward: DirectionState;
	readonly text: string;
	/** The text says what the link is for, instead of its latency. */
	readonly isNamed?: boolean;
	readonly problem?: LinkName["problem"];
	/** A tool or a menu points at it. */
	readonly isAimedAt?: boolean;
	/** Drawn faintly while it is up. */
	readonly isBackground?: boolean;
}

/** A link direction that messages take because another link is cut. */
export interface DetourHop {
	readonly link: number;
	readonly isBackward: boolean;
}

export interface TopologyScene {
	readonly nodes: readonly NodeLook[];
	readonly links: readonly LinkLook[];
	readonly detours: readonly DetourHop[];
	readonly partition: ProjectionSnapshot["partition"];
	/** Undefined if the recording has no messages. */
	readonly flows?: readonly Flow[] | undefined;
	/** The flows have no numbers. */
	readonly hidesRates?: boolean | undefined;
	/** A lesson draws frames around these nodes, which must not cut through a label. */
	readonly framedNodes?: readonly number[] | undefined;
	readonly backlogs?: readonly Backlog[] | undefined;
	readonly gauges?: readonly Gauge[] | undefined;
	readonly shelves?: readonly Shelf[] | undefined;
	readonly arrows?: readonly Arrow[] | undefined;
	readonly computer?: ComputerState | undefined;
	/** Not part of the drawing: exports show it beside it. */
	readonly screen?: FilmScreen;
	readonly selectedToken?: SelectedToken | undefined;
	/** Painted under a drawing whose nodes are too small for captions. */
	readonly legend?: readonly LegendEntry[] | undefined;
	/** Under a story: only links with a fault of their own are drawn, and the names of dimmed nodes fade too. */
	readonly isQuiet?: boolean;
}

export interface SceneSource {
	readonly plan: Plan;
	readonly view: ProjectionSnapshot;
	readonly nodeRoles: NodeRoles;
	/** Clock skew of each node; empty if unknown. */
	readonly skewsUs: readonly number[];
	/** False if `view` comes from a log without CPU events, where every load reads 0. */
	readonly isLoadKnown?: boolean;
	/** Shows the time of every node even if all clocks are right. */
	readonly showsClocks?: boolean;
}

/** A role shows load bars while one of its nodes has this much. */
const shownLoadRatioMin = 0.02;
/** With more faulty links, only their marks are drawn. */
const namedFaultsMax = 3;
const denseLinksMin = 24;
const clockTickUs = 100_000;
const restartShownUs = 10_000_000;

/** A fault of the link itself. The boundary explains the links that a partition blocks. */
export const hasOwnFault = (state: LinkState): boolean => state !== "up" && state !== "changed" && state !== "blocked";

/** Whether a group is down as a whole. Its spares that are off do not count. */
export function isGroupDown(nodes: readonly number[], scene: TopologyScene): boolean {
	const states = nodes.map((node) => scene.nodes[node]?.state).filter((state) => state !== "off");
	return states.length > 0 && states.every((state) => state === "down");
}

function directionState(view: LinkView, direction: LinkSide): DirectionState {
	const isChanged = Object.keys(view.overrides?.[direction] ?? {}).length > 0;
	return view[direction] === "up" && isChanged ? "changed" : view[direction];
}

function detourHops(plan: Plan, links: readonly LinkView[]): readonly DetourHop[] {
	const hops = new Map<string, DetourHop>();
	for (const { route } of links.flatMap(({ detours = [] }) => detours))
		for (const [hop, link] of linksOfRoute(plan, route).entries()) {
			const isBackward = plan.links[link]?.b === route[hop];
			hops.set(`${link} ${isBackward}`, { link, isBackward });
		}
	return [...hops.values()];
}

/** Such as "cut · detour via lan". */
function faultText(plan: Plan, link: number, view: LinkView): string {
	const { vertexNames } = planIndexOf(plan);
	const state = drawingLabels.linkStates[linkStateOf(view)];
	const ends = plan.links[link];
	const via = view.detours?.[0]?.route.slice(1, -1).find((vertex) => vertex !== ends?.a && vertex !== ends?.b);
	return via === undefined ? state : `${state} · ${drawingLabels.via(displayName(vertexNames[via] ?? ""))}`;
}

function suspecterText({ nodes }: Plan, { by, observerCount }: Suspicion): string {
	return by.length === 1
		? (nodes[required(by[0], "a suspecter")]?.name ?? "")
		: drawingLabels.someOf(by.length, observerCount);
}

const labelledKinds = commandKinds.filter((kind) => descriptors[kind].active?.nodeLabel !== undefined);

function otherFaults(plan: Plan, node: number, view: NodeView, state: NodeState): Pick<NodeLook, "faults"> {
	const faults = labelledKinds.flatMap((kind) => {
		const { node: findOnNode, nodeLabel, isListedWhileDown } = descriptors[kind].active ?? {};
		if (findOnNode === undefined || nodeLabel === undefined || kind === state) return [];
		if ((state === "down" && !isListedWhileDown) || findOnNode({ plan, node, view }).length === 0) return [];
		return nodeLabel;
	});
	return faults.length === 0 ? {} : { faults };
}

/** How far the time that a node uses is from simulation time. */
export const clockErrorUs = (node: number, skewUs: number, { clockCorrectionsUs }: NodeRoles): number =>
	skewUs + (clockCorrectionsUs?.get(node) ?? 0);

/** Gives every running node its time, if that is asked for or any clock is wrong. */
function withClocks(looks: readonly NodeLook[], source: SceneSource): readonly NodeLook[] {
	const { plan, view, nodeRoles, skewsUs, showsClocks } = source;
	const driftOf = (node: number): "fast" | "slow" | undefined => {
		const driftPpm = view.nodes[node]?.hardware?.driftPpm ?? 0;
		if (driftPpm === 0 || driftPpm === labDriftPpm(node, plan)) return undefined;
		return driftPpm > 0 ? "fast" : "slow";
	};
	const isRunning = ({ state }: NodeLook): boolean => state !== "down" && state !== "off";
	const isWrong = (look: NodeLook, node: number): boolean =>
		isRunning(look) && (look.skew !== "" || driftOf(node) !== undefined);
	if (!showsClocks && !looks.some(isWrong)) return looks;
	return looks.map((look, node) => {
		const skewUs = skewsUs[node];
		if (skewUs === undefined || !isRunning(look)) return look;
		const exactUs = view.virtualUs + clockErrorUs(node, skewUs, nodeRoles);
		const drift = driftOf(node);
		return { ...look, clock: { timeUs: Math.floor(exactUs / clockTickUs) * clockTickUs, ...(drift && { drift }) } };
	});
}

export function describeScene(source: SceneSource): TopologyScene {
	const { plan, view, nodeRoles, skewsUs, isLoadKnown = true } = source;
	const busyRoles = new Set([
		busyRole,
		...view.nodes.flatMap(({ role, utilisationRatio }) => (utilisationRatio >= shownLoadRatioMin ? [role] : [])),
	]);
	const nodes = view.nodes.map((nodeView, node): NodeLook => {
		const { name, role, utilisationRatio, restartedUs } = nodeView;
		const isOff = nodeView.status === "off";
		const suspicionCount = isOff ? 0 : (nodeRoles.suspicionCounts.get(node) ?? 0);
		const suspicion = suspicionCount === 0 ? undefined : nodeRoles.suspicions?.get(node);
		const isDead = isConsideredDead(nodeRoles, node);
		const skewUs = skewsUs[node];
		const errorUs = skewUs === undefined ? 0 : clockErrorUs(node, skewUs, nodeRoles);
		const state = nodeStateOf(nodeView, {
			isLeader: nodeRoles.leaders.has(node),
			isSuspected: isSuspectedByMost(nodeRoles, node),
			isDead,
		});
		const hasLoad =
			isLoadKnown &&
			nodeView.hasRates &&
			(shapeForRole(role) === "circle" ? utilisationRatio >= shownLoadRatioMin : busyRoles.has(role));
		const hasRestarted =
			nodeView.status === "up" && restartedUs !== undefined && view.virtualUs - restartedUs < restartShownUs;
		return {
			name,
			role,
			state,
			leaderTitle: state === "leader" ? nodeRoles.leaderTitles?.get(node) : undefined,
			loadRatio: hasLoad ? Math.round(utilisationRatio * 100) / 100 : null,
			queueLength: estimateQueueLength(nodeView),
			suspicionCount,
			suspectedBy: suspicion && suspecterText(plan, suspicion),
			...otherFaults(plan, node, nodeView, state),
			...(hasRestarted && { hasRestarted }),
			...(isDead && { isConsideredDead: true }),
			skew: state === "down" || isOff ? "" : skewText(errorUs),
		};
	});
	const texts = linkTexts(plan, view.links);
	const namesFaults = view.links.filter((link) => hasOwnFault(linkStateOf(link))).length <= namedFaultsMax;
	// In a dense lab, the links between programs matter more than those to clients and stores.
	const programNodes = new Set(plan.links.length >= denseLinksMin ? programNodesOf(plan) : []);
	const isBackground = ({ a, b }: Plan["links"][number]): boolean =>
		programNodes.size > 1 && !(programNodes.has(a) && programNodes.has(b));
	const links = view.links.map((linkView, link): LinkLook => {
		const state = linkStateOf(linkView);
		const isUsable = state === "up" || state === "changed";
		const text = hasOwnFault(state) && namesFaults ? faultText(plan, link, linkView) : "";
		const look = {
			state,
			forward: directionState(linkView, "forward"),
			backward: directionState(linkView, "backward"),
			text: isUsable ? (texts[link] ?? "") : text,
		};
		return state === "up" && isBackground(required(plan.links[link], "a link"))
			? { ...look, text: "", isBackground: true }
			: look;
	});
	const detours = detourHops(plan, view.links);
	return { nodes: withClocks(nodes, source), links, detours, partition: view.partition };
}

/** The cluster before its first event: by default, every node but the spares is about to boot. */
export function describeStartingScene(plan: Plan, status: "booting" | "up" = "booting"): TopologyScene {
	const view = new Projection(plan).snapshot();
	const nodes = view.nodes.map((node) => (node.status === "off" ? node : { ...node, status }));
	return describeScene({ plan, view: { ...view, nodes }, nodeRoles: noNodeRoles, skewsUs: [] });
}
