import type { WriteStream } from "node:tty";
import { expect, test } from "vitest";
import { Progress } from "./progress.ts";
import { Terminal } from "./terminal.ts";

function createProgress(isTTY: boolean): { readonly progress: Progress; readonly written: string[] } {
	const written: string[] = [];
	const stream = {
		isTTY,
		columns: 80,
		on: () => {},
		write: (text: string) => written.push(text),
	} as unknown as WriteStream;
	return { progress: new Progress(new Terminal(stream, stream, {}), "runs"), written };
}

test("the bar is redrawn at a limited rate, and its estimate ignores resumed work", () => {
	const { progress, written } = createProgress(true);
	progress.show(1_000, 2_000, 0);
	progress.show(1_001, 2_000, 50);
	progress.show(1_200, 2_000, 4_000);
	progress.end();
	expect(written).toEqual([
		"\r██████████░░░░░░░░░░ 1,000 of 2,000 runs\u001b[K",
		"\r████████████░░░░░░░░ 1,200 of 2,000 runs, about 16 s left\u001b[K",
		"\r\u001b[K",
	]);
});

test("nothing is written to a pipe or a log file", () => {
	const { progress, written } = createProgress(false);
	progress.show(1, 2);
	progress.end();
	expect(written).toEqual([]);
});

test("findings stay above the line on a terminal, and are erased with all their rows", () => {
	const { progress, written } = createProgress(true);
	progress.showFinding("short");
	progress.showFinding("long".repeat(30));
	progress.end();
	expect(written[0]).toBe("\r\u001b[Kshort\n");
	expect(written.at(-1)).toBe("\u001b[3A\u001b[J");
});
