/** Keeps what is known about one fault in few files: docs/development/add-a-fault.md. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { eventSchema } from "../../src/shared/events/event-schema.ts";
import { isTestFile, readTree, rootDirectory } from "./files.ts";

const filesMax = 9;
/** Any service may say that it tolerates a fault. */
const isServiceDescriptor = (path: string): boolean => /^src\/os\/[^/]+\/descriptor\.ts$/.test(path);
const sources = [...readTree(rootDirectory, ["src"], [".ts", ".tsx"])].filter(
	([path]) => !isTestFile(path) && !isServiceDescriptor(path),
);

/** The identifiers of a fault's command, events and state. */
test.each([
	["slow disk", /slowDisk|[dD]iskSlowed|diskFactor/],
	["fill disk", /fillDisk|freeDisk|fullDisk"|diskFilled|diskFreed|faults\.isDiskFull/],
	["fail requests", /failRequests|errorRateChanged|errorPpm/],
])("at most nine source files name the fault %s, and none of them is in a host or the window", (_fault, pattern) => {
	const paths = sources.filter(([, text]) => pattern.test(text)).map(([path]) => path);
	expect(paths.filter((path) => path.startsWith("src/shared/command/"))).toHaveLength(1);
	expect(paths.filter((path) => /^src\/(main|renderer)\//.test(path))).toEqual([]);
	expect(paths.length, paths.join("\n")).toBeLessThanOrEqual(filesMax);
});

test("the example event of the guide has the next free id of a control event", () => {
	const guide = readFileSync(join(rootDirectory, "docs/development/add-a-fault.md"), "utf8");
	const ids = Object.values(eventSchema).flatMap((kind) => (kind.class === "control" ? [kind.id] : []));
	expect(Number(/\bid: (\d+),/.exec(guide)?.[1])).toBe(Math.max(...ids) + 1);
});
