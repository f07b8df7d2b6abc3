/** The event list scrolls with the viewed time and the selection. */
import { join } from "node:path";
import { test } from "vitest";
import { record } from "../../support/hosts/command-line.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openSession } = setUpWindow({
	prepare: ({ library }) => record(join(library, "door.quorate"), ["front-door", "--until", "6s"]),
});

/** Runs in the page: whether the last event up to the viewed time is scrolled into view. */
function isCurrentEventVisible(): boolean {
	interface Element {
		readonly className: string;
		getBoundingClientRect(): { readonly top: number; readonly bottom: number };
	}
	interface BrowserGlobals {
		readonly document: {
			querySelector(selector: string): Element | null;
			querySelectorAll(selector: string): Iterable<Element>;
		};
	}
	const { document } = globalThis as unknown as BrowserGlobals;
	const listBox = document.querySelector(".event-list .listbox")?.getBoundingClientRect();
	if (listBox === undefined) return false;
	const rows = [...document.querySelectorAll(".event-row")].sort(
		(a, b) => a.getBoundingClientRect().top - b.getBoundingClientRect().top,
	);
	const pastRows = rows.filter(({ className }) => !className.split(" ").includes("later"));
	const lastPastBox = pastRows.at(-1)?.getBoundingClientRect();
	if (lastPastBox === undefined || lastPastBox.bottom < listBox.top + 2 || lastPastBox.top > listBox.bottom - 2)
		return false;
	return pastRows.length < rows.length || document.querySelector(".clock") !== null;
}

test("the event list follows scrubbing and stepping, and shows the selected event", async () => {
	await openSession("door");
	await driver.keyboard.press("End");
	await driver.showView("All events");
	await driver.page.waitForFunction(isCurrentEventVisible);
	const slider = driver.page.getByRole("slider", { name: "Time in the run" });
	for (const timeUs of ["1500000", "5200000", "800000"]) {
		await slider.fill(timeUs);
		await driver.page.locator(".event-row.later").first().waitFor({ state: "attached" });
		await driver.page.waitForFunction(isCurrentEventVisible);
	}
	await driver.page.getByRole("tab", { name: "Events" }).focus();
	await driver.keyboard.press(".");
	await driver.page.locator('.event-row[aria-selected="true"]').waitFor();
});
