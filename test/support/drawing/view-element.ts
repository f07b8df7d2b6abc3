/**
 * Builds React elements of service views from the facts of real runs, for rendering without a window. The renderer is a
 * separate TypeScript project, so it is imported dynamically and the needed types are declared here.
 */
import { join } from "node:path";
import { type ComponentType, type Context, createElement, type ReactElement } from "react";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { type FactEntry, LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { parseDurationUs } from "../../../src/shared/units.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { labPlan, reducedParameters, runPlan } from "../runs/lab-run.ts";
import type { ViewCase } from "./view-cases.ts";

/** The `view` export of a view module. */
interface View {
	readonly factNames: readonly string[];
	readonly Component: ComponentType<object>;
}

const importFromRenderer = async <Module>(path: string): Promise<Module> =>
	(await import(join(rootDirectory, "src/renderer", path))) as Module;

export interface ViewFixture {
	readonly plan: Plan;
	readonly facts: readonly FactEntry[];
	readonly untilUs: number;
	readonly view: View;
}

export const causality = (index: number, past: readonly number[], future: readonly number[]) =>
	({
		index,
		past: new Set(past),
		future: new Set(future),
		cone: { nodes: new Map(), links: new Map(), messages: new Map() },
		truncated: false,
	}) as const;

/** Loads a view, and runs its lab to collect the published facts. */
export async function loadViewFixture({ view: name, lab, variant, until }: ViewCase): Promise<ViewFixture> {
	const { view } = await importFromRenderer<{ readonly view: View }>(`views/${name}/${name}.view.tsx`);
	const plan = labPlan(lab, {
		...(variant === undefined ? {} : { variant }),
		parameters: reducedParameters[lab] ?? {},
	});
	const latestFacts = new LatestFacts();
	const untilUs = parseDurationUs(until);
	runPlan(plan, 1, { untilUs, observers: [latestFacts] });
	const names = new Set(view.factNames.map((fact) => plan.names.indexOf(fact)).filter((fact) => fact >= 0));
	return { plan, facts: latestFacts.entries(names, 4_000), untilUs, view };
}

/** Stub app, run and selection contexts, shared by all renders of a view. */
export interface ViewHost {
	/** The view at the fixture's time, wrapped in the contexts. */
	element(fixture: ViewFixture): ReactElement;
}

/** @param selection causality of the selected event; null if nothing is selected */
export async function createViewHost(
	{ plan }: ViewFixture,
	selection: ReturnType<typeof causality> | null = null,
): Promise<ViewHost> {
	const { AppContext, RunContext } = await importFromRenderer<{ readonly [name: string]: Context<unknown> }>(
		"parts/context.ts",
	);
	const { SelectionContext } = await importFromRenderer<{ readonly [name: string]: Context<unknown> }>(
		"views/parts/FactLink.tsx",
	);
	const { Store } = await importFromRenderer<{ readonly Store: new (state: object) => object }>("state/store.ts");
	const { initialRunState } = await importFromRenderer<{ initialRunState(run: object, plan: Plan): object }>(
		"features/run/state/run-state.ts",
	);
	if (AppContext === undefined || RunContext === undefined || SelectionContext === undefined)
		throw new Error("a React context is no longer exported");
	const app = { store: new Store({ theme: "light", jobs: [], lacks: [] }) };
	const run = {
		plan,
		queryLog: () => new Promise(() => {}),
		store: new Store(initialRunState({ kind: "recorded", mode: "ended" }, plan)),
	};
	const selected = { causality: selection, select: () => {} };
	const callbacks = { nameOf: ({ name }: FactEntry) => plan.names[name] ?? "", command: () => {} };
	return {
		element: ({ facts, untilUs, view }) => {
			const props = { plan, facts, atUs: untilUs, statusOf: () => "up" as const, ...callbacks };
			const viewElement = createElement(SelectionContext, { value: selected }, createElement(view.Component, props));
			return createElement(AppContext, { value: app }, createElement(RunContext, { value: run }, viewElement));
		},
	};
}
