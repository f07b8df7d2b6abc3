/** Inspector for a check: its result, its evidence and the event that caused a failure. */

import { GitFork, Locate } from "lucide-react";
import type { ReactElement } from "react";
import { checkDescription } from "../../../../../shared/check/check.ts";
import { formatAccountTime } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { strings } from "../../../../strings.ts";
import { isAtEnd } from "../../state/run-state.ts";
import { CheckAnomaly } from "../CheckAnomaly.tsx";
import { CheckFailure } from "../CheckFailure.tsx";
import { CheckFinding } from "../CheckFinding.tsx";
import { CheckHistory } from "../CheckHistory.tsx";
import { CheckEvidence, CheckRequests, CheckText } from "../CheckRequests.tsx";
import { checkBadge } from "../check-badge.ts";
import { RelatedEvents } from "./RelatedEvents.tsx";

const labels = strings.inspect;

export function CheckInspector({ id }: { readonly id: string }): ReactElement | null {
	const run = useRun();
	const check = useRunState((state) => state.listed?.checks.find((candidate) => candidate.id === id));
	const hasEnded = useRunState(isAtEnd);
	if (check === undefined) return null;
	const { status, tone, Icon, text } = checkBadge(check, hasEnded);
	const hasFailed = tone === "bad";
	const [first] = check.evidence;
	return (
		<Scroll label={strings.side.inspect}>
			<div className="panel-body">
				<div className="inspect-head">
					<h2>{id}</h2>
					<span className={`state tone-${tone}`}>
						<Icon size={17} aria-hidden="true" /> {text}
					</span>
				</div>
				{hasFailed && <CheckFailure check={check} />}
				<p>
					{hasFailed && `${strings.checks.namePrefix} `}
					{checkDescription(id, run.plan.checks)}
				</p>
				<code className="check-expression">{check.expression}</code>
				<CheckFinding check={check} status={status} />
				<CheckHistory check={check} />
				<CheckAnomaly check={check} />
				<CheckEvidence check={check} />
				<CheckRequests check={check} />
				{hasFailed && first !== undefined && (
					<div className="inspect-actions">
						<button
							type="button"
							className="button"
							onClick={() => {
								run.seek(first.atUs);
								run.selection.inspect({ kind: "event", index: first.index });
							}}
						>
							<Locate size={16} aria-hidden="true" /> {labels.goToTime}
						</button>
						<button type="button" className="button" onClick={() => void run.fork(first.atUs)}>
							<GitFork size={16} aria-hidden="true" /> {labels.forkBefore}
						</button>
					</div>
				)}
				{first === undefined && hasFailed && (check.requests ?? check.history ?? check.anomaly) === undefined && (
					<p className="soft">{labels.noEvent}</p>
				)}
				{first !== undefined && hasFailed && (
					<RelatedEvents
						title={labels.failureCause}
						items={[{ ...first, text: <CheckText check={check} text={first.text} /> }]}
						timeText={formatAccountTime}
					/>
				)}
				{check.evidence.length > (hasFailed ? 1 : 0) && (
					<RelatedEvents
						title={labels.evidence}
						items={hasFailed ? check.evidence.slice(1) : check.evidence}
						timeText={formatAccountTime}
					/>
				)}
			</div>
		</Scroll>
	);
}
