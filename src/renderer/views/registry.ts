/** Discovers service views by file name, so adding one needs no registration. */
import { captionsOfView, serviceProfiles } from "../../os/profiles.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { selectForPlan } from "../../shared/view/select-for-plan.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { VectorsDrawing } from "./clocks/VectorsDrawing.tsx";
import { HistoryDrawing } from "./history/HistoryDrawing.tsx";
import { ProcessesDrawing } from "./processes/ProcessesDrawing.tsx";
import type { LessonParts, ServiceView } from "./service-view.ts";
import { LessonTerminal } from "./shell/LessonTerminal.tsx";
import { RepliesDrawing } from "./web/RepliesDrawing.tsx";
import { RingDrawing } from "./web/RingDrawing.tsx";
import { QueueDrawing, ShardsDrawing } from "./web/WebDrawings.tsx";

/** Sorted by path. */
function byFolder<Value>(modules: Readonly<Record<string, Value>>): ReadonlyMap<string, Value> {
	const sorted = Object.entries(modules).sort(([a], [b]) => (a < b ? -1 : 1));
	return new Map(sorted.map(([path, value]) => [path.split("/")[1] ?? "", value]));
}

export interface RegisteredView extends ServiceView {
	/** Its folder. */
	readonly name: string;
	/** The services whose profiles name the view. */
	readonly services: readonly string[];
}

const viewModules = byFolder(import.meta.glob<ServiceView>("./*/*.view.tsx", { eager: true, import: "view" }));

/** The views that have a tab. */
export const viewsByName: ReadonlyMap<string, RegisteredView> = new Map(
	[...viewModules].map(([folder, module]) => {
		const services = serviceProfiles.filter(({ view }) => view === folder).map(({ name }) => name);
		return [folder, { ...module, name: folder, services }];
	}),
);

export const lessonPartsByName: ReadonlyMap<string, LessonParts> = new Map([
	...viewModules,
	...byFolder(import.meta.glob<LessonParts>("./*/*.lesson.ts", { eager: true, import: "view" })),
]);

/** Lesson drawings that belong to no service's view. */
const generalDrawings: ReadonlyMap<string, ServiceView["LessonDrawing"]> = new Map([
	["processes", ProcessesDrawing],
	["history", HistoryDrawing],
	["terminal", LessonTerminal],
	["queue", QueueDrawing],
	["replies", RepliesDrawing],
	["shards", ShardsDrawing],
	["ring", RingDrawing],
	["vectors", VectorsDrawing],
]);

export type NamedView =
	| { readonly kind: "timeline" }
	| { readonly kind: "tab"; readonly view: RegisteredView }
	| { readonly kind: "own"; readonly Drawing: NonNullable<LessonParts["LessonDrawing"]> }
	| { readonly kind: "cluster"; readonly source: CaptionSource | undefined };

/** Resolves `::show{view=NAME}`. A service's name selects the tab of its view, or the view's drawing if it has no tab. */
export function resolveView(name: string): NamedView {
	if (name === "timeline") return { kind: "timeline" };
	const Drawing = generalDrawings.get(name) ?? lessonPartsByName.get(name)?.LessonDrawing;
	if (Drawing !== undefined) return { kind: "own", Drawing };
	const viewName = serviceProfiles.find((profile) => profile.name === name)?.view ?? name;
	if (viewName === name) return { kind: "cluster", source: captionsOfView(name) };
	const view = viewsByName.get(viewName);
	return view === undefined ? resolveView(viewName) : { kind: "tab", view };
}

export function viewsForPlan(plan: Plan): readonly RegisteredView[] {
	return selectForPlan(plan, viewsByName.values());
}
