/** Renders one of the drawer's views. */
import { type ComponentType, lazy, type ReactElement, Suspense } from "react";
import type { DrawerView } from "../state/run-state.ts";
import { Timeline } from "../timeline/Timeline.tsx";

const Branches = lazy(async () => ({ default: (await import("../panels/Branches.tsx")).Branches }));
const Charts = lazy(async () => ({ default: (await import("../panels/charts/Charts.tsx")).Charts }));
const Changes = lazy(async () => ({ default: (await import("../panels/comparison/Changes.tsx")).Changes }));
const ProgramStage = lazy(async () => ({ default: (await import("../panels/program/ProgramStage.tsx")).ProgramStage }));
const Requests = lazy(async () => ({ default: (await import("../panels/Requests.tsx")).Requests }));

const components: { readonly [view in DrawerView]: ComponentType } = {
	timeline: Timeline,
	charts: Charts,
	requests: Requests,
	steps: ProgramStage,
	changes: Changes,
	branches: Branches,
};

export function DrawerContent({ view }: { readonly view: DrawerView }): ReactElement {
	const Component = components[view];
	return (
		<Suspense fallback={<div />}>
			<Component />
		</Suspense>
	);
}
