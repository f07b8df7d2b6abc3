/** Re-runs one or all branches of a session and reports a result for each. */
import type { CallReply } from "../../contract/calls.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { executorOptionsFor } from "../run/options.ts";
import { correctionNotes } from "../run/parts.ts";
import { type BranchVerification, obstacleMessages, overallResult, verifyBranch } from "../run/verify-session.ts";
import { openSession } from "../session-store/reader.ts";
import type { ProgressListener } from "../threads/worker-protocol.ts";

type VerifyReport = NonNullable<CallReply<"jobs.verify">["job"]["verdict"]>;
type BranchReport = VerifyReport["branches"][number];

export interface VerifyJobOptions {
	/** Null for all branches. */
	readonly branch: number | null;
	readonly registry: ServiceRegistry;
	readonly onProgress: ProgressListener;
}

/** @param corrections sentences that can explain why the branch does not verify */
function toBranchReport(
	verification: BranchVerification,
	events: number,
	corrections: readonly string[],
): BranchReport {
	const { branch, kind } = verification;
	const explain = (text: string): string =>
		kind === "same" || corrections.length === 0 ? text : `${text.replace(/\.$/, "")}. ${corrections.join(" ")}`;
	const report = (text: string): BranchReport => ({
		branch,
		same: false,
		events,
		text: explain(text).slice(0, 4_000),
		index: null,
		recorded: null,
		repeated: null,
	});
	switch (verification.kind) {
		case "partly":
			return report(
				`${verification.events} events match. Not run again, because their services have changed: ${verification.leftOut.join(", ")}`,
			);
		case "rulesChanged":
			return report(
				`${verification.events} events match. This version of Quorate judges these checks differently: ${verification.changes.join(", ")}`,
			);
		case "notRun":
			return report(`The file is undamaged, but it cannot be run again: ${obstacleMessages[verification.obstacle]}.`);
		case "empty":
			return report("The file has no events.");
		case "same":
			return { ...report(`${verification.events} events match`), same: true };
		case "verdicts":
			return report(`All events match, but these check results differ: ${verification.ids.join(", ")}`);
		case "differs": {
			const { index, exact, fromIndex, recorded, repeated } = verification.difference;
			const text = exact
				? `First difference at event ${index}.`
				: `First difference between events ${fromIndex} and ${index}.`;
			return {
				...report(text),
				index,
				recorded: recorded?.slice(0, 4_000) ?? null,
				repeated: repeated?.slice(0, 4_000) ?? null,
			};
		}
	}
}

/** @throws QuorateError if the session cannot be read or re-run */
export async function verifySession(
	path: string,
	{ branch, registry, onProgress: reportProgress }: VerifyJobOptions,
): Promise<VerifyReport> {
	const session = openSession(path);
	try {
		const selected = session.branches.filter((candidate) => branch === null || candidate.branch === branch);
		const total = selected.reduce((sum, { head }) => sum + head.eventCount, 0);
		let doneEvents = 0;
		const verifications: BranchVerification[] = [];
		for (const { branch: branchNumber, head } of selected) {
			const onProgress = (events: number): void =>
				reportProgress(doneEvents + Math.min(events, head.eventCount), total);
			verifications.push(
				await verifyBranch(session, branchNumber, { registry, executor: executorOptionsFor("inline"), onProgress }),
			);
			doneEvents += head.eventCount;
			reportProgress(doneEvents, total);
		}
		const result = overallResult(verifications);
		const branches = verifications.map((verification) =>
			toBranchReport(verification, session.head(verification.branch).eventCount, correctionNotes(session, registry)),
		);
		return { same: result === "same", result, branches };
	} finally {
		session.close();
	}
}
