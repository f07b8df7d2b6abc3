import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import type { WriteStream } from "node:tty";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { assert, QuorateError } from "../../shared/errors.ts";
import { printRunError } from "./crash-report.ts";
import { Terminal } from "./terminal.ts";

function createTerminal(): { readonly terminal: Terminal; stderr(): string } {
	const out = new PassThrough({ encoding: "utf8" });
	const err = new PassThrough({ encoding: "utf8" });
	return {
		terminal: new Terminal(out as unknown as WriteStream, err as unknown as WriteStream, {}),
		stderr: () => String(err.read() ?? ""),
	};
}

function assertionError(): unknown {
	try {
		assert(1 > 2, "one is more than two");
	} catch (error) {
		return error;
	}
	return undefined;
}

describe("crash report", () => {
	let folder = "";
	const originalCwd = process.cwd();
	beforeEach(() => {
		folder = mkdtempSync(join(tmpdir(), "quorate-crash-"));
		process.chdir(folder);
	});
	afterEach(() => {
		process.chdir(originalCwd);
		rmSync(folder, { recursive: true, force: true });
	});

	test("an internal error writes the seed, repro command and stack, and returns exit code 70", () => {
		const { terminal, stderr } = createTerminal();
		const code = printRunError(
			assertionError(),
			{ lab: "ping", seed: 42, again: "quorate run ping --seed 42", saved: "a.quorate" },
			terminal,
		);
		const [name = ""] = readdirSync(folder);
		const report = JSON.parse(readFileSync(join(folder, name), "utf8")) as {
			seed: number;
			again: string;
			error: string;
			stack: string;
		};
		expect(code).toBe(70);
		expect(report).toMatchObject({
			lab: "ping",
			seed: 42,
			again: "quorate run ping --seed 42",
			error: "invariant broken: one is more than two",
		});
		expect(report.stack).toContain("crash-report.test");
		const text = stderr();
		expect(text).toMatch(/internal error: invariant broken: one is more than two/);
		expect(text).toContain("Seed: 42.");
		expect(text).toContain(name);
		expect(text).toContain("The events before the error are saved in a.quorate.");
	});

	test("is also written for errors that are not a QuorateError", () => {
		const { terminal } = createTerminal();
		expect(printRunError(new TypeError("undefined is not a function"), {}, terminal)).toBe(70);
		expect(readdirSync(folder)).toHaveLength(1);
	});

	test("is not written for expected errors", () => {
		const { terminal, stderr } = createTerminal();
		expect(
			printRunError(
				new QuorateError("usage", "no such thing", { kept: "All is well.", advice: "Ask for another." }),
				{},
				terminal,
			),
		).toBe(2);
		expect(printRunError(new QuorateError("verify-differs", "it differs"), {}, terminal)).toBe(3);
		expect(stderr()).toBe("quorate: no such thing\n  All is well.\n  Ask for another.\nquorate: it differs\n");
		expect(readdirSync(folder)).toEqual([]);
	});
});

describe("Terminal", () => {
	test("ignores EPIPE and notifies listeners that the pipe is closed", () => {
		const out = new PassThrough({ encoding: "utf8" });
		const terminal = new Terminal(out as unknown as WriteStream, new PassThrough() as unknown as WriteStream, {});
		let notifications = 0;
		terminal.onPipeClosed(() => notifications++);
		out.emit("error", Object.assign(new Error("write EPIPE"), { code: "EPIPE" }));
		expect(notifications).toBe(1);
		expect(terminal.isPipeClosed).toBe(true);
		expect(terminal.line("nobody hears this")).toBe(true);
	});

	test("uses colour only on a TTY, and respects NO_COLOR", () => {
		const stream = (isTTY: boolean): WriteStream =>
			Object.assign(new PassThrough({ encoding: "utf8" }), { isTTY }) as unknown as WriteStream;
		const styled = (isTTY: boolean, env: NodeJS.ProcessEnv): string => {
			const out = stream(isTTY);
			const terminal = new Terminal(out, stream(false), env);
			terminal.write(terminal.style("x", "red"));
			return out.read();
		};
		expect(styled(true, {})).toBe("\x1b[31mx\x1b[39m");
		expect(styled(true, { NO_COLOR: "1" })).toBe("x");
		expect(styled(true, { NO_COLOR: "" })).toBe("\x1b[31mx\x1b[39m");
		expect(styled(true, { TERM: "dumb" })).toBe("x");
		expect(styled(false, {})).toBe("x");
		expect(styled(false, { FORCE_COLOR: "1", NO_COLOR: "1" })).toBe("x");
	});
});
