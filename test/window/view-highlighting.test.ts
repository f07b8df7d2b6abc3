/**
 * Renders every service view, without a window, from the facts of a real run. Each drawn fact must link to the event that published
 * it, and be highlighted if that event is a cause or an effect of the selected one.
 */
import { globSync } from "node:fs";
import { basename, join } from "node:path";
import { renderToStaticMarkup } from "react-dom/server";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { rootDirectory } from "../architecture/files.ts";
import { viewCases } from "../support/view-cases.ts";
import { causality, createViewHost, loadViewFixture, type ViewFixture } from "../support/view-element.ts";

const folder = join(rootDirectory, "src/renderer/views");
const files = globSync("*/*.view.tsx", { cwd: folder }).map((path) => basename(path));

/** Facts that are superseded before the viewed time, or drawn only after a loss. */
const notDrawn: { readonly [view: string]: readonly string[] } = {
	coupling: ["coupling.begun"],
	raft: ["raft.recovered", "raft.waiting", "raft.installed"],
	"quorum-store": ["quorum.added"],
};

const render = async (fixture: ViewFixture, highlight: ReturnType<typeof causality> | null): Promise<string> =>
	renderToStaticMarkup((await createViewHost(fixture, highlight)).element(fixture));

/** Opening tags of the fact links, with their event indexes. */
function factLinksIn(markup: string): readonly { readonly tag: string; readonly events: readonly number[] }[] {
	return [...markup.matchAll(/<[^>]*\bdata-events="([\d ]+)"[^>]*>/g)].map(([tag, events = ""]) => ({ tag, events: events.split(" ").map(Number) }));
}

beforeAll(() => {
	vi.stubGlobal("matchMedia", () => ({ matches: false, addEventListener: () => {}, removeEventListener: () => {} }));
	return () => vi.unstubAllGlobals();
});

test("every view has a test case", () => {
	expect(viewCases.map(({ view }) => `${view}.view.tsx`).sort()).toEqual(files.sort());
});

describe.each(viewCases.map((viewCase) => [viewCase.view, viewCase] as const))("the view of %s", (name, viewCase) => {
	let fixture: ViewFixture;
	beforeAll(async () => {
		fixture = await loadViewFixture(viewCase);
	});

	test("links every kind of drawn fact to the event that published it", async () => {
		const { plan, facts, view } = fixture;
		const linked = new Set(factLinksIn(await render(fixture, null)).flatMap(({ events }) => events));
		const known = new Set(facts.map(({ index }) => index));
		expect([...linked].filter((index) => !known.has(index))).toEqual([]);
		const published = view.factNames.filter((fact) => facts.some((entry) => plan.names[entry.name] === fact) && !notDrawn[name]?.includes(fact));
		expect(published.length).toBeGreaterThan(0);
		expect(published.filter((fact) => !facts.some((entry) => plan.names[entry.name] === fact && linked.has(entry.index)))).toEqual([]);
	});

	test("highlights causes and effects of the selected event, with a symbol and a label", async () => {
		const indexes = fixture.facts.map(({ index }) => index);
		expect(await render(fixture, null)).not.toMatch(/cone-/);
		for (const [side, symbol, label, highlight] of [
			["past", "◀", "a cause of the selected event", causality(-1, indexes, [])],
			["future", "▶", "an effect of the selected event", causality(-1, [], indexes)],
		] as const) {
			const markup = await render(fixture, highlight);
			const links = factLinksIn(markup);
			expect(links.length).toBeGreaterThan(0);
			expect(links.filter(({ tag }) => !tag.includes(`cone-${side}`)).map(({ tag }) => tag)).toEqual([]);
			expect(markup).toContain(symbol);
			expect(markup).toContain(label);
		}
	});

	test("highlights the selected event's own fact and no concurrent one", async () => {
		const [{ events } = { events: [] }] = factLinksIn(await render(fixture, null));
		const markup = await render(fixture, causality(events[0] as number, [], []));
		expect(markup).toContain("the selected event");
		for (const { tag, events: linkEvents } of factLinksIn(markup)) expect(tag.includes("cone-"), tag).toBe(linkEvents.includes(events[0] as number));
		expect(markup).not.toMatch(/cone-(past|future|both)/);
	});
});
