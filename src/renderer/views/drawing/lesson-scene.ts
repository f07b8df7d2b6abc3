/** The topology's scene as a lesson shows it: with captions and highlights, and without latencies. Pure. */

import type { LinkState } from "../../../drawing/node-state.ts";
import { captionScene, type RunCaptions } from "../../../drawing/run-captions.ts";
import {
	describeScene,
	hasOwnFault,
	type LinkLook,
	type NodeLook,
	type TopologyScene,
} from "../../../drawing/topology/topology-scene.ts";
import { descriptors } from "../../../shared/command/command.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { describeUnserved } from "../../../shared/view/client-captions.ts";
import type { Caption, Captions } from "../../../shared/view/view.ts";
import type { RunState } from "../../features/run/state/run-state.ts";
import { strings } from "../../strings.ts";
import { hasVisitors } from "./visitors.ts";

const labels = strings.lesson.drawing;
const linkStateLabels: { readonly [state in LinkState]?: string } = {
	cut: labels.cut,
	clogged: labels.held,
	oneWay: labels.oneWay,
};

/** The lesson's word for the state, followed by the detour if there is one. */
function lessonFaultText({ state, text }: LinkLook): string {
	const [word, ...detour] = text.split(" · ");
	return [linkStateLabels[state] ?? word, ...detour].join(" · ");
}

export interface LessonSceneSource extends Pick<RunState, "nodeRoles" | "selection" | "selectedToken"> {
	readonly plan: Plan;
	readonly shown: NonNullable<RunState["shown"]>;
	/** Names and globs of nodes, pairs of names for links, and the keys of tokens. */
	readonly highlight: readonly string[];
	/** As on the run screen. */
	readonly labCaptions: RunCaptions;
	readonly captions?: Captions | undefined;
	readonly hidesLoad?: boolean;
	readonly hidesRates?: boolean;
	readonly framedNodes?: readonly number[] | undefined;
	readonly hidesFailedDrives?: boolean;
	/** Its messages are drawn over the scene, so working links are faint, and nothing else shows what is sent. */
	readonly isWalkthrough?: boolean;
}

/** For a drawing that says nothing about the state of services. */
export const noCaptions: Captions = { byNode: new Map(), shelves: [], arrows: [], tiles: new Map() };

function mergeCaptions({ labCaptions, captions, hidesLoad, isWalkthrough }: LessonSceneSource): RunCaptions {
	const arrows = captions?.arrows ?? labCaptions.arrows;
	return {
		...labCaptions,
		fill: (captions ?? labCaptions).fill,
		gauges: captions?.gauges ?? labCaptions.gauges,
		shelves: captions?.shelves ?? labCaptions.shelves,
		tiles: captions?.tiles ?? labCaptions.tiles,
		arrows: isWalkthrough ? arrows?.filter(({ kind }) => kind !== "transfer" && kind !== "follow") : arrows,
		flows: isWalkthrough || hidesLoad ? undefined : labCaptions.flows,
	};
}

function withoutFailedDrives(faults: NodeLook["faults"]): NodeLook["faults"] {
	const others = faults?.filter((fault) => fault !== descriptors.failDrive.active?.nodeLabel);
	return others?.length === 0 ? undefined : others;
}

export function describeLessonScene(source: LessonSceneSource): TopologyScene {
	const { plan, shown, nodeRoles, selection, highlight, captions, isWalkthrough = false } = source;
	const { view, clocks } = shown;
	const { vertexNames, nodesMatching } = planIndexOf(plan);
	const leaders = captions?.leaders ?? nodeRoles.leaders;
	const skewsUs = clocks.map(({ skewUs }) => skewUs);
	const bare = describeScene({ plan, view, nodeRoles: { ...nodeRoles, leaders }, skewsUs });
	// Every node is still booting at time 0, which is not a fault.
	const started = bare.nodes.map(
		(look): NodeLook => (view.virtualUs === 0 && look.state !== "off" ? { ...look, state: "up" } : look),
	);
	const scene = captionScene({ ...bare, nodes: started }, mergeCaptions(source));
	const highlighted = new Set(highlight.flatMap((pattern) => nodesMatching(pattern)));
	// A flow counts a client's errors, as does the bar of a website's visitors. A second number would contradict them.
	const troubleOf = (node: number): Caption | null =>
		scene.flows?.some(({ from }) => from === node) ? null : describeUnserved(view.nodes[node]?.requests);
	const showsErrors = !hasVisitors(plan) && !isWalkthrough;
	const captionOf = ({ state, caption: ofLab }: NodeLook, node: number): NodeLook["caption"] => {
		if (captions === undefined) return ofLab;
		const own = (captions.besideGauges ?? captions.byNode).get(node);
		const caption = own ?? (showsErrors ? troubleOf(node) : null);
		if (caption === null || !(state === "up" || state === "leader" || caption.outlastsCrash)) return undefined;
		return { text: caption.text, tone: caption.tone === "plain" ? "soft" : caption.tone };
	};
	const nodes = scene.nodes.map((look, node) => ({
		...look,
		...(source.hidesFailedDrives && { faults: withoutFailedDrives(look.faults) }),
		suspicionCount: 0,
		hasRestarted: false,
		// Lessons about time show the readings in their own tables.
		clock: undefined,
		skew: captions?.hidesSkew ? "" : look.skew,
		caption: captionOf(look, node),
		// A service's own caption need not explain the warning.
		isUnserved: look.state === "up" && captions?.byNode.has(node) === false && troubleOf(node) !== null,
		isSelected: selection?.kind === "node" && selection.node === node,
		isMarked: highlighted.has(node),
	}));
	const links = scene.links.map((look, link) => {
		const ends = [plan.links[link]?.a, plan.links[link]?.b].map((vertex) => vertexNames[vertex ?? -1]);
		return {
			...look,
			...(isWalkthrough && { isBackground: true }),
			text: hasOwnFault(look.state) && look.text !== "" ? lessonFaultText(look) : look.isNamed ? look.text : "",
			isSelected: selection?.kind === "link" && selection.link === link,
			isMarked: highlight.includes(ends.join(" ")) || highlight.includes(ends.toReversed().join(" ")),
		};
	});
	const shelves = scene.shelves?.map((shelf) => ({
		...shelf,
		tokens: shelf.tokens.map((token) =>
			token.key !== undefined && highlight.includes(token.key) ? { ...token, isMarked: true } : token,
		),
	}));
	return {
		...scene,
		nodes,
		links,
		shelves,
		hidesRates: source.hidesRates,
		framedNodes: source.framedNodes,
		selectedToken: source.selectedToken,
	};
}
