/** Exports from the window: PNG images, the visible range only, and cancellation. */

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { constants, openSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { Socket } from "node:net";
import { basename, dirname, join } from "node:path";
import { decode } from "fast-png";
import { beforeEach, expect, test } from "vitest";
import { toHex } from "../../../src/core/digest.ts";
import { palettes } from "../../../src/drawing/palette.ts";
import { withSession } from "../../support/exports/export-helpers.ts";
import { record } from "../../support/hosts/command-line.ts";
import { chooseExport, exportAs, exportPreview } from "../e2e/export-dialog.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow({
	prepare: ({ library }) => record(join(library, "front-door run.quorate"), ["front-door"]),
});
const { driver, openSession } = fixture;
/** The lab service's temporary folder. */
const serviceTempFolder = (): string => join(fixture.folder, "tmp");

beforeEach(async () => {
	await openSession("front-door run");
	await driver.showView("Timeline");
	await driver.keyboard.press("End");
	await driver.clockAt("00:20.000").waitFor();
	await driver.page.locator(".timeline-canvas").waitFor();
});

const saveSessionFile = (): Promise<string> => fixture.lab.saveFile(() => exportAs(driver.page, "session"));

test.each(["png-topology", "png-timeline"] as const)("%s is a large enough image with metadata", async (format) => {
	// Neither a dark window nor a closed view matters to the picture.
	await driver.page.emulateMedia({ colorScheme: "dark" });
	await driver.showView("Charts");
	const bytes = readFileSync(await fixture.lab.saveFile(() => exportAs(driver.page, format)));
	await driver.page.emulateMedia({ colorScheme: "light" });
	expect(bytes.subarray(1, 4).toString("latin1")).toBe("PNG");
	const { resolution } = decode(bytes);
	const metresPerInch = 0.0254;
	expect(resolution!.x * metresPerInch).toBeGreaterThan(299);
	expect(bytes.readUInt32BE(16) / resolution!.x).toBeCloseTo(0.18, 3);
	expect(bytes.length).toBeGreaterThan(20_000);
	const { width, height, corners, colours } = analyseImage(bytes);
	expect([width, height]).toEqual([bytes.readUInt32BE(16), bytes.readUInt32BE(20)]);
	const { light } = palettes;
	const background = format === "png-topology" ? light.paper : light.raised;
	expect(corners).toEqual([background, background]);
	// Node names, links and events appear in their theme colours.
	for (const colour of format === "png-topology" ? [light.ink, light.line, light.good] : [light.ink, light.bad])
		expect(colours[colour] ?? 0, colour).toBeGreaterThan(50);
	expect(colours[background] ?? 0).toBeGreaterThan(width * height * 0.2);
	const { text } = decode(bytes, { checkCrc: true });
	expect(text.Title).toBe("Load balancing");
	const { quorate } = JSON.parse(text.quorate ?? "") as { readonly quorate: { readonly [name: string]: unknown } };
	expect(quorate).toMatchObject({ program: "Quorate", format, lab: "front-door", sessionFinished: true });
	const sessionPath = join(fixture.library, "front-door run.quorate");
	expect(quorate.digest).toBe(await withSession(sessionPath, async (session) => toHex(session.head().digest)));
	expect(quorate.session).toMatch(/^front-door /);
	expect(quorate.holds).toMatch(format === "png-topology" ? /^the cluster at \d+\.\d{6}s$/ : /^everything$/);
});

test("an export can be limited to the visible range", async () => {
	await driver.showEveryEvent();
	const save = await chooseExport(driver.page, "jsonl");
	const preview = exportPreview(driver.page).locator("pre");
	expect(await preview.innerText()).toMatch(/"whole":true[\s\S]*\n…$/);
	await driver.button("Visible part").click();
	const scopeLabel = (await driver.page.locator(".export-scope").textContent()) ?? "";
	expect(scopeLabel).toMatch(/^[\d.]+ (s|ms|µs|min).* to .*, all nodes$/);
	const [previewedMetadata] = (await preview.innerText()).split("\n");
	const job = driver.page.locator(".jobs .notice");
	const path = await fixture.lab.saveFile(() => save.click());
	const lines = readFileSync(path, "utf8")
		.trimEnd()
		.split("\n")
		.slice(1)
		.map((line) => JSON.parse(line) as { readonly atUs: number });
	expect(readFileSync(path, "utf8").split("\n")[0]).toBe(previewedMetadata);
	const first = lines[0]?.atUs ?? 0;
	const last = lines.at(-1)?.atUs ?? 0;
	expect(last - first).toBeLessThan(20_000_000);
	expect(lines.length).toBeLessThan(20_000);
	await job.getByRole("button", { name: "Dismiss" }).click();
});

test.runIf(process.platform !== "win32")("a cancelled export leaves no file", async () => {
	// The first download creates the folder.
	await saveSessionFile();
	const before = temporaryFiles();
	const nextNumber = Math.max(...before.map((path) => Number(basename(path)))) + 1;
	// The partial file is a FIFO that is never drained, so the export blocks until it is cancelled.
	const partialPath = join(serviceTempFolder(), dirname(before[0] ?? ""), `${nextNumber}.partial`);
	execFileSync("mkfifo", [partialPath]);
	const pipe = new Socket({ fd: openSync(partialPath, constants.O_RDWR | constants.O_NONBLOCK), writable: false });
	const started = once(pipe, "readable");
	await exportAs(driver.page, "trace");
	await started;
	await driver.page.locator(".jobs").getByRole("button", { name: "Cancel" }).click();
	// The service handles calls in order, so a response to a later call proves that it received the cancellation.
	await driver.keyboard.press("Home");
	await driver.waitForRowRate("web-1", /^–$/);
	pipe.destroy();
	await driver.page.locator(".jobs").getByText("Cancelled").waitFor();
	expect(temporaryFiles()).toEqual(before);
	expect(driver.pageErrors).toEqual([]);
});

test("a failed download is reported at once in the page", async () => {
	const { library } = fixture;
	const save = await chooseExport(driver.page, "session");
	await exportPreview(driver.page).waitFor();
	for (const name of readdirSync(library).filter((file) => file.endsWith(".quorate"))) rmSync(join(library, name));
	await expect(fixture.lab.saveFile(() => save.click())).rejects.toThrow(
		/the page shows an error: Session not found: "front-door .*"/,
	);
});

interface ImageStats {
	readonly width: number;
	readonly height: number;
	/** Colours of the first and last pixel of the top row. */
	readonly corners: readonly string[];
	/** Pixel count by colour. */
	readonly colours: { readonly [colour: string]: number };
}

/** Decodes with a third-party library, independently of the browser. */
function analyseImage(bytes: Buffer): ImageStats {
	const { width, height, channels, data } = decode(bytes);
	const hexAt = (pixel: number): string =>
		`#${[0, 1, 2].map((channel) => (data[pixel * channels + channel] ?? 0).toString(16).padStart(2, "0")).join("")}`;
	const counts = new Map<number, number>();
	const firstPixelByColour = new Map<number, number>();
	for (let pixel = 0; pixel < width * height; pixel++) {
		const offset = pixel * channels;
		const colour = ((data[offset] ?? 0) << 16) | ((data[offset + 1] ?? 0) << 8) | (data[offset + 2] ?? 0);
		counts.set(colour, (counts.get(colour) ?? 0) + 1);
		if (!firstPixelByColour.has(colour)) firstPixelByColour.set(colour, pixel);
	}
	const colours = Object.fromEntries(
		[...counts].map(([colour, count]) => [hexAt(firstPixelByColour.get(colour) ?? 0), count]),
	);
	return { width, height, corners: [hexAt(0), hexAt(width - 1)], colours };
}

/** The service's temporary export files, complete and partial. */
function temporaryFiles(): readonly string[] {
	return readdirSync(serviceTempFolder())
		.filter((name) => name.startsWith("quorate-files-"))
		.flatMap((name) => readdirSync(join(serviceTempFolder(), name, "content")).map((file) => `${name}/content/${file}`))
		.sort();
}
