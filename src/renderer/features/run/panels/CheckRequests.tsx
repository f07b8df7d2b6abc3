/**
 * What became of the requests that a failed check names, and what programs read after a restart. Each message and
 * restart is a link to its event.
 */

import { Footprints } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import { programErrorsCheck } from "../../../../shared/check/check.ts";
import { type Citations, citationsOf, locateViolation } from "../../../../shared/check/violation.ts";
import { type WaitNote, waitNoteText } from "../../../../shared/check/wait-note.ts";
import type { Clause } from "../../../../shared/failure-text/followed-lines.ts";
import type { FollowedRequest } from "../../../../shared/failure-text/followed-request.ts";
import { inProgramLanguage } from "../../../../shared/failure-text/violation-text.ts";
import { splitExplanation } from "../../../../shared/program/judge-report.ts";
import { useRun } from "../../../parts/context.ts";
import { Evidence } from "../../../parts/Evidence.tsx";
import type { CheckResultView } from "../../../state/contract-types.ts";
import { strings } from "../../../strings.ts";
import { readWaits } from "../state/programs/check-waits.ts";
import { useLatestCheck } from "./use-latest-check.ts";
import "./check-history.css";
import "./program/program.css";

const labels = strings.callHistory;

interface Followed {
	readonly requests: readonly FollowedRequest[];
	/** The check's `observed`, in agreement with the requests. */
	readonly reason: string;
}

function useFollowedRequests(check: CheckResultView): Followed {
	const run = useRun();
	const [followed, setFollowed] = useState<Followed>();
	const { id, result, observed } = check;
	const isViolation = result === "failed" && id !== programErrorsCheck.id && run.programNodes.length > 0;
	// Each snapshot has new objects for the same requests.
	const citedJson = JSON.stringify(citationsOf(check));
	useEffect(() => {
		const citations: Citations = JSON.parse(citedJson);
		const left = new AbortController();
		setFollowed(undefined);
		if (isViolation && citations.requests.length > 0)
			void run
				.queryLog("log.requests", { ...citations, requests: [...citations.requests], observed }, left.signal)
				.then((reply) => reply && setFollowed(reply));
		return () => left.abort();
	}, [run, citedJson, isViolation, observed]);
	return followed ?? { requests: [], reason: isViolation ? inProgramLanguage(observed, run.plan) : observed };
}

/** A text about the check. If it is the violation, it is worded as in the report of a test. */
export function CheckText({ check, text }: { readonly check: CheckResultView; readonly text: string }): string {
	const { reason } = useFollowedRequests(check);
	if (text !== check.observed) return text;
	return check.id === programErrorsCheck.id ? reason : splitExplanation(reason).reason;
}

/** The lines that a judge adds to its reason. */
export function CheckEvidence({ check }: { readonly check: CheckResultView }): ReactElement | null {
	return check.id === programErrorsCheck.id ? null : <Evidence explanation={check.observed} />;
}

function useRestarts(check: CheckResultView): readonly Clause[] {
	const run = useRun();
	const [restarts, setRestarts] = useState<readonly Clause[]>([]);
	const isWanted = check.result === "failed" && run.programNodes.length > 0;
	const untilUs = locateViolation(check)?.atUs ?? null;
	useEffect(() => {
		const left = new AbortController();
		setRestarts([]);
		if (isWanted)
			void run.queryLog("log.restarts", { untilUs }, left.signal).then((reply) => reply && setRestarts(reply.restarts));
		return () => left.abort();
	}, [run, isWanted, untilUs]);
	return restarts;
}

function useWaits(check: CheckResultView): readonly WaitNote[] {
	const run = useRun();
	const [notes, setNotes] = useState<readonly WaitNote[]>([]);
	useEffect(() => {
		let isCurrent = true;
		void readWaits(run, check).then((found) => isCurrent && setNotes(found));
		return () => {
			isCurrent = false;
		};
	}, [run, check]);
	return notes;
}

export function CheckRequests({ check }: { readonly check: CheckResultView }): ReactElement | null {
	const run = useRun();
	const latest = useLatestCheck(check);
	const { requests, reason } = useFollowedRequests(latest);
	const waits = useWaits(latest);
	const restarts = useRestarts(check);
	if (requests.length + waits.length + restarts.length === 0) return null;
	const showSteps = (request: FollowedRequest): void => {
		run.panels.showEvents("steps");
		void run.stepper.showRequest(request);
	};
	return (
		<div className="check-history">
			{check.result !== "failed" && latest.requests !== undefined && <p>{labels.failsLater(reason)}</p>}
			{waits.length > 0 && (
				<div className="check-request check-waits">
					{waits.map(waitNoteText).map((text) => (
						<p key={text}>{text}</p>
					))}
				</div>
			)}
			{requests.map((request) => (
				<div key={request.lines[0]?.[0]?.index} className="check-request">
					{request.lines.map((line) => (
						<p key={line[0]?.index}>
							{line.map((clause) => (
								<button key={clause.index} type="button" className="step-link" onClick={() => run.stepper.goTo(clause)}>
									{clause.text}
								</button>
							))}
						</p>
					))}
					<button type="button" className="button quiet" onClick={() => showSteps(request)}>
						<Footprints size={16} aria-hidden="true" /> {labels.showSteps}
					</button>
				</div>
			))}
			{restarts.map((restart) => (
				<p key={restart.index} className="check-request">
					<button type="button" className="step-link" onClick={() => run.stepper.goTo(restart)}>
						{restart.text}
					</button>
				</p>
			))}
		</div>
	);
}
