/** Tests a design task that a teacher has made from a lab, and adds it to the library as a lesson. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { type TestVerdict, testVerdict } from "../../../application/batch/test-verdict.ts";
import type { CallReply, CallRequest } from "../../../application/contract/calls.ts";
import type { Push } from "../../../application/contract/pushes.ts";
import { taskLessonFiles } from "../../../application/design-task/task-lesson.ts";
import { freeName } from "../../../application/lab-editor/edits/free-name.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import { BatchPool } from "../../batch/batch-pool.ts";
import { findFailure } from "../../batch/search.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { lessonIds, libraryLessonsFolder } from "../../run/lesson-catalog.ts";
import { cancelledError } from "../../threads/worker-protocol.ts";
import { type LabFilesDependencies, labIdFor } from "./lab-files.ts";
import { addLesson } from "./lesson-files.ts";

type TaskRequest = CallRequest<"editor.makeTask">;

interface TaskContext extends Pick<LabFilesDependencies, "library" | "lock"> {
	readonly reader: ReaderClient;
	readonly signal: AbortSignal;
	onProgress(progress: Push<"taskProgress">): void;
}

function adviceFor({ status, commands }: TestVerdict): string {
	if (status === "overLimit") return "You can also shorten the lab, or lower its load.";
	if (status === "undecided") return "Choose other requests or checks, or keep the clients busy until the lab ends.";
	if (commands.length === 0) return "Fix the lab, leave that check out, or raise the time limit.";
	return [
		"If only one machine does that job, add another or make it given.",
		"If there are enough, the clients may need retries, and a timeout below the time limit.",
		"You can also leave that fault or check out.",
	].join(" ");
}

function modelFailure(verdict: TestVerdict): QuorateError {
	const message = `Your lab does not pass its own task.\n${verdict.summary} ${verdict.explanation}`;
	return new QuorateError("usage", message.trim(), { advice: adviceFor(verdict) });
}

/** See `editor.makeTask` in the contract. */
export async function makeDesignTask(
	{ name, ifTaken, ...source }: TaskRequest,
	context: TaskContext,
): Promise<CallReply<"editor.makeTask">> {
	const { library, lock, reader, signal, onProgress } = context;
	const id = freeName(labIdFor(name), (candidate) => lessonIds().includes(candidate));
	const { derived, setups } = await reader.query("prepareTask", { ...source, id }, { signal });
	if (ifTaken === "ask" && existsSync(join(libraryLessonsFolder(library.folder), id)))
		return { kind: "taken", lesson: id };
	const pool = new BatchPool();
	signal.addEventListener("abort", () => void pool.close());
	const test = async (design: keyof typeof setups): Promise<TestVerdict> => {
		const setup = setups[design];
		onProgress({ design, done: 0, total: setup.spec.seeds });
		const result = await findFailure(setup, {
			pool,
			signal,
			onProgress: ({ phase, done, total }) => phase === "searching" && onProgress({ design, done, total }),
		});
		if (signal.aborted) throw cancelledError();
		const verdict = testVerdict(result, setup.spec);
		if (verdict.status === "incomplete") throw new Error(`${verdict.summary} ${verdict.explanation}`);
		return verdict;
	};
	try {
		const model = await test("model");
		if (model.status !== "passed") throw modelFailure(model);
		const start = await test("start");
		if (start.status === "passed")
			throw new QuorateError("usage", "The starting design already passes, so students would have nothing to do.", {
				advice: "Start with fewer machines, select more faults, or let students change a setting that your lab needs.",
			});
		const startLevelCount = required(start.design, "the levels of a tested design").levelsPassed;
		const files = taskLessonFiles(derived, startLevelCount);
		const lesson = await lock.run(() => addLesson(library, { id, mayReplace: ifTaken === "replace" }, files));
		return { kind: "saved", lesson, startLevelCount };
	} finally {
		await pool.close();
	}
}
