/**
 * `node scripts/keep-fixed-runs.ts` updates the fixed runs, whose expected events are stored in
 * test/fixtures/fixed-runs. A changed run is accepted only if the responsible part (the kernel or a service) has a new
 * version. `--part NAME` overrides the part inferred from the first differing event. `--release` records the current
 * versions as released.
 */
import "./sandbox/install-from-source.ts";
import { parseArgs } from "node:util";
import { sandboxAdvice, storeSandbox } from "../test/support/programs/sandbox-fingerprint.ts";
import { fixedPlans } from "../test/support/runs/fixed-plans.ts";
import {
	type Change,
	detectChange,
	formatAdvice,
	isVersionBumped,
	recordRelease,
	storedRuns,
	storeRun,
	versions,
} from "../test/support/runs/fixed-runs.ts";

const { values } = parseArgs({ options: { part: { type: "string" }, release: { type: "boolean" } } });
const print = (line: string): void => void process.stdout.write(`${line}\n`);

if (values.part !== undefined && versions[values.part] === undefined) {
	print(`Unknown part: ${values.part}. Parts: ${Object.keys(versions).join(", ")}`);
	process.exit(2);
}
const rejected: Change[] = [];
for (const run of Object.keys(fixedPlans)) {
	const change = storedRuns.includes(run) ? detectChange(run) : { run, parts: [], event: "new" };
	if (change === null) continue;
	const parts = values.part === undefined ? change.parts : [values.part];
	if (parts.length === 0 || parts.some(isVersionBumped)) {
		storeRun(run);
		print(`${run}: stored`);
	} else rejected.push({ ...change, parts });
}
const [first, ...others] = rejected;
if (first !== undefined) {
	print(formatAdvice(first));
	if (others.length > 0)
		print(`Also changed: ${others.map(({ run, parts }) => `${run} (${parts.join(" or ")})`).join(", ")}`);
	process.exitCode = 1;
}
if (!storeSandbox()) {
	print(sandboxAdvice);
	process.exitCode = 1;
}
if (values.release === true) recordRelease();
