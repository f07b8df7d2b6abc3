import { expect, test } from "vitest";
import { expectedExecutor } from "./standby-cluster.ts";

test.each([
	["ping", "inline"],
	["ping --seed 7 --save a.quorate --json", "inline"],
	["ping --speed max", "inline"],
	["ping --speed 2x --executor inline", "inline"],
	["--speed=2x ping", "threads"],
	["ping --executor threads --heap-mb 100", "threads"],
	["ping --heap-mb 100", null],
	["ping -h", null],
	["--help", null],
])("the executor expected for 'quorate run %s' is %s", (commandLine, executor) => {
	expect(expectedExecutor(commandLine.split(" "))).toBe(executor);
});

test("invalid options are left for the command to report", () => {
	expect(expectedExecutor(["ping", "--unknown", "--executor"])).toBe("inline");
});
