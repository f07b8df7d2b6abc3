import { expect, test } from "vitest";
import { parseExecutorName, parseExecutorOptions, type RunFlags } from "./run-flags.ts";

test("--executor rejects unknown names", () => {
	expect(["threads", "inline"].map(parseExecutorName)).toEqual(["threads", "inline"]);
	expect(() => parseExecutorName("fast")).toThrow('--executor must be one of threads, inline; found "fast"');
});

test("--watchdog sets the executor's timeout in milliseconds", () => {
	expect(parseExecutorOptions({ watchdog: "1.5s" } as RunFlags)).toEqual({ watchdogMs: 1_500 });
});
