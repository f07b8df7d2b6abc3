/**
 * `--self-test`: checks that Quorate works on this computer, in a temporary library. Orders the steps, limits their
 * time and prints the result. Knows neither Electron nor the browser. Thread: main.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { StepOutcome } from "../../contract/self-test.ts";
import { errorSentences } from "../../shared/errors.ts";
import { programFolder, programVersion } from "../files/program-folder.ts";
import type { LabService } from "../lab-service/lab-service.ts";
import { ErrorLog } from "../run/error-log.ts";
import { checkPythonFiles } from "./python-files.ts";

const flag = "--self-test";
const limitSecondsDefault = 120;
const closeLimitMs = 10_000;

/** In order. */
const stepTitles = {
	start: "start Quorate",
	window: "open the window",
	lab: "save a lab with a program",
	run: "run a lab with one thread per node",
	crash: "crash a node",
	save: "save the session",
	verify: "verify the session",
	pythonFiles: "check Python's files",
	python: "run a Python program",
	close: "close Quorate",
} as const;
type Step = keyof typeof stepTitles;
type LaterStep = Exclude<Step, "start">;
const laterSteps = (Object.keys(stepTitles) as Step[]).filter((step) => step !== "start");

const passed = (): StepOutcome => ({ kind: "passed" });
const failed = (reason: string): StepOutcome => ({ kind: "failed", reason });

function describeStep(step: Step, outcome: StepOutcome): string {
	if (outcome.kind === "passed") return `passed  ${stepTitles[step]}`;
	return `${outcome.kind === "failed" ? "FAILED " : "skipped"} ${stepTitles[step]}: ${outcome.reason}`;
}

/** A started lab service, whose window is opening. */
export interface SelfTestHost {
	readonly service: LabService;
	/** Resolves when the window is on the screen; absent if the host cannot tell. */
	readonly shown?: Promise<void>;
	close(): Promise<void>;
}

export interface SelfTestResult {
	readonly exitCode: 0 | 1;
	readonly summary: string;
	/** The lines of the steps. */
	readonly details: string;
}

export function findSelfTestFlag(args: readonly string[]): string | undefined {
	return args.find((arg) => arg === flag || arg.startsWith(`${flag}=`));
}

async function perform(step: LaterStep, host: SelfTestHost): Promise<StepOutcome> {
	if (step === "pythonFiles") return checkPythonFiles(join(programFolder(), "out", "main")).then(passed);
	if (step === "close") return host.close().then(passed);
	await host.shown;
	return host.service.runSelfTestStep(step);
}

export class SelfTest {
	/** For everything that the test writes. It is kept after a failure, because it may hold the error log. */
	readonly folder = mkdtempSync(join(tmpdir(), "quorate-self-test-"));
	readonly serviceOptions = { libraryFolder: join(this.folder, "library"), executor: "threads" } as const;
	readonly #errors = new ErrorLog(this.folder);
	readonly #aborted = Promise.withResolvers<string>();
	readonly #limitSeconds: number;
	readonly #lines: string[] = [];

	/** @param given `--self-test`, or `--self-test=SECONDS` with another time limit */
	constructor(given: string) {
		const seconds = /=([1-9]\d{0,4})$/.exec(given)?.[1];
		this.#limitSeconds = Number(seconds ?? limitSecondsDefault);
		if (given !== flag && seconds === undefined) this.abort(`Give the time limit in seconds, as in ${flag}=300.`);
		for (const event of ["uncaughtException", "unhandledRejection"])
			process.on(event, (error) => this.abort(this.#describe(error)));
	}

	/** Fails the current step. */
	abort(reason: string): void {
		this.#aborted.resolve(reason);
	}

	/** Never rejects. The caller must exit the process afterwards, because a step that hangs is left behind. */
	async run(start: () => Promise<SelfTestHost>): Promise<SelfTestResult> {
		const system = `${process.platform}-${process.arch}`;
		this.#print(`Self-test of Quorate ${programVersion()} on ${system}, time limit ${this.#limitSeconds} s`);
		setTimeout(() => this.abort("The time limit was reached."), this.#limitSeconds * 1_000);
		const starting = start();
		const failedStep = await this.#runSteps(starting);
		if (failedStep !== null && failedStep !== "close") {
			const closed = starting.then((host) => host.close()).catch(this.#errors.logUnexpected);
			await Promise.race([closed, new Promise((resolve) => setTimeout(resolve, closeLimitMs))]);
		}
		if (failedStep !== null) this.#print(`The files of the test are in ${this.folder}`);
		const details = this.#lines.join("\n");
		const summary =
			failedStep === null ? "The self-test passed." : `The self-test failed at the step "${stepTitles[failedStep]}".`;
		this.#print(summary);
		if (failedStep === null) this.#removeFolder();
		return { exitCode: failedStep === null ? 0 : 1, summary, details };
	}

	/** @returns the step that failed, or null */
	async #runSteps(starting: Promise<SelfTestHost>): Promise<Step | null> {
		if (!(await this.#passes("start", starting.then(passed)))) return "start";
		const host = await starting;
		for (const step of laterSteps) if (!(await this.#passes(step, perform(step, host)))) return step;
		return null;
	}

	/** A skipped step does not fail the test. */
	async #passes(step: Step, work: Promise<StepOutcome>): Promise<boolean> {
		const finished = work.catch((error: unknown) => failed(this.#describe(error)));
		const outcome = await Promise.race([this.#aborted.promise.then(failed), finished]);
		this.#print(describeStep(step, outcome));
		return outcome.kind !== "failed";
	}

	#describe(error: unknown): string {
		return errorSentences(this.#errors.toView(error)).join(" ");
	}

	#print(line: string): void {
		this.#lines.push(line);
		process.stdout.write(`${line}\n`);
	}

	#removeFolder(): void {
		try {
			rmSync(this.folder, { recursive: true, force: true });
		} catch {
			// Windows locks the profile of a running Electron. The system cleans its temporary folder.
		}
	}
}
