/** Tests designs for a task that is not saved yet. Compiles on a reader thread, and runs on a pool of its own. */

import type { Push } from "../../../contract/pushes.ts";
import type { LabText } from "../../../engine/run/lab-text.ts";
import { testSpec } from "../../../shared/batch/test-spec.ts";
import { type TestVerdict, testVerdict } from "../../../shared/batch/test-verdict.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import type { TaskSource } from "../../../teaching/design-task/derive-task.ts";
import { BatchPool } from "../../batch/batch-pool.ts";
import { findFailure } from "../../batch/search.ts";
import type { PreparedTask } from "../../log-queries/prepare-task.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { cancelledError } from "../../threads/worker-protocol.ts";

export interface TestContext {
	readonly reader: ReaderClient;
	readonly signal: AbortSignal;
	onProgress(progress: Push<"taskProgress">): void;
}

interface TestOptions {
	/** Reports each run as progress of this stage. */
	readonly stage?: "model" | "start";
	readonly firstSeed?: number;
	readonly skipsRandomRuns?: boolean;
}

function adviceFor({ status, commands }: TestVerdict): string {
	if (status === "overLimit") return "You can also shorten the lab, or lower its load.";
	if (status === "undecided")
		return "Only requests after the fault count. Choose other requests or checks, or keep the clients busy until the lab ends.";
	if (commands.length === 0) return "Fix the lab, leave that check out, or raise the time limit.";
	return [
		"If only one machine does that job, add another or make it given.",
		"If there are enough, the clients may need retries, and a timeout below the time limit.",
		"You can also leave that fault or check out.",
	].join(" ");
}

export class TaskTester {
	readonly context: TestContext;
	readonly #pool = new BatchPool();

	/** The tester's threads end with the work, or when it is cancelled. */
	static async use<Result>(context: TestContext, work: (tester: TaskTester) => Promise<Result>): Promise<Result> {
		const tester = new TaskTester(context);
		context.signal.addEventListener("abort", () => void tester.#pool.close());
		return work(tester).finally(() => tester.#pool.close());
	}

	private constructor(context: TestContext) {
		this.context = context;
	}

	/** @throws QuorateError `usage` or `lab-invalid` if the form gives no task */
	prepare({ id = "task", ...source }: Omit<TaskSource, "id"> & { readonly id?: string }): Promise<PreparedTask> {
		const { reader, signal } = this.context;
		return reader.query("prepareTask", { id, ...source }, { signal });
	}

	/** @throws QuorateError `cancelled` */
	async test(lab: LabText, { stage, skipsRandomRuns, ...seeds }: TestOptions = {}): Promise<TestVerdict> {
		const { reader, signal, onProgress } = this.context;
		const full = await reader.query("prepareSearch", { lab, spec: testSpec({}, seeds) }, { signal });
		const skippedCount = skipsRandomRuns ? required(full.design, "the test of a design").summary.randomRuns : 0;
		const setup = { ...full, spec: { ...full.spec, seeds: full.spec.seeds - skippedCount } };
		const result = await findFailure(setup, {
			pool: this.#pool,
			signal,
			onProgress: ({ phase, done, total }) => stage && phase === "searching" && onProgress({ stage, done, total }),
		});
		if (signal.aborted) throw cancelledError();
		const verdict = testVerdict(result, setup.spec);
		if (verdict.status === "incomplete") throw new Error(`${verdict.summary} ${verdict.explanation}`);
		return verdict;
	}

	/** @returns the error `usage` with the reason and advice; null if the model design passes */
	async findModelRefusal({ model }: PreparedTask): Promise<QuorateError | null> {
		const verdict = await this.test(model, { stage: "model" });
		if (verdict.status === "passed") return null;
		const message = `Your lab does not pass its own task.\n${verdict.summary} ${verdict.explanation}`;
		return new QuorateError("usage", message.trim(), { advice: adviceFor(verdict) });
	}
}
