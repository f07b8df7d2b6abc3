import * as fc from "fast-check";
import { expect, test } from "vitest";
import { palettes } from "../../../../drawing/palette.ts";
import { SvgSurface } from "../../../../drawing/svg-surface.ts";
import type { TerminalLine } from "../../../../os/shell/view/transcript.ts";
import { noteBandHeightPx, paintNote } from "./clip/note-band.ts";
import { paintTerminal, terminalWidthPx } from "./terminal-painter.ts";

const columns = 39;

function textsOf(surface: SvgSurface): readonly { readonly text: string; readonly y: number }[] {
	const texts = surface.take().matchAll(/<text x="[^"]*" y="([^"]*)"[^>]*>([^<]+)</g);
	return [...texts].map(([, y, text = ""]) => ({ text, y: Number(y) }));
}

function rowsOf(output: string): readonly string[] {
	const line = { isResult: true, output, ok: true, phase: "answered" } as TerminalLine;
	const rows = [{ kind: "line", line } as const];
	const transcript = { lines: [line], rows, directory: "/", isBusy: true, inputPrompt: null, recallable: [] };
	const surface = new SvgSurface("test");
	const box = { left: 0, top: 0, right: terminalWidthPx, bottom: 2_000 };
	paintTerminal(surface, { laptop: "laptop", transcript, notice: "" }, { box, atUs: 0 });
	return textsOf(surface)
		.slice(1)
		.map(({ text }) => text);
}

test("the terminal breaks between words, and inside one only if it is longer than a row", async () => {
	await fc.assert(
		fc.property(fc.array(fc.stringMatching(/^[a-z]{1,39}$/), { minLength: 1, maxLength: 30 }), (words) => {
			const rows = rowsOf(words.join(" "));
			expect(rows.flatMap((row) => row.trim().split(" "))).toEqual(words);
			expect(Math.max(...rows.map(({ length }) => length))).toBeLessThanOrEqual(columns);
		}),
		{ seed: 1 },
	);
	expect(rowsOf("x".repeat(50))).toEqual(["x".repeat(columns), "x".repeat(11)]);
});

test("the columns of a table stay aligned", () => {
	expect(rowsOf("  PID  NAME\n    1  primes\na\tb")).toEqual(["  PID  NAME", "    1  primes", "a       b"]);
});

test("every note of a clip stays inside the band below the drawing", () => {
	const surface = new SvgSurface("test");
	const texts = ["Look.", "word ".repeat(60), "word ".repeat(4_000)];
	expect(noteBandHeightPx(surface, [], 900)).toBe(0);
	const band = { left: 0, top: 500, right: 900, bottom: 500 + noteBandHeightPx(surface, texts, 900) };
	for (const text of texts) {
		paintNote(surface, { heading: "Note 1 of 3", text, band, target: undefined }, palettes.light);
		const rows = textsOf(surface);
		expect(rows.length).toBeGreaterThan(1);
		expect(rows.filter(({ y }) => y < band.top || y > band.bottom)).toEqual([]);
	}
});
