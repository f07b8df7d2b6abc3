/**
 * Masks a fault that the student has to find: the run is drawn without fault marks, and with healthy nodes, clocks and
 * links. Symptoms, such as unanswered messages, stay visible.
 */

import { noNodeFaults } from "../../../shared/events/node-faults.ts";
import { ratePeriodAt, unchangedHardware } from "../../../shared/events/snapshot.ts";
import { hasOpenFaultQuestion } from "../../../teaching/lesson/fault-questions.ts";
import type { BlockOf } from "../../../teaching/lesson/lesson.ts";
import type { Store } from "../../state/store.ts";
import type { RunController } from "../run/state/run-controller.ts";
import type { RunState } from "../run/state/run-state.ts";
import { isPredictionOpen, type LessonState } from "./state/lesson-state.ts";

/**
 * Whether a question about the run's hidden fault is still open. Always true for such a lesson in an assignment, where
 * answers can be changed.
 */
export function isFaultHidden({
	lesson,
	progress,
	run,
	isAssigned,
}: Pick<LessonState, "isAssigned" | "lesson" | "progress" | "run">): boolean {
	if (run?.controller.plan.hiddenFaults === undefined) return false;
	return hasOpenFaultQuestion(lesson, isAssigned ? [] : progress);
}

/**
 * Whether opening the run in the full workspace ("Explore with all tools") would reveal the answer to an open question.
 */
export const wouldRevealAnswer = (state: LessonState): boolean => isPredictionOpen(state) || isFaultHidden(state);

/** A timeline reads the log itself, where no mask hides the fault. The cluster is drawn in its place. */
export function withoutEventLog({ hasTimeline: _, ...block }: BlockOf<"show">): BlockOf<"show"> {
	return block.view === "timeline" ? { ...block, view: "topology" } : block;
}

type RunSnapshot = NonNullable<RunState["shown"]>;

function withoutFaults(snapshot: RunSnapshot | null): RunSnapshot | null {
	if (snapshot === null) return null;
	const { view } = snapshot;
	const nodes = view.nodes.map(
		(node) =>
			({
				...node,
				status: "up",
				hasRates: ratePeriodAt(view.virtualUs) !== null,
				factorMilli: 1_000,
				faults: noNodeFaults,
				hardware: unchangedHardware,
				crashes: 0,
				lastError: "",
				lastErrorUs: -1,
			}) as const,
	);
	const links = view.links.map(
		({ name, dropped }) => ({ name, forward: "up", backward: "up", dropped, changes: [] }) as const,
	);
	const flights = snapshot.flights.flatMap(({ reason: _reason, waitsFor, ...flight }) =>
		waitsFor === "resume" ? [] : [flight],
	);
	const clocks = snapshot.clocks.map(() => ({ wallUs: view.virtualUs, skewUs: 0 }));
	return { ...snapshot, flights, clocks, view: { ...view, nodes, links, partition: null, faults: [] }, checks: [] };
}

/** Caches the last result, so that an unchanged input causes no re-render. */
function memoiseLast<From, To>(compute: (from: From) => To): (from: From) => To {
	let last: { readonly from: From; readonly to: To } | null = null;
	return (from) => {
		if (last === null || last.from !== from) last = { from, to: compute(from) };
		return last.to;
	};
}

const maskedControllers = new WeakMap<RunController, RunController>();

/** A proxy of the controller whose state has the faults masked. */
export function withoutHiddenFault(controller: RunController): RunController {
	const cached = maskedControllers.get(controller);
	if (cached !== undefined) return cached;
	const maskPresent = memoiseLast(withoutFaults);
	const maskShown = memoiseLast(withoutFaults);
	const maskListed = memoiseLast(withoutFaults);
	const maskState = memoiseLast(
		(state: RunState): RunState => ({
			...state,
			present: maskPresent(state.present),
			shown: maskShown(state.shown),
			listed: maskListed(state.listed),
			nodeRoles: { ...state.nodeRoles, suspicionCounts: new Map(), clockCorrectionsUs: new Map() },
			marks: [],
			marksOmitted: 0,
			lines: [],
		}),
	);
	const store: Pick<Store<RunState>, "get" | "subscribe"> = {
		get: () => maskState(controller.store.get()),
		subscribe: controller.store.subscribe,
	};
	const masked = new Proxy(controller, {
		get(target, key) {
			if (key === "store") return store;
			if (key === "state") return store.get();
			const value: unknown = Reflect.get(target, key, target);
			return typeof value === "function" ? value.bind(target) : value;
		},
	});
	maskedControllers.set(controller, masked);
	return masked;
}
