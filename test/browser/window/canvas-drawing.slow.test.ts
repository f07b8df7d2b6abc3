/**
 * The topology, timeline and scrubber canvases follow the run and the user's actions. The shapes and labels of nodes
 * and links are tested in test/simulator/pictures/topology-symbols.gate.test.ts.
 */
import { expect, test } from "vitest";
import { nodeIcons } from "../../../src/drawing/node-icons.ts";
import { palettes } from "../../../src/drawing/palette.ts";
import { type CanvasFrame, lastCanvasFrame } from "../../support/browser/canvas-recorder.ts";
import type { DeclaredRun } from "../e2e/declared-run.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const colours = palettes.light;
const { driver, openRun } = setUpWindow({ recordsCanvas: true });

async function openFrontDoor(state: Omit<DeclaredRun, "lab"> = {}): Promise<void> {
	await openRun({ lab: "front-door", ...state });
	await driver.keyboard.press("m");
	await driver.keyboard.press("1");
	await driver.page.locator(".topology-graph").waitFor();
}

const staticLayer = (): Promise<CanvasFrame> => lastCanvasFrame(driver.page, ".topology-canvas", 0);
const animatedLayer = (): Promise<CanvasFrame> => lastCanvasFrame(driver.page, ".topology-canvas", 1);
const scrubber = (): Promise<CanvasFrame> => lastCanvasFrame(driver.page, ".scrubber canvas");
const timeline = (): Promise<CanvasFrame> => lastCanvasFrame(driver.page, ".timeline-canvas");
const countOccurrences = <Value>(values: readonly Value[], target: Value): number =>
	values.filter((value) => value === target).length;
const textsOf = ({ words }: CanvasFrame): readonly string[] => words.map(({ text }) => text);

/** The texts drawn at and below a node's name. */
async function readNodeLabels(node: string): Promise<readonly string[]> {
	const { words } = await staticLayer();
	const nameLabel = words.find(({ text }) => text === node);
	if (nameLabel === undefined) return [];
	return words
		.filter(({ x, y }) => Math.abs(y - nameLabel.y - 12) < 16 && Math.abs(x - nameLabel.x) < 170)
		.map(({ text }) => text);
}

test("the wiring shows the states, clocks and loads of a run, and is repainted after a command", async () => {
	await openFrontDoor({ commands: ["0s slow web-2 20x", "0s clock web-4 +2s", "0s cut balancer web-1"], time: "2s" });
	await driver.chooseMenuItem("View", "Show wiring");
	const cutLineCount = async (): Promise<number> => countOccurrences((await staticLayer()).lines, `${colours.bad} 9,6`);
	await expect.poll(() => readNodeLabels("web-2"), eventually).toContain("slow");
	expect(await readNodeLabels("web-2")).toContainEqual(expect.stringMatching(/^queue [1-9]/));
	await expect.poll(async () => textsOf(await staticLayer()).join(" "), eventually).toContain("12:00:04.0 +2 s");
	await expect.poll(async () => (await staticLayer()).fills, eventually).toContain(colours.bad);
	await expect.poll(cutLineCount, eventually).toBe(1);
	await driver.command("heal all");
	await expect.poll(cutLineCount, eventually).toBe(0);

	await openRun({ lab: "leader-election", time: "1s" });
	await expect.poll(async () => countOccurrences((await staticLayer()).icons, nodeIcons.leader), eventually).toBe(1);
});

test("a partition puts walls around nodes that stay in place, and the label on the wall heals only the partition", async () => {
	const readLetters = async () => textsOf(await staticLayer()).filter((text) => /^[A-D]$/.test(text));
	await openFrontDoor({ commands: ["0s cut balancer web-5"] });
	const before = await driver.positionOf("web-2");
	await driver.command("partition {web-2} {web-4} {crowd balancer web-1 web-3 web-5}");
	await expect.poll(readLetters, eventually).toEqual(["A", "B"]);
	expect(await driver.positionOf("web-2")).toEqual(before);
	await driver.chooseMenuItem("View", "Show legend");
	await driver.page.locator(".topology .legend", { hasText: /partition.*blocked.*cut/ }).waitFor();
	await driver.button("Partition: actions").press("Enter");
	await driver.menuItem("Heal partition").press("Enter");
	await expect.poll(readLetters, eventually).toEqual([]);
	await driver.waitForRowState("balancer – web-2", "up");
	await driver.waitForRowState("balancer – web-5", "cut");
	expect(await driver.positionOf("web-2")).toEqual(before);
});

test("an in-flight message is drawn as an envelope, becomes a cross when dropped, and arrives later when delayed", async () => {
	await openFrontDoor({ time: "30ms" });
	const crossCount = async (): Promise<number> =>
		(await animatedLayer()).stamps.filter((stamp) => stamp.includes(colours.bad)).length;
	const envelopeCount = async (): Promise<number> =>
		(await animatedLayer()).stamps.filter((stamp) => stamp.includes(colours.message)).length;
	await expect.poll(envelopeCount, eventually).toBeGreaterThan(0);
	expect(await crossCount()).toBe(0);
	await driver.showNodes();
	await driver.page.getByText(/^Messages in transit: /).click();
	const rows = driver.page.locator(".messages-under-way tbody tr");
	const inFlightRows = rows.filter({ hasText: "→ in transit" });
	const droppedMessageName = (await inFlightRows.last().locator(".row-name").textContent()) ?? "";
	await inFlightRows.last().locator(".row-name").press("Shift+F10");
	await driver.page.getByRole("menuitem", { name: "Drop message" }).press("Enter");
	await driver.page.locator(".messages-under-way tr", { hasText: droppedMessageName }).getByText("✕ lost").waitFor();
	await driver.showDrawing();
	await expect.poll(crossCount, eventually).toBe(1);

	await driver.showNodes();
	await driver.page.getByText(/^Messages in transit: /).click();
	const row = inFlightRows.first();
	const messageName = (await row.locator(".row-name").textContent()) ?? "";
	await row.locator(".row-name").press("Enter");
	await driver.page.locator(".inspect-head", { hasText: messageName }).waitFor();
	await driver.unfold("Times");
	const arrivalMs = async (): Promise<number> => {
		const text =
			(await driver.page.locator(".view-facts div", { hasText: "Arrives" }).locator("dd").textContent()) ?? "";
		return Number(/^([\d.]+)s/.exec(text)?.[1]) * 1_000;
	};
	const arrivalBeforeMs = await arrivalMs();
	await driver.page
		.locator(".inspect-actions")
		.getByTitle(/^All actions for/)
		.click();
	await driver.page.getByRole("menuitem", { name: "Delay by 200 ms" }).click();
	await expect.poll(async () => Math.round((await arrivalMs()) - arrivalBeforeMs), eventually).toBe(200);
});

test("a duplicate message has its own symbol and is labelled in the legend, the list and the inspector", async () => {
	const legend = driver.page.locator(".legend", { hasText: "duplicate" });
	const duplicateCount = async (): Promise<number> =>
		(await animatedLayer()).stamps.filter((stamp) => stamp.includes(colours.warning)).length;
	await openFrontDoor({ time: "30ms" });
	await driver.chooseMenuItem("View", "Show legend");
	await expect.poll(async () => (await animatedLayer()).stamps.length, eventually).toBeGreaterThan(0);
	expect([await duplicateCount(), await legend.count()]).toEqual([0, 0]);
	await driver.command("set link crowd balancer duplicateRatio 100%");
	await driver.runUntil("34ms");
	await legend.waitFor();
	await expect.poll(duplicateCount, eventually).toBeGreaterThan(0);
	const drawnCount = await duplicateCount();
	expect((await animatedLayer()).stamps.length).toBeGreaterThan(drawnCount);
	await driver.showNodes();
	await driver.page.getByText(/^Messages in transit: /).click();
	const duplicateRows = driver.page.locator(".messages-under-way tbody tr", { hasText: /#\d+ \(copy \d+\)/ });
	await expect.poll(() => duplicateRows.count(), eventually).toBe(drawnCount);
	await duplicateRows.first().locator(".row-name").press("Enter");
	await driver.page
		.locator(".inspect-head", { hasText: /\(copy \d+\)/ })
		.getByText("duplicate", { exact: true })
		.waitFor();
	await driver.keyboard.press("2");
	await driver.showEveryEvent();
	await driver.page.locator(".timeline-legend", { hasText: "duplicate" }).waitFor();
});

test("the scrubber has labels and different marks for faults and repairs", async () => {
	const readMarkCounts = async () => {
		const { fills, lines } = await scrubber();
		return { faults: countOccurrences(fills, colours.bad), repairs: countOccurrences(lines, colours.good) };
	};
	await openFrontDoor();
	expect(await readMarkCounts()).toEqual({ faults: 0, repairs: 0 });
	await driver.command("crash web-3");
	await expect.poll(async () => (await readMarkCounts()).faults, eventually).toBeGreaterThan(0);
	const afterCrash = await readMarkCounts();
	expect(afterCrash.repairs).toBe(0);
	expect(textsOf(await scrubber()).join()).toContain("web-3");
	await driver.command("restart web-3");
	await expect.poll(async () => (await readMarkCounts()).repairs, eventually).toBeGreaterThan(0);
	await driver.command("cut balancer web-1");
	await expect.poll(async () => (await readMarkCounts()).faults, eventually).toBeGreaterThan(afterCrash.faults);
});

/** The timeline's lane names, top to bottom. */
async function readLaneNames(): Promise<readonly string[]> {
	const { words } = await timeline();
	return words
		.filter(({ text, x }) => /^(crowd|balancer|web-\d)$/.test(text) && x < 104)
		.sort((a, b) => a.y - b.y)
		.map(({ text }) => text);
}

test("the timeline's axis switches between simulation time, node clocks, Lamport time and vector clocks", async () => {
	await openFrontDoor({ commands: ["0s clock web-1 +1s"], time: "300ms" });
	await driver.keyboard.press("2");
	await driver.showEveryEvent();
	await expect
		.poll(readLaneNames, eventually)
		.toEqual(["crowd", "balancer", "web-1", "web-2", "web-3", "web-4", "web-5"]);
	const expectTimeBase = async (name: string): Promise<void> => {
		await driver.button("View").click();
		await driver.page.getByRole("menuitemradio", { name, exact: true, checked: true }).waitFor();
		await driver.keyboard.press("Escape");
		await driver.page.getByRole("menu").waitFor({ state: "detached" });
	};
	const readAxisLabelKinds = async () => {
		const axisLabels = (await timeline()).words.filter(({ x, y }) => y < 24 && x > 104).map(({ text }) => text);
		const hasLabels = (pattern: RegExp): boolean => axisLabels.filter((text) => pattern.test(text)).length > 1;
		return { stamps: hasLabels(/^L\d+$/), weights: hasLabels(/^Σ\d+$/), ticks: hasLabels(/^\d/) };
	};
	await expect.poll(readAxisLabelKinds, eventually).toEqual({ stamps: false, weights: false, ticks: true });
	await driver.keyboard.press("b");
	await expectTimeBase("Node clocks");
	await expect.poll(readAxisLabelKinds, eventually).toEqual({ stamps: false, weights: false, ticks: true });
	await driver.keyboard.press("b");
	await expectTimeBase("Lamport time");
	await expect.poll(readAxisLabelKinds, eventually).toEqual({ stamps: true, weights: false, ticks: false });
	await driver.orderBy("Vector clocks");
	await expect.poll(readAxisLabelKinds, eventually).toEqual({ stamps: false, weights: true, ticks: false });
	await driver.orderBy("Simulation time");
	await expect.poll(readAxisLabelKinds, eventually).toEqual({ stamps: false, weights: false, ticks: true });
});

test("lanes are reordered and zoomed by keyboard, and every view highlights the selected event's causes and effects", async () => {
	await openFrontDoor({ time: "300ms" });
	await driver.keyboard.press("2");
	await driver.showEveryEvent();
	await driver.chooseMenuItem("View", "Lanes…");
	await driver.button("Move web-1 up").press("Enter");
	await driver.keyboard.press("Escape");
	await expect
		.poll(readLaneNames, eventually)
		.toEqual(["crowd", "web-1", "balancer", "web-2", "web-3", "web-4", "web-5"]);

	// The status is empty while a new range loads.
	const status = driver.page.locator(".timeline-note", { hasText: "event" });
	const visibleEventCount = async (): Promise<number> =>
		Number(((await status.textContent()) ?? "").replaceAll(/[^\d]/g, ""));
	const canvas = driver.page.locator(".timeline-canvas");
	await driver.button("Whole run").click();
	// 500 visitors per second, with about a dozen events each.
	await expect.poll(visibleEventCount, eventually).toBeGreaterThan(1_200);
	const totalCount = await visibleEventCount();
	await canvas.focus();
	for (let presses = 0; presses < 3; presses++) await driver.keyboard.press("+");
	await expect.poll(visibleEventCount, eventually).toBeLessThan(totalCount / 2);

	const expectHighlights = async (isShown: boolean): Promise<void> => {
		const hasLine = (lines: readonly string[], colour: string, isDashed: boolean): boolean =>
			lines.some((line) => line.startsWith(colour) && line.includes(" ") === isDashed);
		for (const [show, read] of [
			[() => driver.showView("Timeline"), timeline],
			[() => driver.showDrawing(), staticLayer],
		] as const) {
			await show();
			const readHighlights = async () => {
				const { lines, words } = await read();
				return [words.length > 0, hasLine(lines, colours.past, true), hasLine(lines, colours.future, false)];
			};
			await expect.poll(readHighlights, eventually).toEqual([true, isShown, isShown]);
		}
	};
	await expectHighlights(false);
	await driver.showView("All events");
	// Early enough to have effects on other nodes.
	await driver.page.locator("#event-search").fill("kind=messageDelivered text~/balancer#319/");
	await driver.page.locator(".event-row", { hasText: "balancer#319 delivered" }).click();
	await driver.page.locator('.event-row[aria-selected="true"]').waitFor();
	await expectHighlights(true);
	await driver.showView("All events");
	await driver.page.locator("#event-search").fill("");
	for (const side of ["past", "future"]) await driver.page.locator(`.event-row.${side}`).first().waitFor();
	await driver.showPanel("Nodes");
	await driver.page.locator("tr .cone-sign").first().waitFor();
	for (const label of [
		/a cause of the selected event|a cause and an effect/,
		/an effect of the selected event|a cause and an effect/,
	])
		await driver.page.locator("tr").filter({ hasText: label }).first().waitFor();
	await driver.keyboard.press("Escape");
	await expectHighlights(false);
});

test("Raft's timers have their textbook names, and rewinding shows them as they were", async () => {
	const readTimers = async (): Promise<readonly string[]> =>
		textsOf(await animatedLayer())
			.join(" ")
			.match(/(election timeout|heartbeat) in [\d.]+/g) ?? [];
	const readNames = async () => (await readTimers()).map((text) => text.replace(/ in .*/, "")).sort();
	const names = [...Array.from({ length: 4 }, () => "election timeout"), "heartbeat"];
	await openRun({ lab: "leader-election", time: "1500ms" });
	await driver.page.locator(".topology-key", { hasText: "election timeout, heartbeat" }).waitFor();
	await driver.chooseMenuItem("View", "Show wiring");
	await expect.poll(readNames, eventually).toEqual(names);
	const live = await readTimers();
	await driver.runUntil("2s");
	await expect.poll(readTimers, eventually).not.toEqual(live);
	await driver.page.getByLabel("Time in the run").fill("1500000");
	await expect.poll(readTimers, eventually).toEqual(live);
});
