/** SVG exports, checked with a third-party XML parser and rendered in a real browser. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DOMParser, type Element } from "@xmldom/xmldom";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Point } from "../../../src/drawing/geometry/points.ts";
import { palettes, washes } from "../../../src/drawing/palette.ts";
import { messagePaths } from "../../../src/drawing/topology/small-symbols.ts";
import type { ExportOptions, ExportSource } from "../../../src/main/export/export.ts";
import { eventKinds } from "../../../src/shared/events/event-schema.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { openBrowser } from "../../support/browser/browser.ts";
import {
	exportEvents,
	exportText,
	type JsonlEvent,
	recordFaultySession,
	withSession,
} from "../../support/exports/export-helpers.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { logEvent, playSyntheticRun, syntheticPlan } from "../../support/sessions/synthetic-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
let path = "";
let jsonlEvents: readonly JsonlEvent[] = [];

beforeAll(async () => {
	path = await recordFaultySession(folder);
	jsonlEvents = await withSession(path, (session) => exportEvents(session));
});

/** @throws on any parser warning or error, even a recoverable one */
function parseSvg(svg: string): Element {
	const errors: string[] = [];
	// U+FFFD is valid in text, although the parser warns about it.
	const onError = (level: string, message: string): void =>
		void (/replacement character/.test(message) || errors.push(`${level}: ${message}`));
	const document = new DOMParser({ onError }).parseFromString(svg, "image/svg+xml");
	expect(errors).toEqual([]);
	const root = document.documentElement;
	if (root === null) throw new Error("no document");
	return root;
}

const elementsByTag = (root: Element, name: string): readonly Element[] => [...root.getElementsByTagName(name)];
const textLabels = (root: Element): readonly string[] =>
	elementsByTag(root, "text").map(({ textContent }) => textContent ?? "");

/** Counts message markers by shape: envelopes (requests), rings (replies) and crosses (losses). */
function countMarkers(root: Element): { readonly requests: number; readonly replies: number; readonly losses: number } {
	const count = (name: string, attributes: object): number =>
		elementsByTag(root, name).filter((element) =>
			Object.entries(attributes).every(([key, value]) => element.getAttribute(key) === value),
		).length;
	const { message, reply, bad } = palettes.light;
	return {
		requests: count("path", { d: messagePaths.envelope, fill: message }),
		replies: count("path", { d: messagePaths.ring, stroke: reply }),
		losses: count("path", { d: messagePaths.cross, stroke: bad }),
	};
}

/** Exported SVG is opened in any browser, so it must have no scripts, external resources or links. */
function expectNoActiveContent(root: Element): void {
	for (const element of elementsByTag(root, "*")) {
		expect([
			"svg",
			"title",
			"desc",
			"metadata",
			"rect",
			"path",
			"circle",
			"line",
			"text",
			"tspan",
			"g",
			"defs",
			"clipPath",
		]).toContain(element.tagName);
		for (const { name, value } of [...element.attributes]) {
			expect(name).not.toMatch(/^on|href$|^style$/i);
			if (/url\(/.test(value)) expect(value).toMatch(/^url\(#[\w-]+\)$/);
			expect(value).not.toMatch(/NaN|Infinity|undefined/);
		}
	}
	expect(root.getAttribute("viewBox")).toMatch(/^0 0 [\d.]+ [\d.]+$/);
}

describe("the topology SVG", () => {
	test.each(["light", "dark"] as const)("shows every node with its state in the %s theme", async (theme) => {
		const root = parseSvg(
			await withSession(path, (session) => exportText(session, "svg-topology", { drawing: { theme, atUs: 550_000 } })),
		);
		expectNoActiveContent(root);
		expect(textLabels(root)).toEqual(
			expect.arrayContaining([
				"Load balancing",
				"front-door  ·  seed 1  ·  at 0.55 s",
				"web-1",
				"web-5",
				"down",
				"A",
				"B",
			]),
		);
		expect(elementsByTag(root, "title")[0]?.textContent).toBe("Load balancing");
		expect(elementsByTag(root, "desc")[0]?.textContent).toMatch(/web-2 up, web-3 down/);
		expect(elementsByTag(root, "rect")[0]?.getAttribute("fill")).toBe(palettes[theme].paper);
	});

	test("distinguishes cut and clogged links from healthy ones", async () => {
		const exportAt = (atUs: number): Promise<string> =>
			withSession(path, (session) => exportText(session, "svg-topology", { drawing: { atUs } }));
		expect(elementsByTag(parseSvg(await exportAt(300_000)), "desc")[0]?.textContent).not.toMatch(/cut|holds/);
		expect(elementsByTag(parseSvg(await exportAt(660_000)), "desc")[0]?.textContent).toMatch(/: cut one way/);
		expect(elementsByTag(parseSvg(await exportAt(900_000)), "desc")[0]?.textContent).toMatch(/: holds messages/);
	});

	test("shows each in-flight message once, and none as lost before its loss", async () => {
		const source = new MemorySource();
		const message = {
			to: 1,
			name: 3,
			expects: 0,
			inReplyTo: 0,
			traceNode: -1,
			traceSequence: 0,
			spanNode: -1,
			spanSequence: 0,
		};
		const arrival = { from: 0, copy: 0, name: 3, inReplyTo: 0, sentUs: 100 };
		for (let sequence = 1; sequence <= 9; sequence++)
			logEvent(
				source.log,
				"messageSent",
				{ atUs: 100, node: 0 },
				{ ...message, sequence, inReplyTo: sequence === 4 || sequence === 5 ? 1 : 0 },
				null,
			);
		// Message 1 arrives before the drawn time. Later, 2 to 5 arrive and 6 to 8 are lost; the outcome of 9 is unknown.
		for (let sequence = 1; sequence <= 5; sequence++)
			logEvent(
				source.log,
				"messageDelivered",
				{ atUs: sequence === 1 ? 200 : 2_000, node: 1 },
				{ ...arrival, sequence },
			);
		for (let sequence = 6; sequence <= 8; sequence++)
			logEvent(
				source.log,
				"messageDropped",
				{ atUs: 2_100, node: 0 },
				{ sequence, copy: 0, to: 1, name: 3, link: 0, reason: 0 },
			);
		logEvent(source.log, "messageSent", { atUs: 2_200, node: 0 }, { ...message, sequence: 10 }, null);
		const root = parseSvg(await exportText(source, "svg-topology", { drawing: { atUs: 600, theme: "light" } }));
		// The legend has one of each that is drawn.
		expect(countMarkers(root)).toEqual({ requests: 1 + 6, replies: 1 + 2, losses: 0 });
		const later = parseSvg(await exportText(source, "svg-topology", { drawing: { atUs: 2_050, theme: "light" } }));
		expect(countMarkers(later)).toEqual({ requests: 1 + 4, replies: 0, losses: 0 });
	});

	test("marks a duplicate from its creation to its delivery, and adds it to the legend", async () => {
		const source = new MemorySource();
		const message = {
			to: 1,
			name: 3,
			expects: 0,
			inReplyTo: 0,
			traceNode: -1,
			traceSequence: 0,
			spanNode: -1,
			spanSequence: 0,
		};
		const arrival = { from: 0, name: 3, inReplyTo: 0, sentUs: 100 };
		for (const sequence of [1, 2, 3])
			logEvent(source.log, "messageSent", { atUs: 100, node: 0 }, { ...message, sequence }, null);
		// Message 1 is duplicated early and its original arrives first; 2 is duplicated later and its duplicate arrives
		// first; 3 has no duplicate.
		logEvent(source.log, "messageDuplicated", { atUs: 200, node: 0 }, { sequence: 1, copy: 1, link: 0 });
		logEvent(source.log, "messageDuplicated", { atUs: 1_000, node: 0 }, { sequence: 2, copy: 1, link: 0 });
		for (const [atUs, sequence, copy] of [
			[2_000, 1, 0],
			[2_100, 2, 1],
			[2_200, 2, 0],
			[2_300, 1, 1],
			[2_400, 3, 0],
		] as const)
			logEvent(source.log, "messageDelivered", { atUs, node: 1 }, { ...arrival, sequence, copy });
		const markersAt = async (atUs: number): Promise<object> => {
			const root = parseSvg(await exportText(source, "svg-topology", { drawing: { atUs, theme: "light" } }));
			const duplicateMarkers = elementsByTag(root, "path").filter(
				(path) =>
					path.getAttribute("stroke") === palettes.light.warning && path.getAttribute("d") !== messagePaths.tray,
			).length;
			return {
				messages: countMarkers(root).requests,
				duplicates: duplicateMarkers,
				hasLegendEntry: textLabels(root).includes("duplicate"),
			};
		};
		// The legend has one envelope, plus one with a duplicate marker while a duplicate is shown.
		expect(await markersAt(150)).toEqual({ messages: 1 + 3, duplicates: 0, hasLegendEntry: false });
		expect(await markersAt(600)).toEqual({ messages: 2 + 4, duplicates: 1 + 1, hasLegendEntry: true });
		expect(await markersAt(1_500)).toEqual({ messages: 2 + 5, duplicates: 1 + 2, hasLegendEntry: true });
		expect(await markersAt(2_150)).toEqual({ messages: 2 + 3, duplicates: 1 + 1, hasLegendEntry: true });
		expect(await markersAt(2_350)).toEqual({ messages: 1 + 1, duplicates: 0, hasLegendEntry: false });
	});

	test("uses the node positions passed by the window", async () => {
		const nameYs = async (positions: ReadonlyMap<number, Point>): Promise<readonly number[]> => {
			const root = parseSvg(
				await withSession(path, (session) => exportText(session, "svg-topology", { drawing: { positions } })),
			);
			return ["crowd", "web-3"].map((name) =>
				Number(
					elementsByTag(root, "text")
						.find(({ textContent }) => textContent === name)
						?.getAttribute("y"),
				),
			);
		};
		const [crowdY = 0, serverY] = await nameYs(new Map());
		const moved = await nameYs(new Map([[0, { x: 100, y: 0 }]]));
		expect(moved[0]).toBeLessThan(crowdY - 100);
		expect(moved[1]).toBe(serverY);
	});

	test("has a deterministic layout when no positions are given", async () => {
		const plan = syntheticPlan(9);
		const draw = (): Promise<string> => exportText(new MemorySource(plan), "svg-topology");
		const first = await draw();
		expect(first).toBe(await draw());
		const positions = elementsByTag(parseSvg(first), "text")
			.filter(({ textContent }) => /^web-/.test(textContent ?? ""))
			.map((text) => `${text.getAttribute("x")} ${text.getAttribute("y")}`);
		expect(new Set(positions).size).toBe(9);
	});
});

const exportEveryEvent = (source: ExportSource, options: ExportOptions = {}): Promise<string> =>
	exportText(source, "svg-timeline", { ...options, drawing: { ...options.drawing, isEveryEvent: true } });

describe("the SVG timeline of every event", () => {
	const filter = { fromUs: 390_000, toUs: 520_000 };

	test("has one lane per node and shows each visible message and loss once", async () => {
		const root = parseSvg(await withSession(path, (session) => exportEveryEvent(session, { filter })));
		expectNoActiveContent(root);
		expect(textLabels(root)).toEqual(
			expect.arrayContaining(["crowd", "balancer", "web-1", "web-5", "down", "partition", "simulation time"]),
		);
		const visible = jsonlEvents.filter(({ atUs }) => atUs >= filter.fromUs && atUs <= filter.toUs);
		const sent = new Set(
			visible.flatMap(({ kind, node, fields }) => (kind === "messageSent" ? [`${node}#${fields.sequence}`] : [])),
		);
		const deliveredFromEarlier = visible.filter(
			({ kind, fields }) => kind === "messageDelivered" && !sent.has(`${fields.from}#${fields.sequence}`),
		);
		expect(elementsByTag(root, "desc")[0]?.textContent).toContain(
			` ${sent.size + deliveredFromEarlier.length + countLossesSentEarlier(visible, sent)} messages, `,
		);
	});

	test("counts the lost messages in the visible range", async () => {
		const root = parseSvg(await withSession(path, (session) => exportEveryEvent(session, { filter })));
		const isVisible = (atUs: number): boolean => atUs >= filter.fromUs && atUs <= filter.toUs;
		const sentInRange = new Set(
			jsonlEvents.flatMap(({ kind, atUs, node, fields }) =>
				kind === "messageSent" && isVisible(atUs) ? [`${node}#${fields.sequence}`] : [],
			),
		);
		const lost = jsonlEvents.filter(
			({ kind, atUs, node, fields }) =>
				kind === "messageDropped" && (isVisible(atUs) || sentInRange.has(`${node}#${fields.sequence}`)),
		);
		expect(elementsByTag(root, "desc")[0]?.textContent).toContain(` messages, ${lost.length} lost.`);
		expect(lost.length).toBeGreaterThan(3);
	});

	test("draws fault durations as bars, and omits network faults in causal order", async () => {
		const range = { fromUs: 390_000, toUs: 1_000_000 };
		const exportWith = (timeBase: "true" | "causal"): Promise<string> =>
			withSession(path, (session) => exportEveryEvent(session, { filter: range, drawing: { timeBase } }));
		const root = parseSvg(await exportWith("true"));
		expectNoActiveContent(root);
		const bars = elementsByTag(root, "title").map(({ textContent }) => textContent);
		expect(bars).toEqual(
			expect.arrayContaining([
				"partition crowd balancer web-1 web-2 | web-4 web-5",
				"cut balancer → web-1",
				"held balancer – web-5",
			]),
		);
		const barWidth = (title: string): number =>
			Number(
				elementsByTag(root, "g")
					.find((group) =>
						[...group.childNodes].some((child) => child.nodeName === "title" && child.textContent === title),
					)
					?.getElementsByTagName("rect")[0]
					?.getAttribute("width"),
			);
		// The cut lasts 50 ms, the partition 100 ms, and the clog is never healed.
		expect(
			barWidth("partition crowd balancer web-1 web-2 | web-4 web-5") / barWidth("cut balancer → web-1"),
		).toBeCloseTo(2, 1);
		expect(barWidth("held balancer – web-5") / barWidth("cut balancer → web-1")).toBeCloseTo(3, 1);
		expect(textLabels(root)).toEqual(expect.arrayContaining(["down", "network"]));
		expect(
			elementsByTag(parseSvg(await exportWith("causal")), "title").map(({ textContent }) => textContent),
		).not.toContain("cut balancer → web-1");
	});

	test("has no arrow that points back in time", async () => {
		for (const timeBase of ["true", "causal", "vector"] as const) {
			const root = parseSvg(
				await withSession(path, (session) => exportEveryEvent(session, { filter, drawing: { timeBase } })),
			);
			// The line from a turning point's number may lean either way, and ends in a triangle without a stroke.
			const isLeader = (element: Element): boolean =>
				element.getAttribute("stroke-width") === "0.8" && element.getAttribute("stroke") === palettes.light.faint;
			const arrows = elementsByTag(root, "path")
				.filter((element) => element.hasAttribute("stroke") && !isLeader(element))
				.map((element) => /^M([\d.-]+) [\d.-]+L([\d.-]+) /.exec(element.getAttribute("d") ?? ""));
			const ends = arrows.flatMap((match) => (match === null ? [] : [[Number(match[1]), Number(match[2])] as const]));
			expect(ends.length).toBeGreaterThan(30);
			for (const [from, to] of ends) expect(to).toBeGreaterThanOrEqual(from);
		}
	});

	test("marks the selected time with a line, or with a labelled consistent cut in logical time", async () => {
		const exportAt = (atUs: number, timeBase: "true" | "causal" | "vector"): Promise<string> =>
			withSession(path, (session) => exportEveryEvent(session, { filter, drawing: { atUs, timeBase } }));
		const cursorLines = elementsByTag(parseSvg(await exportAt(450_000, "true")), "path").filter(
			(element) =>
				element.getAttribute("stroke") === palettes.light.select &&
				/^M[\d.]+ [\d.]+L/.test(element.getAttribute("d") ?? ""),
		);
		// One on the diagram, and one in its legend.
		expect(cursorLines.length).toBe(2);
		for (const [timeBase, rank] of [
			["causal", "L"],
			["vector", "Σ"],
		] as const) {
			const root = parseSvg(await exportAt(450_000, timeBase));
			expectNoActiveContent(root);
			const cutLabel = new RegExp(`Consistent cut at 00:00\\.450: .*balancer after ${rank}\\d+`);
			expect(elementsByTag(root, "title").filter(({ textContent }) => cutLabel.test(textContent ?? "")).length).toBe(1);
			expect(elementsByTag(root, "desc")[0]?.textContent).toMatch(cutLabel);
		}
		// A time outside the visible range is not marked.
		expect(await exportAt(100_000, "causal")).not.toContain("Consistent cut at");
		expect(await exportAt(100_000, "true")).not.toContain(palettes.light.select);
	});

	test("shows node faults in causal order too", async () => {
		const root = parseSvg(
			await withSession(path, (session) => exportEveryEvent(session, { filter, drawing: { timeBase: "causal" } })),
		);
		expect(textLabels(root)).toEqual(expect.arrayContaining(["down", "network"]));
		expect(textLabels(root).some((label) => /fault/.test(label) && /not shown in this order/.test(label))).toBe(true);
	});

	test("labels events with vector clocks that increase along each lane", async () => {
		const narrowFilter = { fromUs: 390_000, toUs: 402_000, nodes: new Set([1, 2, 4, 5]) };
		const root = parseSvg(
			await withSession(path, (session) =>
				exportEveryEvent(session, { filter: narrowFilter, drawing: { timeBase: "vector" } }),
			),
		);
		expect(textLabels(root)).toEqual(expect.arrayContaining(["Σ  sum of vector clock", "Σ1"]));
		const clocks = elementsByTag(root, "text").flatMap((text) => {
			const match = /^\(([\d ]+)\)$/.exec(text.textContent ?? "");
			return match === null
				? []
				: [
						{
							y: text.getAttribute("y") as string,
							x: Number(text.getAttribute("x")),
							clock: (match[1] as string).split(" ").map(Number),
						},
					];
		});
		expect(clocks.length).toBeGreaterThan(5);
		for (const a of clocks)
			for (const b of clocks)
				if (a.y === b.y && a.x < b.x) expect(a.clock.every((count, i) => count <= (b.clock[i] as number))).toBe(true);
	});

	test("switches to density shading when there are too many events", async () => {
		const source = new MemorySource();
		playSyntheticRun(source.log, { eventCount: 9_000 });
		const root = parseSvg(await exportEveryEvent(source));
		expectNoActiveContent(root);
		expect(textLabels(root)).toContain("number of events");
		expect((await exportEveryEvent(source)).length).toBeLessThan(300_000);
		// Losses are not shaded: a column with a loss gets a cross on the receiver's lane, unless its neighbour has one.
		const columnUs = (source.log.lastUs + 1) / 400;
		const lost = (await exportEvents(source)).filter(({ kind }) => kind === "messageDropped");
		const columns = new Set(lost.map(({ atUs, fields }) => `${fields.to} ${Math.floor(atUs / columnUs)}`));
		const legendCrosses = 2;
		expect(countCrosses(root) - legendCrosses).toBeLessThanOrEqual(columns.size);
		expect(countCrosses(root) - legendCrosses).toBeGreaterThanOrEqual(columns.size / 2);
		expect(columns.size).toBeGreaterThan(50);
		const withoutLosses = { kinds: new Set(eventKinds.filter((kind) => kind !== "messageDropped")) };
		expect(countCrosses(parseSvg(await exportEveryEvent(source, { filter: withoutLosses })))).toBe(0);
	});

	test("states the node and kind filters in its subtitle", async () => {
		const narrow = { ...filter, nodes: new Set([1, 2]), kinds: new Set(["messageSent"] as const) };
		const root = parseSvg(await withSession(path, (session) => exportEveryEvent(session, { filter: narrow })));
		expect(textLabels(root).find((label) => label.startsWith("front-door"))).toMatch(
			/s {2}· {2}nodes balancer, web-1 {2}· {2}event kinds messageSent$/,
		);
	});

	test("shows only the requested nodes", async () => {
		const root = parseSvg(
			await withSession(path, (session) =>
				exportEveryEvent(session, { filter: { ...filter, nodes: new Set([1, 2]) } }),
			),
		);
		expect(textLabels(root).filter((label) => /^(crowd|balancer|web-\d)$/.test(label))).toEqual(["balancer", "web-1"]);
	});
});

/** Counts the crosses of the shaded timeline. Those of a lane share one path, with two strokes each. */
function countCrosses(root: Element): number {
	const paths = elementsByTag(root, "path").filter(
		(element) =>
			element.getAttribute("stroke") === palettes.light.bad && element.getAttribute("stroke-width") === "1.6",
	);
	return paths.reduce((sum, element) => sum + (element.getAttribute("d")?.match(/M/g)?.length ?? 0) / 2, 0);
}

function countLossesSentEarlier(visible: readonly JsonlEvent[], sent: ReadonlySet<string>): number {
	return visible.filter(
		({ kind, node, fields }) => kind === "messageDropped" && !sent.has(`${node}#${fields.sequence}`),
	).length;
}

/** Runs in the browser: renders an SVG and counts its distinct colours. */
const countColoursScript = `async (text) => {
	const image = new Image();
	image.src = URL.createObjectURL(new Blob([text], { type: "image/svg+xml" }));
	await image.decode();
	const canvas = new OffscreenCanvas(image.naturalWidth, image.naturalHeight);
	const context = canvas.getContext("2d");
	context.drawImage(image, 0, 0);
	return new Set(new Uint32Array(context.getImageData(0, 0, canvas.width, canvas.height).data.buffer)).size;
}`;

describe("every SVG export", () => {
	test("is well-formed with hostile titles and names", async () => {
		const plan = syntheticPlan();
		const hostile = ['<script>alert("1")</script>', "a & b ]]> 'c'", "\u0000\u0007\ud800\uffff😀\u0085"];
		const source = new MemorySource({
			...plan,
			title: hostile.join(" "),
			regions: [hostile[0] as string],
			nodes: plan.nodes.map((node, i) => ({ ...node, name: hostile[i] as string })),
			names: plan.names.map((name, i) => `${name}${hostile[i % 3]}`),
		});
		playSyntheticRun(source.log, { eventCount: 300 });
		for (const format of ["svg-topology", "svg-timeline"] as const) {
			const root = parseSvg(await exportText(source, format));
			expectNoActiveContent(root);
			expect(elementsByTag(root, "title")[0]?.textContent).toContain('<script>alert("1")</script>');
		}
	});

	test("uses the colours of the window's design tokens", () => {
		const tokens = readFileSync(join(rootDirectory, "src/renderer/style/tokens.css"), "utf8");
		const dark: { readonly [name: string]: string } = { ...palettes.dark, ...washes.dark };
		for (const [name, light] of Object.entries({ ...palettes.light, ...washes.light }))
			expect(tokens).toContain(`--${name}: light-dark(${light}, ${dark[name]});`);
	});

	test("renders in a browser and is not blank", async () => {
		const browser = await openBrowser();
		try {
			const page = await browser.newPage({ viewport: { width: 900, height: 600 } });
			const colours = new Map<string, number>();
			for (const format of ["svg-topology", "svg-timeline"] as const) {
				const svg = await withSession(path, (session) =>
					exportText(session, format, { filter: { fromUs: 390_000, toUs: 520_000 } }),
				);
				colours.set(format, await page.evaluate<number>(`(${countColoursScript})(${JSON.stringify(svg)})`));
			}
			for (const [format, count] of colours) expect(count, format).toBeGreaterThan(50);
		} finally {
			await browser.close();
		}
	});
});
