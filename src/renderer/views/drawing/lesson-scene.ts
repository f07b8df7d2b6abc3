/** The topology's scene as a lesson shows it: with captions and highlights, and without latencies and queues. Pure. */
import { type LinkState, shapeForRole } from "../../../application/drawing/node-state.ts";
import {
	describeScene,
	hasOwnFault,
	type LinkLook,
	type NodeLook,
	type TopologyScene,
} from "../../../application/drawing/topology/topology-scene.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { formatThousands } from "../../../shared/units.ts";
import { describeUnserved } from "../../../shared/view/client-captions.ts";
import type { Captions } from "../../../shared/view/view.ts";
import type { RunState } from "../../features/explore/state/run-state.ts";
import { strings } from "../../strings.ts";
import { hasVisitors } from "./visitors.ts";

const labels = strings.lesson.drawing;
const linkStateLabels: { readonly [state in LinkState]?: string } = {
	cut: labels.cut,
	clogged: labels.held,
	oneWay: labels.oneWay,
};
/** A client's message rate is shown from this many per second. */
const shownRateMin = 10;

/** The lesson's word for the state, followed by the detour if there is one. */
function lessonFaultText({ state, text }: LinkLook): string {
	const [word, ...detour] = text.split(" · ");
	return [linkStateLabels[state] ?? word, ...detour].join(" · ");
}

export interface LessonSceneSource extends Pick<RunState, "nodeRoles" | "selection"> {
	readonly plan: Plan;
	readonly shown: NonNullable<RunState["shown"]>;
	/** Names and globs of nodes, and pairs of names for links. */
	readonly highlight: readonly string[];
	readonly captions: Captions | undefined;
	readonly hasLoad: boolean;
	/** Arrows are drawn over it, so working links are faint, and no rates are shown. */
	readonly isWalkthrough?: boolean;
}

export function describeLessonScene({
	plan,
	shown,
	nodeRoles,
	selection,
	highlight,
	captions,
	hasLoad,
	isWalkthrough = false,
}: LessonSceneSource): TopologyScene {
	const { view, clocks } = shown;
	const { vertexNames, nodesMatching } = planIndexOf(plan);
	const leaders = captions?.leaders ?? nodeRoles.leaders;
	const scene = describeScene({
		plan,
		view,
		nodeRoles: { ...nodeRoles, leaders },
		skewsUs: clocks.map(({ skewUs }) => skewUs),
	});
	const highlighted = new Set(highlight.flatMap((pattern) => nodesMatching(pattern)));
	// The bar of a website's visitors counts finished visits. A second number for the same second would contradict it.
	const showsRates = !hasVisitors(plan) && !isWalkthrough;
	const unserved = view.nodes.map(({ requests }) => describeUnserved(requests));
	const captionOf = (node: number, role: string): NodeLook["caption"] => {
		const caption = captions?.byNode.get(node) ?? (showsRates ? unserved[node] : null);
		const rate = view.nodes[node]?.messagesOutPerSecond ?? 0;
		if (caption) return { text: caption.text, tone: caption.tone === "plain" ? "soft" : caption.tone };
		return showsRates && shapeForRole(role) === "circle" && rate >= shownRateMin
			? { text: labels.perSecond(formatThousands(rate)), tone: "soft" }
			: undefined;
	};
	const nodes = scene.nodes.map((look, node) => ({
		...look,
		// Every node is still booting at time 0, which is not a fault.
		state: view.virtualUs === 0 ? "up" : look.state,
		loadRatio: hasLoad && !["circle", "diamond"].includes(shapeForRole(look.role)) ? look.loadRatio : null,
		queueLength: 0,
		suspicionCount: 0,
		// A lesson names these in its own words, or asks the student to find them.
		faults: undefined,
		skew: captions?.hidesSkew ? "" : look.skew,
		caption:
			view.virtualUs === 0 ||
			look.state === "up" ||
			look.state === "leader" ||
			captions?.byNode.get(node)?.outlastsCrash
				? captionOf(node, look.role)
				: undefined,
		// A service's own caption need not explain the warning.
		isUnserved: look.state === "up" && unserved[node] !== null && !captions?.byNode.has(node),
		isSelected: selection?.kind === "node" && selection.node === node,
		isMarked: highlighted.has(node),
		isDimmed: captions?.dimmed?.has(node) ?? false,
	}));
	const links = scene.links.map((look, link) => {
		const ends = [plan.links[link]?.a, plan.links[link]?.b].map((vertex) => vertexNames[vertex ?? -1]);
		return {
			...look,
			...(isWalkthrough && { isBackground: true }),
			text: hasOwnFault(look.state) && look.text !== "" ? lessonFaultText(look) : "",
			isSelected: selection?.kind === "link" && selection.link === link,
			isMarked: highlight.includes(ends.join(" ")) || highlight.includes(ends.toReversed().join(" ")),
		};
	});
	return { ...scene, nodes, links };
}
