/**
 * The inspector's fields: no line break inside a word or between a number and its unit, and the inbox of a paused node.
 */
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

/** Finds words and number-unit pairs that are split across lines, and fields that overflow their list. */
function findLayoutProblems(): Promise<readonly string[]> {
	return driver.page.locator(".side .panel dl").evaluateAll((lists) => {
		interface Box {
			readonly top: number;
			readonly left: number;
			readonly right: number;
		}
		interface DomNode {
			readonly textContent: string;
			readonly className: string;
			readonly childNodes: Iterable<DomNode>;
			readonly nodeType: number;
			getBoundingClientRect(): Box;
			querySelectorAll(selector: string): Iterable<DomNode>;
		}
		interface DomRange {
			setStart(node: DomNode, offset: number): void;
			setEnd(node: DomNode, offset: number): void;
			getClientRects(): Iterable<Box>;
		}
		const { document } = globalThis as unknown as { readonly document: { createRange(): DomRange } };
		const countLines = (node: DomNode, from: number, to: number): number => {
			const range = document.createRange();
			range.setStart(node, from);
			range.setEnd(node, to);
			return new Set([...range.getClientRects()].map(({ top }) => Math.round(top))).size;
		};
		const collectTextNodes = (node: DomNode): readonly DomNode[] =>
			node.nodeType === 3 ? [node] : [...node.childNodes].flatMap(collectTextNodes);
		return (lists as unknown as readonly DomNode[]).flatMap((list) =>
			[...list.querySelectorAll("dt, dd")].flatMap((field) => {
				const textNodes = collectTextNodes(field);
				const splitWords = textNodes.flatMap((textNode) =>
					[...textNode.textContent.matchAll(/\d[\d.,]* ?(?:µs|ms|s|%)(?=[\s,)]|$)|\S+/g)].flatMap(
						({ 0: word, index }) => (countLines(textNode, index, index + word.length) > 1 ? [word] : []),
					),
				);
				const fieldBox = field.getBoundingClientRect();
				const listBox = list.getBoundingClientRect();
				return fieldBox.left < listBox.left - 1 || fieldBox.right > listBox.right + 1
					? [...splitWords, `out of its list: ${field.textContent}`]
					: splitWords;
			}),
		);
	});
}

const fieldValue = (name: string) =>
	driver.page.locator(".side .panel dl div", { hasText: name }).locator("dd").first();

test("the inspector never breaks a line inside a word or between a number and its unit, for a message, a link or a node", async () => {
	await openRun({
		lab: "front-door",
		commands: ["0s clock web-2 +2500ms", "0s set link balancer web-2 floorUs 20ms"],
		time: "300ms",
	});
	for (const name of ["balancer – web-2", "web-2"]) {
		await driver.showPanel("Nodes");
		await driver.row(name).getByRole("button", { name, exact: true }).press("Enter");
		await driver.page.locator(".inspect-head h2", { hasText: "web-2" }).waitFor();
		if (name === "web-2") await driver.unfold("Details");
		await fieldValue(name === "web-2" ? "Node clock" : "Lost so far").waitFor();
		expect(await findLayoutProblems()).toEqual([]);
	}
	expect(await fieldValue("Node clock").textContent()).toBe("00:02.800 (skew 2.5 s)");
	expect(await fieldValue("Runs on").textContent()).toMatch(/^thread \d+, /);
	await driver.showPanel("Nodes");
	await driver.page.getByText(/^Messages in transit: /).click();
	const row = driver.page.locator(".messages-under-way tbody tr", { hasText: "crowd → balancer" }).first();
	await row.locator(".row-name").press("Enter");
	await driver.unfold("Times");
	await fieldValue("On this link since").waitFor();
	// This link's minimum latency is 20 ms.
	await expect
		.poll(() => fieldValue("On this link since").textContent(), eventually)
		.toMatch(/^0\.(2[789]\d{4}|300000)s, [\d.]+ (ms|µs) ago$/);
	expect(await fieldValue("Arrives").textContent()).toMatch(/^0\.3[012]\d{4}s, in [\d.]+ (ms|µs)$/);
	expect(await findLayoutProblems()).toEqual([]);
});

test("the inspector lists a paused node's inbox, which empties on resume", async () => {
	await openRun({ lab: "front-door", commands: ["300ms pause web-1"], time: "600ms" });
	await driver.waitForRowState("web-1", "paused");
	await driver.row("web-1").getByRole("button", { name: "web-1", exact: true }).press("Enter");
	await driver.unfold("Details");
	const inbox = driver.page.locator(".block .block", {
		has: driver.page.getByRole("heading", { name: "Inbox", exact: true }),
	});
	const rows = inbox.locator("li");
	// The node gets about 100 visitors per second until the balancer considers it dead.
	await expect.poll(() => rows.count(), eventually).toBeGreaterThan(5);
	const rowTexts = await rows.allTextContents();
	expect(await inbox.locator("header .number").textContent()).toBe(`${rowTexts.length}`);
	for (const text of rowTexts) expect(text).toMatch(/^http\.(request|health) #\d+balancer$/);
	expect(new Set(rowTexts).size).toBe(rowTexts.length);
	await driver.command("resume web-1");
	await driver.runUntil("601ms");
	await inbox.getByText("None", { exact: true }).waitFor();
	expect(await rows.count()).toBe(0);
});
