/** Direct interaction with the topology and the timeline, and comparing two branches. */
import { beforeEach, expect, test } from "vitest";
import { holdWindow } from "../e2e/window-fixture.ts";

const { hand } = holdWindow();
beforeEach(async () => {
	await hand.start("front-door", "Start paused");
	await hand.keyboard.press("m");
	await hand.keyboard.press("2");
	await hand.page.locator(".tool[aria-pressed=true]", { hasText: "Topology" }).waitFor();
});

test("Shift-drag selects the enclosed nodes, and Shift-click adds one", async () => {
	const [web4, web5, web3] = [await hand.placeOf("web-4"), await hand.placeOf("web-5"), await hand.placeOf("web-3")];
	const { mouse } = hand.page;
	const [left, right] = [Math.min(web4.x, web5.x) - 34, Math.max(web4.x, web5.x) + 34];
	const [top, bottom] = [Math.min(web4.y, web5.y) - 24, Math.max(web4.y, web5.y) + 34];
	await hand.keyboard.down("Shift");
	await mouse.move(left, top);
	await mouse.down();
	await mouse.move(right, top, { steps: 4 });
	await mouse.move(right, bottom, { steps: 4 });
	await mouse.move(left, bottom, { steps: 4 });
	await mouse.up();
	await hand.button("Partition 2 nodes from the rest").waitFor();
	await mouse.click(web3.x, web3.y);
	await hand.keyboard.up("Shift");
	await hand.button("Partition 3 nodes from the rest").click();
	await hand.page.getByText("partition {web-3 web-4 web-5} {crowd balancer web-1 web-2}").first().waitFor();
});

test("a cut is a timeline bar with a text alternative, and clicking it selects the link", async () => {
	await hand.command("cut balancer web-2");
	await hand.keyboard.press("3");
	const faultList = hand.page.getByRole("list", { name: "Lasting faults" });
	await hand.keyboard.press(" ");
	await faultList.getByText(/^cut balancer – web-2 since .*, for ([3-9]\d\d.* ms|[\d.]+ s) so far$/).waitFor();
	await hand.keyboard.press(" ");
	await hand.button("Play").waitFor();
	const canvas = hand.page.locator(".timeline-canvas");
	const box = await canvas.boundingBox();
	if (box === null) throw new Error("the timeline is not visible");
	// The current time is at four fifths of the width; the fault strip is just below the axis.
	await hand.page.mouse.click(box.x + 104 + (box.width - 104) * 0.7, box.y + 33);
	await hand.page.locator('tr[aria-selected="true"]').getByText("balancer – web-2").waitFor();
});

test("an in-flight message is selected by keyboard, inspected, and dropped from its menu", async () => {
	await hand.goOnTo("30ms");
	await hand.page.getByText(/^Messages in transit: [1-9]/).waitFor();
	await hand.page.getByRole("application").focus();
	await hand.keyboard.press("]");
	await hand.keyboard.press("Enter");
	const name = await hand.page.locator(".inspect-head h2").textContent();
	expect(name).toMatch(/^http\.\w+ #\d+, \S+ → \S+$/);
	await hand.page.getByRole("application").focus();
	await hand.keyboard.press("Shift+F10");
	await hand.page.getByRole("menuitem", { name: "Drop message" }).click();
	await hand.page
		.locator(".notice")
		.filter({ hasText: /^drop \S+#\d+/ })
		.waitFor();
	await hand.page
		.locator(".inspect-head")
		.getByText(/^(lost|no longer in transit)$/)
		.waitFor();
});

test("two branches are shown side by side, with the first differing event marked", async () => {
	await hand.command("crash web-3");
	await hand.keyboard.press("m");
	await hand.rowIn("web-3", "down");
	await hand.keyboard.press("u");
	await hand.page.getByText("branch 1", { exact: true }).waitFor();
	await hand.keyboard.press("m");
	await hand.keyboard.press("m");
	await hand.keyboard.press("5");
	await hand.button(/^Compare .+ with this$/).click();
	const other = hand.page.getByRole("region", { name: /^Other branch: main branch/ });
	await other.locator(".beside-event", { hasText: "crash web-3" }).waitFor();
	await hand.button("Go to first difference").click();
	await hand.page.getByText("Viewing the past").waitFor();
	await hand.button("Swap sides").click();
	await hand.page.getByRole("region", { name: /^This branch: main branch/ }).waitFor();
	await hand.button("Close comparison").click();
	await other.waitFor({ state: "detached" });
});

test("right-clicking a second row replaces the open context menu and moves the focus", async () => {
	await hand.rowIn("web-1", "up");
	const menu = (name: string) => hand.page.getByRole("menu", { name, exact: true });
	await hand.row("web-1").click({ button: "right" });
	await menu("web-1").waitFor();
	await hand.row("web-2").click({ button: "right" });
	await menu("web-2").waitFor();
	await menu("web-1").waitFor({ state: "detached" });
	await hand.framesDrawn(10);
	await hand.keyboard.press("ArrowDown");
	await hand.keyboard.press("Enter");
	await menu("web-2").waitFor({ state: "detached" });
	await hand.rowIn("web-2", "down");
});
