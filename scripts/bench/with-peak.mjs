/**
 * Runs a module as the main program and, on exit, writes its peak memory and CPU time as JSON to file descriptor 3:
 * `node with-peak.mjs out/main/cli.js run ping --json`.
 */
import { readFileSync, writeSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

/** Prefers /proc: on Linux, the `getrusage` peak survives `exec` and so includes the parent's. */
function peakBytes() {
	try {
		return Number(/^VmHWM:\s+(\d+) kB$/m.exec(readFileSync("/proc/self/status", "utf8"))?.[1]) * 1_024;
	} catch {
		return process.resourceUsage().maxRSS * 1_024; // not Linux
	}
}

const program = process.argv[2] ?? "";
process.argv.splice(1, 1);
process.on("exit", () => {
	const { userCPUTime, systemCPUTime } = process.resourceUsage();
	writeSync(3, JSON.stringify({ peakBytes: peakBytes(), cpuMs: (userCPUTime + systemCPUTime) / 1_000 }));
});
await import(pathToFileURL(resolve(program)).href);
