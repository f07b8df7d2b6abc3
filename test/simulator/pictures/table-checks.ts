/** Compares the window's tables and inspectors, rendered to HTML, with the kernel. */
import { join } from "node:path";
import type { Element } from "@xmldom/xmldom";
import { type ComponentType, type Context, createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect } from "vitest";
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { rootDirectory } from "../../architecture/files.ts";
import type { Moment, RunTruth, WindowState } from "./kernel-truth.ts";
import { descendants, parseMarkup, rowsOf, textOf } from "./markup.ts";
import { describeLink, detourTexts, isTrueOfDirection, isTrueOfLink, nodeWord } from "./true-words.ts";

/** The renderer is a separate TypeScript project, so it is imported dynamically. */
async function importFromRenderer<Value>(path: string, name: string): Promise<Value> {
	const module = (await import(join(rootDirectory, "src/renderer", path))) as { readonly [name: string]: Value };
	return required(module[name], `${name} in ${path}`);
}

const importPanel = (folder: string, name: string): Promise<ComponentType<object>> =>
	importFromRenderer(`features/run/panels/${folder}/${name}.tsx`, name);

const AppContext = await importFromRenderer<Context<object>>("parts/context.ts", "AppContext");
const RunContext = await importFromRenderer<Context<object>>("parts/context.ts", "RunContext");
const Store = await importFromRenderer<new (state: object) => { get(): object }>("state/store.ts", "Store");
const initialRunState = await importFromRenderer<(run: object, plan: Plan) => object>(
	"features/run/state/run-state.ts",
	"initialRunState",
);
const NodeTable = await importPanel("workspace", "NodeTable");
const LinkTable = await importPanel("workspace", "LinkTable");
const MessageTable = await importPanel("workspace", "MessageTable");
const LinkInspector = await importPanel("inspect", "LinkInspector");

function render(Component: ComponentType<object>, props: object, plan: Plan, shown: WindowState): Element {
	const state = { ...initialRunState({ kind: "live", mode: "paused", detail: "full" }, plan), shown, listed: shown };
	const allProps: object = { filter: "", onMenu: () => {}, ...props };
	const run = createElement(
		RunContext,
		{ value: { plan, state, store: new Store(state) } },
		createElement(Component, allProps),
	);
	const markup = renderToStaticMarkup(createElement(AppContext, { value: { store: new Store({}) } }, run));
	return parseMarkup(`<div>${markup}</div>`, "text/html");
}

const stateWordIn = (parent: Element | undefined): string =>
	textOf(parent && descendants(parent, "span").find((span) => /^state /.test(span.getAttribute("class") ?? "")));

/** A rate counts the deliveries of the period that the table names. A node that is not up has no rate and no load. */
function checkNodeTable(table: Element, moment: Moment, { plan, events }: RunTruth): void {
	const rows = rowsOf(table, "Node");
	// A random lab has at most one spare.
	const isOff = (node: number): boolean => moment.nodes[node]?.status === "off";
	const names = plan.nodes.map(({ name }, node) => (isOff(node) ? "Add a server" : name));
	expect(rows.map(([, name]) => textOf(name))).toEqual(names);
	const period = /(\d+) s to (\d+) s/.exec(textOf(descendants(table, "p")[0]));
	const [fromUs = 0, toUs = 0] = (period?.slice(1) ?? []).map((seconds) => Number(seconds) * 1_000_000);
	expect(toUs, "the end of the rates' period").toBe(Math.floor(moment.atUs / 1_000_000) * 1_000_000);
	for (const [node, [, , state, load, rate]] of rows.entries()) {
		if (isOff(node)) {
			expect(textOf(state)).toBe(`switches n${node} on`);
			continue;
		}
		expect(stateWordIn(state), `the state of n${node}`).toBe(nodeWord(moment, node));
		const own = events.filter((event) => event.node === node && event.atUs >= fromUs && event.atUs <= moment.atUs);
		const isUp = moment.nodes[node]?.status === "up";
		const hasRate = /^\d+$/.test(textOf(rate));
		if (!isUp || period === null) {
			expect(hasRate, `n${node} has a rate`).toBe(false);
			expect(descendants(required(load, "the load"), "i"), `the load bar of n${node}`).toEqual([]);
		} else if (hasRate || !own.some(({ kind, atUs }) => kind === "nodeBooted" && atUs > 0)) {
			const deliveries = own.filter(({ kind, atUs }) => kind === "messageDelivered" && atUs < toUs);
			expect(textOf(rate), `the rate of n${node}`).toBe(String(deliveries.length));
		}
	}
}

function checkLinkInspector(inspector: Element, link: number, moment: Moment, plan: Plan): void {
	const values = descendants(inspector, "dd").map(textOf);
	for (const side of [0, 1]) {
		const direction = link * 2 + side;
		const words = required(values[side], "the state of a direction").split(", ");
		expect(
			words.every((word) => isTrueOfDirection(word, moment, direction)),
			`the inspector of link ${link} says "${values[side]}", but it is ${describeLink(moment, link)}`,
		).toBe(true);
	}
	const routes = descendants(inspector, "p").flatMap((line) => /^\w+( → \w+)+/.exec(textOf(line))?.[0] ?? []);
	const trueRoutes = [0, 1].map((side) => detourTexts(plan, moment, link * 2 + side)).filter((list) => list.length > 0);
	expect(routes.length, `detours round link ${link}`).toBe(trueRoutes.length);
	for (const [index, route] of routes.entries()) expect(trueRoutes[index]).toContain(route);
}

export function checkTables(shown: WindowState, moment: Moment, truth: RunTruth): void {
	const { plan } = truth;
	checkNodeTable(render(NodeTable, {}, plan, shown), moment, truth);
	const linkRows = rowsOf(render(LinkTable, {}, plan, shown), "Link");
	expect(linkRows.length).toBe(plan.links.length);
	for (const [link, [name, state]] of linkRows.entries()) {
		const word = stateWordIn(state);
		const message = `${textOf(name)} is listed as "${word}", but is ${describeLink(moment, link)}`;
		expect(isTrueOfLink(word, moment, link), message).toBe(true);
		checkLinkInspector(render(LinkInspector, { link }, plan, shown), link, moment, plan);
	}
	expect(textOf(render(MessageTable, {}, plan, shown))).toBe(`Messages in transit: ${moment.inTransit.length}`);
}
