/** Try this and the film follow the user's commands and the displayed time. */
import { expect, test } from "vitest";
import { labelsOf, parseMarkup } from "../../simulator/pictures/markup.ts";
import { chooseExport, exportPreview } from "../e2e/export-dialog.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const advice = (text: RegExp) => driver.page.locator(".free-play-advice", { hasText: text }).waitFor();
const film = (name: RegExp) => driver.page.getByRole("img", { name }).waitFor();
const seek = (us: number) => driver.page.getByRole("slider", { name: "Time in the run" }).fill(String(us));

test("only the crash of the leader advances the suggestion about it", async () => {
	await openRun({ lab: "leader-election", freePlay: true, parameters: { servers: "5" }, time: "3s" });
	await advice(/Crash the leader/);
	await driver.command("crash followers of server-*");
	await advice(/down\. When you have repaired that/);
	await driver.command("restart server-*");
	await advice(/Crash the leader/);
	await driver.runUntil("7s");
	await driver.command("crash leader of server-*");
	await advice(/crash it too/);
});

test("the film stalls without a door, rewinds with the suggestion, folds, and is in the exported picture", async () => {
	const commands = ["6s crash chicago-door", "13s crash ohio-door"];
	await openRun({ lab: "movie-night", freePlay: true, commands, time: "22s" });
	await film(/Buffering….*The buffer is empty, stopped for/);
	await advice(/Restart both doors/);
	expect(await driver.axe()).toEqual([]);

	await chooseExport(driver.page, "svg-topology");
	const url = await exportPreview(driver.page).getByRole("img").getAttribute("src");
	const texts = labelsOf(parseMarkup(await (await fetch(url!)).text(), "image/svg+xml")).map(({ text }) => text);
	expect(texts).toEqual(expect.arrayContaining(["What the user sees", "Buffering…"]));
	await driver.keyboard.press("Escape");

	await seek(5_000_000);
	await film(/The film is playing, 0:0\d of 1:00, .* in the buffer, never stopped/);
	await advice(/crash chicago-door/);

	await driver.showPanel("What if?");
	await driver.button(/^What the user sees/).click();
	await film(/The film is playing/);
});
