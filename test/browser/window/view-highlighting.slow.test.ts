/**
 * Renders every service view, without a window, from the facts of a real run. Each drawn fact must link to the event
 * that published it, and be highlighted if that event is a cause or an effect of the selected one.
 */
import { globSync } from "node:fs";
import { basename, join } from "node:path";
import { renderToStaticMarkup } from "react-dom/server";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { isMalformedFact } from "../../../src/shared/fact.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { viewCases } from "../../support/drawing/view-cases.ts";
import { causality, createViewHost, loadViewFixture, type ViewFixture } from "../../support/drawing/view-element.ts";

const viewsFolder = join(rootDirectory, "src/renderer/views");
const viewFileNames = globSync("*/*.view.tsx", { cwd: viewsFolder }).map((path) => basename(path));

/** Facts that are superseded before the viewed time, drawn only after a loss, or only summarised. */
const undrawnFacts: { readonly [view: string]: readonly string[] } = {
	cache: ["cache.written"],
	carts: ["raft.server", "raft.recovered", "raft.waiting"],
	coupling: ["coupling.begun"],
	database: ["db.view", "db.acknowledged"],
	keys: ["db.role", "db.map", "db.arrived"],
	commit: ["commit.begun", "commit.voted", "commit.decided"],
	elections: ["election.member"],
	"mutual-exclusion": ["mutex.wanted", "mutex.entered", "mutex.consent"],
	raft: ["raft.leader", "raft.recovered", "raft.waiting", "raft.installed"],
	shell: ["shell.words"],
};

const render = async (fixture: ViewFixture, highlight: ReturnType<typeof causality> | null): Promise<string> =>
	renderToStaticMarkup((await createViewHost(fixture, highlight)).element(fixture));

/** Opening tags of the fact links, with their event indexes. */
function parseFactLinks(markup: string): readonly { readonly tag: string; readonly events: readonly number[] }[] {
	return [...markup.matchAll(/<[^>]*\bdata-events="([\d ]+)"[^>]*>/g)].map(([tag, events = ""]) => ({
		tag,
		events: events.split(" ").map(Number),
	}));
}

beforeAll(() => {
	vi.stubGlobal("matchMedia", () => ({ matches: false, addEventListener: () => {}, removeEventListener: () => {} }));
	return () => vi.unstubAllGlobals();
});

test("every view has a test case", () => {
	expect(viewCases.map(({ view }) => `${view}.view.tsx`).sort()).toEqual(viewFileNames.sort());
});

describe.each(viewCases.map((viewCase) => [viewCase.view, viewCase] as const))(
	"the view of %s",
	(viewName, viewCase) => {
		let fixture: ViewFixture;
		beforeAll(async () => {
			fixture = await loadViewFixture(viewCase);
		});

		test("links every kind of drawn fact to the event that published it", async () => {
			const { plan, facts, view } = fixture;
			const linkedIndexes = new Set(parseFactLinks(await render(fixture, null)).flatMap(({ events }) => events));
			const factIndexes = new Set(facts.map(({ index }) => index));
			expect([...linkedIndexes].filter((index) => !factIndexes.has(index))).toEqual([]);
			const publishedFactNames = view.factNames.filter(
				(fact) => facts.some((entry) => plan.names[entry.name] === fact) && !undrawnFacts[viewName]?.includes(fact),
			);
			expect(publishedFactNames.length).toBeGreaterThan(0);
			expect(
				publishedFactNames.filter(
					(fact) => !facts.some((entry) => plan.names[entry.name] === fact && linkedIndexes.has(entry.index)),
				),
			).toEqual([]);
		});

		test("draws a malformed fact as if it had not been published", async () => {
			const { plan, facts } = fixture;
			for (const entry of new Map(facts.map((fact) => [fact.name, fact])).values()) {
				const name = plan.names[entry.name] as string;
				const malformed = { ...entry, value: { key: entry.key } };
				// A fact without a schema is drawn as it is.
				if (!isMalformedFact(name, malformed.value)) continue;
				const actual = await render({ ...fixture, facts: facts.with(facts.indexOf(entry), malformed) }, null);
				expect(actual, name).toBe(await render({ ...fixture, facts: facts.filter((fact) => fact !== entry) }, null));
			}
		});

		test("highlights causes and effects of the selected event, with a symbol and a label", async () => {
			const indexes = fixture.facts.map(({ index }) => index);
			expect(await render(fixture, null)).not.toMatch(/cone-/);
			for (const [side, symbol, label, highlight] of [
				["past", "◀", "a cause of the selected event", causality(-1, indexes, [])],
				["future", "▶", "an effect of the selected event", causality(-1, [], indexes)],
			] as const) {
				const markup = await render(fixture, highlight);
				const links = parseFactLinks(markup);
				expect(links.length).toBeGreaterThan(0);
				expect(links.filter(({ tag }) => !tag.includes(`cone-${side}`)).map(({ tag }) => tag)).toEqual([]);
				expect(markup).toContain(symbol);
				expect(markup).toContain(label);
			}
		});

		test("highlights the fact published by the selected event, and no facts of concurrent events", async () => {
			const [{ events } = { events: [] }] = parseFactLinks(await render(fixture, null));
			const markup = await render(fixture, causality(events[0] as number, [], []));
			expect(markup).toContain("the selected event");
			for (const { tag, events: linkEvents } of parseFactLinks(markup))
				expect(tag.includes("cone-"), tag).toBe(linkEvents.includes(events[0] as number));
			expect(markup).not.toMatch(/cone-(past|future|both)/);
		});
	},
);
