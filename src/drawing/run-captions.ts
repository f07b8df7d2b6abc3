/** Merges the captions of all services of a lab into the labels of the run screen and of exports. Pure. */

import type { ProjectionSnapshot } from "../shared/events/snapshot.ts";
import type { Traffic } from "../shared/events/traffic.ts";
import type { Plan } from "../shared/plan/plan.ts";
import type { FactEntry } from "../shared/projection/latest-facts.ts";
import { bad, captionEach } from "../shared/view/captions.ts";
import { longQueueMin } from "../shared/view/gauges.ts";
import { selectForPlan } from "../shared/view/select-for-plan.ts";
import type { Caption, CaptionProps, CaptionSource, Captions } from "../shared/view/view.ts";
import { outlineLab } from "./lab-outline.ts";
import { drawingLabels } from "./labels.ts";
import type { NodeLook, TopologyScene } from "./topology/topology-scene.ts";

export interface RunCaptions
	extends Pick<Captions, "byNode" | "whileStopped" | "linkNames" | "fill" | "conclusion" | "gauges">,
		Pick<Captions, "shelves" | "arrows" | "tiles" | "computer" | "screen" | "detailsOf"> {
	readonly flows?: Traffic["flows"] | undefined;
	readonly backlogs?: Traffic["backlogs"] | undefined;
}

type CaptionsByName = ReadonlyMap<string, CaptionSource>;

export interface CaptionedState extends Pick<CaptionProps, "skewsUs" | "isLoadKnown" | "programStates"> {
	readonly plan: Plan;
	/** The latest facts with the names of `captionFactNames`. */
	readonly facts: readonly FactEntry[];
	readonly cluster: ProjectionSnapshot;
	/** Undefined if the recording has no messages. */
	readonly traffic?: Traffic | undefined;
}

/** A timeline asks hundreds of times. */
const selections = new WeakMap<
	Plan,
	{ readonly sources: CaptionsByName; readonly selected: readonly CaptionSource[] }
>();

export function captionsForPlan(plan: Plan, sources: CaptionsByName): readonly CaptionSource[] {
	const cached = selections.get(plan);
	if (cached?.sources === sources) return cached.selected;
	const selected = selectForPlan(plan, sources.values());
	selections.set(plan, { sources, selected });
	return selected;
}

/** Indexes into the plan's names. */
export function captionFactNames(
	plan: Plan,
	sources: CaptionsByName,
	{ withTimeline = false } = {},
): readonly number[] {
	const factNames = new Set(
		captionsForPlan(plan, sources).flatMap(({ factNames: names, timelineFactNames = [] }) =>
			withTimeline ? [...names, ...timelineFactNames] : names,
		),
	);
	return plan.names.flatMap((name, index) => (factNames.has(name) ? [index] : []));
}

const isAlarming = ({ tone }: Caption): boolean => tone === "warning" || tone === "bad";

function captionProgramFailures({ nodes }: ProjectionSnapshot): ReadonlyMap<number, Caption> {
	const failures = nodes.map(({ programFailure }, node) => ({ node, failure: programFailure }));
	return captionEach(failures, ({ failure }) =>
		failure === undefined ? null : bad(drawingLabels.programFailures[failure]),
	);
}

function propsOf(state: CaptionedState): CaptionProps {
	const { plan, cluster } = state;
	return {
		...state,
		atUs: cluster.virtualUs,
		statusOf: (node) => cluster.nodes[node]?.status ?? "down",
		nameOf: ({ name }) => plan.names[name] ?? "",
	};
}

/** Labels the nodes that are up. The lab's own subject has the word, unless only another service reports trouble. */
function mergeByNode({ nodes }: ProjectionSnapshot, all: readonly Captions["byNode"][]): Captions["byNode"] {
	const upNodes = nodes.flatMap(({ status }, node) => (status === "up" ? [{ node }] : []));
	return captionEach(upNodes, ({ node }) => {
		const candidates = all.flatMap((byNode) => byNode.get(node) ?? []);
		return candidates.find(isAlarming) ?? candidates[0] ?? null;
	});
}

export interface NodeStates extends Pick<Captions, "byNode"> {
	readonly problem: string | undefined;
	readonly filled: readonly number[];
}

/** The words of a timeline, which has no gauges or shelves. */
export function readNodeStates(state: CaptionedState, sources: CaptionsByName): NodeStates {
	const props = propsOf(state);
	const all = captionsForPlan(state.plan, sources).map(
		(source) => source.readForTimeline?.(props) ?? source.read(props),
	);
	return {
		byNode: mergeByNode(
			state.cluster,
			all.map(({ byNode }) => byNode),
		),
		problem: all.find(({ conclusion }) => conclusion?.isProblem)?.conclusion?.text,
		filled: all.flatMap(({ fill }) => fill?.nodes ?? []),
	};
}

export function readCaptions(state: CaptionedState, sources: CaptionsByName): RunCaptions {
	const { plan, cluster, traffic } = state;
	const props = propsOf(state);
	const all = captionsForPlan(plan, sources).map((source) => source.read(props));
	const conclusions = all.flatMap(({ conclusion }) => conclusion ?? []);
	const gauges = new Map(
		all
			.toReversed()
			.flatMap((each) => each.gauges ?? [])
			.map((gauge) => [gauge.place, gauge]),
	);
	const shelves = new Map(all.flatMap((each) => each.shelves ?? []).map((shelf) => [shelf.place, shelf]));
	const places = outlineLab(plan, sources).places.filter(({ node }) => ["up", "paused"].includes(props.statusOf(node)));
	return {
		byNode: mergeByNode(
			cluster,
			all.map(({ byNode, besideGauges = byNode }) => besideGauges),
		),
		whileStopped: new Map([
			...all.toReversed().flatMap(({ whileStopped = [] }) => [...whileStopped]),
			...captionProgramFailures(cluster),
		]),
		linkNames: new Map(all.flatMap(({ linkNames = [] }) => [...linkNames])),
		fill: all[0]?.fill,
		gauges: places.flatMap(({ id }) => gauges.get(id) ?? []),
		shelves: outlineLab(plan, sources).shelves.flatMap(({ id }) => shelves.get(id) ?? []),
		arrows: all.flatMap(({ arrows = [] }) => arrows),
		tiles: all.find(({ tiles }) => tiles !== undefined)?.tiles,
		computer: all.find(({ computer }) => computer !== undefined)?.computer,
		screen: all.find(({ screen }) => screen !== undefined)?.screen,
		detailsOf: (node) => all.flatMap((each) => each.detailsOf?.(node) ?? []),
		flows: traffic?.flows,
		backlogs: traffic?.backlogs,
		conclusion:
			conclusions.find(({ isProblem }) => isProblem) ??
			all[0]?.conclusion ??
			conclusions.find(({ isReaction }) => isReaction),
	};
}

/** While a run plays, the captions can be a little older than the scene, so a node's state decides whether one applies. */
function captionOf({ state }: NodeLook, node: number, { byNode, whileStopped }: RunCaptions): NodeLook["caption"] {
	if (state === "off") return undefined;
	const isStopped = state === "down" || state === "booting" || state === "paused";
	const caption = (isStopped ? whileStopped : byNode)?.get(node);
	if (caption === undefined) return undefined;
	// A caption replaces the word for the state, which must not hide a fault.
	const text = isStopped || state === "slow" ? `${drawingLabels.nodeStates[state]}, ${caption.text}` : caption.text;
	if (state === "slow" && caption.tone !== "bad") return { text, tone: "warning" };
	return { text, tone: caption.tone === "plain" ? "soft" : caption.tone };
}

export function captionScene(scene: TopologyScene, captions: RunCaptions): TopologyScene {
	const { fill } = captions;
	const nodes = scene.nodes.map((look, node) => ({
		...look,
		caption: captionOf(look, node, captions),
		tile: captions.tiles?.get(node),
		isFilled: look.state === "down" ? undefined : fill?.nodes.includes(node),
	}));
	const links = scene.links.map((look, link) => {
		const name = captions.linkNames?.get(link);
		return look.state === "up" && name !== undefined ? { ...look, ...name, isNamed: true } : look;
	});
	return {
		...scene,
		nodes,
		links,
		legend: fill?.legend,
		flows: captions.flows,
		backlogs: captions.backlogs?.filter(({ length }) => length >= longQueueMin),
		gauges: captions.gauges,
		shelves: captions.shelves,
		arrows: captions.arrows,
		...(captions.computer && { computer: captions.computer }),
		...(captions.screen && { screen: captions.screen }),
	};
}
