/** Hook for the layout of a lesson's drawing, which keeps its arrangement from step to step. */

import { useMemo } from "react";
import type { Size } from "../../../drawing/geometry/boxes.ts";
import { offSparesIn } from "../../../drawing/topology/spare-tiles.ts";
import type { TopologyLayout } from "../../../drawing/topology/topology-layout.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { sparesOf } from "../../../shared/plan/spares.ts";
import { useStore } from "../../state/store.ts";
import type { DrawingProps } from "../service-view.ts";
import { type LessonLayoutOptions, layOutLesson } from "./lesson-layout.ts";
import { isSameRoom, layOutSteadily, roomInTask } from "./steady-layout.ts";

const referencesMax = 8;
/** The sizes for which the latest drawings were arranged. Each step has a new drawing, and often a new run. */
let references: readonly { readonly key: string; readonly size: Size }[] = [];

function referenceFor(key: string, size: Size): Size {
	const reference = references.find((each) => each.key === key && isSameRoom(each.size, size)) ?? { key, size };
	references = [reference, ...references.filter((each) => each !== reference)].slice(0, referencesMax);
	return reference.size;
}

interface CachedLayout extends Pick<LessonLayoutOptions, "outlineForLesson"> {
	readonly key: string;
	readonly layout: TopologyLayout;
}

const layoutsMax = 12;
const layoutsByPlan = new WeakMap<Plan, readonly CachedLayout[]>();

/** A layout is a search of tens of milliseconds, and the steps of a lesson ask for the same few. */
function layOutCached(plan: Plan, size: Size, options: LessonLayoutOptions): TopologyLayout {
	const { hide, highlight, expanded = [], messages, offSpares, outlineForLesson } = options;
	const key = JSON.stringify([size, hide, highlight, [...expanded], messages, offSpares]);
	const cached = layoutsByPlan.get(plan) ?? [];
	const found = cached.find((each) => each.key === key && each.outlineForLesson === outlineForLesson);
	if (found !== undefined) return found.layout;
	const layout = layOutLesson(plan, size, options);
	layoutsByPlan.set(plan, [{ key, outlineForLesson, layout }, ...cached].slice(0, layoutsMax));
	return layout;
}

export function useLessonLayout(
	room: Size | null,
	props: DrawingProps & LessonLayoutOptions & { readonly expanded: ReadonlySet<number> },
): TopologyLayout | null {
	const { run, hide, highlight, expanded, messages, outlineForLesson, acceptsCommands } = props;
	const { plan } = run;
	const key = [...plan.nodes.map(({ name }) => name), ...hide].join();
	const reference = room && referenceFor(key, acceptsCommands ? room : roomInTask(room));
	// As text, because every snapshot would give a new list.
	const offText = useStore(run.store, ({ shown }) =>
		JSON.stringify(shown === null ? sparesOf(plan) : offSparesIn(shown.view)),
	);
	return useMemo(() => {
		const offSpares: readonly number[] = JSON.parse(offText);
		const layOut = (size: Size): TopologyLayout =>
			layOutCached(plan, size, { hide, highlight, expanded, messages, offSpares, outlineForLesson });
		return room && reference && layOutSteadily(layOut, { room, reference });
	}, [plan, room, reference, hide, highlight, expanded, messages, offText, outlineForLesson]);
}
