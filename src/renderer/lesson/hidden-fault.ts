/**
 * A fault that the student has to find. Until then, the page shows the run as if there were no faults at all: its marks, nodes
 * and links look as usual. What the fault causes can be seen, such as messages without answers.
 */
import { asksForHiddenFault } from "../../shared/lesson/selection.ts";
import type { RunController } from "../state/run-controller.ts";
import type { RunState } from "../state/run-state.ts";
import type { Store } from "../state/store.ts";
import { isPredictionOpen, type LessonState } from "./lesson-state.ts";

/** The lesson still asks for the fault of its run. In an assignment it always does, because answers can be changed. */
export function isFaultHidden({ lesson, progress, run, isAssigned }: Pick<LessonState, "isAssigned" | "lesson" | "progress" | "run">): boolean {
	if (run?.controller.plan.hiddenFaults === undefined) return false;
	const closed = new Set(progress.flatMap(({ blocks }) => blocks.filter(({ status }) => status !== "open").map(({ key }) => key)));
	return lesson.steps.some(({ blocks }) => blocks.some((block) => "id" in block && asksForHiddenFault(block) && (isAssigned || !closed.has(block.id))));
}

/** Other tools would give away what the student has to find out. */
export const wouldTellMore = (state: LessonState): boolean => isPredictionOpen(state) || isFaultHidden(state);

type InstantView = NonNullable<RunState["shown"]>;

function withoutFaults(instant: InstantView | null): InstantView | null {
	if (instant === null) return null;
	const { view } = instant;
	const nodes = view.nodes.map((node) => ({ ...node, status: "up", factorMilli: 1_000, crashes: 0, lastError: "", lastErrorUs: -1 }) as const);
	const links = view.links.map((link) => ({ ...link, forward: "up", backward: "up", changes: [] }) as const);
	return { ...instant, view: { ...view, nodes, links, partition: null, faults: [] }, checks: [] };
}

/** Keeps what it made of a value as long as the value is the same, so that nothing is drawn again. */
function remembering<From, To>(make: (from: From) => To): (from: From) => To {
	let known: { readonly from: From; readonly to: To } | null = null;
	return (from) => {
		if (known === null || known.from !== from) known = { from, to: make(from) };
		return known.to;
	};
}

const concealed = new WeakMap<RunController, RunController>();

/** The same run for drawings, without its faults. */
export function withoutHiddenFault(controller: RunController): RunController {
	const known = concealed.get(controller);
	if (known !== undefined) return known;
	const [present, shown, listed] = [remembering(withoutFaults), remembering(withoutFaults), remembering(withoutFaults)];
	const stateOf = remembering(
		(state: RunState): RunState => ({
			...state,
			present: present(state.present),
			shown: shown(state.shown),
			listed: listed(state.listed),
			nodeRoles: { ...state.nodeRoles, suspectedBy: new Map() },
			marks: [],
			marksOmitted: 0,
			lines: [],
		}),
	);
	const store: Pick<Store<RunState>, "get" | "subscribe"> = { get: () => stateOf(controller.store.get()), subscribe: controller.store.subscribe };
	const drawn = new Proxy(controller, {
		get(target, key) {
			if (key === "store") return store;
			if (key === "state") return store.get();
			const value: unknown = Reflect.get(target, key, target);
			return typeof value === "function" ? value.bind(target) : value;
		},
	});
	concealed.set(controller, drawn);
	return drawn;
}
