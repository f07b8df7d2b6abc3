/** Compares a class's answers for the window, on a thread of its own, so that marks can be saved meanwhile. */
import { collectAnswers } from "../../../teaching/marking/similarity/class-answers.ts";
import type { SimilarityReport } from "../../../teaching/marking/similarity/report.ts";
import { WorkPool } from "../../teaching/assignment/work-pool.ts";
import type { ClassMarking } from "../../teaching/marking/class-marking.ts";

/**
 * @param signal ends the thread
 * @throws QuorateError `cancelled`, or `too-busy` if the thread exceeds its limits
 */
export async function findSimilarAnswers(marking: ClassMarking, signal: AbortSignal): Promise<SimilarityReport> {
	const questions = collectAnswers(marking.results(), marking.key);
	if (questions.length === 0) return { pairs: [], notes: [] };
	const pool = new WorkPool({ threads: 1 });
	const stop = (): void => void pool.close();
	signal.addEventListener("abort", stop);
	try {
		return await pool.run("compareAnswers", questions);
	} finally {
		signal.removeEventListener("abort", stop);
		await pool.close();
	}
}
