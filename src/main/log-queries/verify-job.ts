/** Re-runs one or all branches of a session and reports a result for each. */
import type { ServiceRegistry } from "../../core/node-api.ts";
import { executorOptionsFor } from "../run/options.ts";
import { type BranchVerification, obstacleMessages, overallResult, verifyBranch } from "../run/verify-session.ts";
import { openSession } from "../session-store/reader.ts";
import type { ProgressListener, VerifyReport } from "./reader-protocol.ts";

type BranchReport = VerifyReport["branches"][number];

export interface VerifyJobOptions {
	/** Null for all branches. */
	readonly branch: number | null;
	readonly registry: ServiceRegistry;
	readonly onProgress: ProgressListener;
}

function branchReportOf(verdict: BranchVerification, events: number): BranchReport {
	const { branch } = verdict;
	const inconclusive = (text: string): BranchReport => ({
		branch,
		same: false,
		events,
		text: text.slice(0, 4_000),
		index: null,
		recorded: null,
		repeated: null,
	});
	switch (verdict.kind) {
		case "partly":
			return inconclusive(`${verdict.events} events match. Not run again, because their services have changed: ${verdict.leftOut.join(", ")}`);
		case "notRun":
			return inconclusive(`The file is undamaged, but it cannot be run again: ${obstacleMessages[verdict.obstacle]}.`);
		case "empty":
			return inconclusive("The file has no events.");
		case "same":
			return { branch, same: true, events, text: `${verdict.events} events match`, index: null, recorded: null, repeated: null };
		case "verdicts":
			return {
				branch,
				same: false,
				events,
				text: `All events match, but these check results differ: ${verdict.ids.join(", ")}`.slice(0, 4_000),
				index: null,
				recorded: null,
				repeated: null,
			};
		case "differs": {
			const { index, exact, fromIndex, recorded, repeated } = verdict.difference;
			const text = exact ? `First difference at event ${index}.` : `First difference between events ${fromIndex} and ${index}.`;
			return { branch, same: false, events, text, index, recorded: recorded?.slice(0, 4_000) ?? null, repeated: repeated?.slice(0, 4_000) ?? null };
		}
	}
}

/** @throws QuorateError if the session cannot be read or re-run */
export async function verifySession(path: string, { branch, registry, onProgress: tell }: VerifyJobOptions): Promise<VerifyReport> {
	const session = openSession(path);
	try {
		const selected = session.branches.filter((candidate) => branch === null || candidate.branch === branch);
		const total = selected.reduce((sum, { head }) => sum + head.eventCount, 0);
		let doneEvents = 0;
		const verdicts: BranchVerification[] = [];
		for (const { branch: number, head } of selected) {
			const onProgress = (events: number): void => tell(doneEvents + Math.min(events, head.eventCount), total);
			verdicts.push(await verifyBranch(session, number, { registry, executor: executorOptionsFor("inline"), onProgress }));
			doneEvents += head.eventCount;
			tell(doneEvents, total);
		}
		const result = overallResult(verdicts);
		const branches = verdicts.map((verdict) => branchReportOf(verdict, session.head(verdict.branch).eventCount));
		return { same: result === "same", result, branches };
	} finally {
		session.close();
	}
}
