/** The self-test's step for Python: runs two programs as the workbench does, and compares what they print. */
import { readEventPage } from "../../contract/event-page.ts";
import { errorSentences } from "../../shared/errors.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import { attachFiles } from "../../shared/program/attached-files.ts";
import type { RunController } from "../features/run/state/run-controller.ts";
import type { RunHost } from "../features/run/state/run-host.ts";
import { WorkbenchRun } from "../features/workbench/state/workbench-run.ts";
import { selfTestStrings as labels } from "../strings/self-test.ts";

const labText = `format: 1
id: self-test-python
title: Self-test
shows: Two nodes run Python.
duration: 1s
nodes:
  - { name: n1, services: [{ service: ./adder.py }] }
  - { name: n2, services: [{ service: ./reader.py }] }
links:
  - { between: [n1, n2], latency: 10ms }
`;

/** `fractions` is not in the interpreter's image, so it is read from the standard library's archive. */
const adder = `from fractions import Fraction

def main(node):
    print(Fraction(1, 2) + Fraction(1, 3))
`;

/** A program that blocks on its input runs on a thread of its own, which starts from another file. */
const reader = `import json, sys

for line in sys.stdin:
    print(json.loads(line)["body"]["node_id"].upper(), file=sys.stderr)
`;

const files = new Map([
	["adder.py", adder],
	["reader.py", reader],
]);
const expectedLines = ["5/6", "N2"];
const linesReadMax = 20;

async function readPrintedLines({ client, id: runId }: RunController): Promise<readonly string[]> {
	const bounds = { fromIndex: null, toIndex: null, fromUs: null, toUs: null, nodes: null, text: null };
	const page = await client.call("log.events", {
		...bounds,
		runId,
		kinds: ["logLine"],
		limit: linesReadMax,
		backwards: false,
	});
	return readEventPage(page).map(({ body }) => String(decodeOrNull(body)));
}

/** @returns null if the programs ran correctly */
async function findProblem({ controller, outcome }: WorkbenchRun): Promise<string | null> {
	const result = await outcome;
	const { error } = controller.state.run;
	if (error !== null) return errorSentences(error).join(" ");
	if (result === null) return labels.runUnfinished;
	const [programError] = result.errors;
	if (programError !== undefined) return programError.message;
	const lines = await readPrintedLines(controller);
	return lines.join("\n") === expectedLines.join("\n") ? null : labels.wrongOutput(lines, expectedLines);
}

/** @throws Error that says what went wrong */
export async function testPython(host: RunHost): Promise<void> {
	const run = await WorkbenchRun.start(
		host,
		{ title: "Self-test", setup: { variant: null, parameters: {}, story: [], seed: null } },
		{ labText: attachFiles(labText, files), files, scenario: { seed: null, faults: [], invariants: [] } },
	);
	const problem = await findProblem(run).finally(() => run.close());
	if (problem !== null) throw new Error(labels.pythonBroken(problem));
}
