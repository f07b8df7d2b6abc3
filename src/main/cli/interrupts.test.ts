import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { Interrupts } from "./interrupts.ts";
import type { Terminal } from "./terminal.ts";

afterEach(() => {
	vi.restoreAllMocks();
	vi.unstubAllEnvs();
});

test.each<[readonly NodeJS.Signals[], readonly string[]]>([
	[["SIGINT"], ["stop"]],
	[
		["SIGINT", "SIGINT"],
		["stop", "exit 130"],
	],
	[
		["SIGTERM", "SIGINT"],
		["stop", "exit 130"],
	],
	[["SIGINT", "SIGTERM", "SIGHUP"], ["stop"]],
])("the signals %j cause %j", (signals, expected) => {
	const effects: string[] = [];
	vi.stubEnv("npm_lifecycle_event", undefined);
	vi.spyOn(process, "exit").mockImplementation((code) => effects.push(`exit ${code}`) as never);
	const terminal = { onPipeClosed: () => {} } as unknown as Terminal;
	const interrupts = new Interrupts(
		terminal,
		() => effects.push("stop"),
		() => {},
	);
	onTestFinished(() => interrupts.release());
	// A real signal would also reach the test runner's listeners.
	for (const signal of signals) process.listeners(signal).at(-1)?.(signal);
	expect(effects).toEqual(expected);
});
