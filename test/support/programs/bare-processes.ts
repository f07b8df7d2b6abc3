/**
 * Python processes with a runtime that hides and translates nothing, so that a test reaches the engine itself. A program
 * has `say(*values)` for an effect, and `ask()` for the value of the next input.
 */
import { readPythonFile } from "../../../scripts/sandbox/python/build.ts";
import { buildProcessImage } from "../../../scripts/sandbox/python/process-image.ts";
import type { ProcessSandbox, ProcessStep } from "../../../src/core/sandbox/process-api.ts";
import {
	type ProcessEngineOptions,
	PythonProcessEngine,
	processImageName,
	readProcessImage,
} from "../../../src/main/sandbox/process/process-engine.ts";

const runtime = `import functools, json, os, random, re, sys, time
port = open(3, "rb", closefd=False)
def say(*values):
    os.write(3, " ".join(map(str, values)).encode())
def ask():
    return json.loads(port.readline())[2]
def step(line):
    exec(compile(json.loads(line)[2][1]["code"], "a.py", "exec"), dict(globals()))
sys.quorate_load, sys.quorate_step, sys.quorate_describe = len, step, len
`;

const bytes = buildProcessImage([{ name: "<quorate>/bare.py", code: runtime }]);
const image = readProcessImage((name) => (name === processImageName ? bytes : readPythonFile(name)));

export const createBareEngine = (options?: ProcessEngineOptions): PythonProcessEngine =>
	new PythonProcessEngine(image, options);

export interface BareProgram {
	readonly code: string;
	readonly seed?: number;
	/** The input after the read with this index. */
	readonly reply?: (index: number) => string;
}

export class BareProcess {
	readonly steps: ProcessStep[] = [];
	readonly sandbox: ProcessSandbox;
	readonly #reply: (index: number) => string;
	#input: string | null;
	#readCount = 0;

	constructor(engine: PythonProcessEngine, { code, seed = 1, reply = (index) => `[0,0,${index}]` }: BareProgram) {
		this.sandbox = engine.open();
		this.#reply = reply;
		this.#input = JSON.stringify([1_000_000, 3_000_000, ["start", { seed: [seed, 2, 3, 4], pid: 7, code }]]);
	}

	get pause(): ProcessStep["pause"] | undefined {
		return this.steps.at(-1)?.pause;
	}

	get effects(): readonly string[] {
		return this.steps.flatMap(({ effects }) => effects);
	}

	/** Runs until the end, or for this many steps. */
	run(stepCount = 50_000): this {
		for (let count = 0; count < stepCount && this.pause?.kind !== "end"; count++) {
			const step = this.sandbox.step(this.#input);
			this.steps.push(step);
			this.#input = step.pause.kind === "read" ? this.#reply(this.#readCount++) : null;
		}
		return this;
	}
}
