/** "Does it still work?": one row for each check, the failed ones first. The inspector has the evidence. */
import type { ReactElement } from "react";
import { checkDescription } from "../../../../../shared/check/check.ts";
import type { CheckStatus } from "../../../../../shared/check/result.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import type { CheckResultView } from "../../../../state/contract-types.ts";
import { useDerived } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { isAtEnd } from "../../state/run-state.ts";
import { CheckFinding } from "../CheckFinding.tsx";
import { checkBadge } from "../check-badge.ts";
import { statusesByUrgency, summariseChecks } from "../check-summary.ts";

const showsFinding = (status: CheckStatus): boolean => status === "failed" || status === "undecided";
const { heading } = strings.overview.checks;

/** The measurement of a check that is going well changes with each snapshot, and its row does not show it. */
function withoutUnshownFinding(check: CheckResultView, hasEnded: boolean): CheckResultView {
	return showsFinding(checkBadge(check, hasEnded).status)
		? check
		: { ...check, observed: "", finding: undefined, evidence: [] };
}

export function CheckOverview(): ReactElement {
	const run = useRun();
	const hasEnded = useRunState(isAtEnd);
	const checks = useDerived(
		run.store,
		(state) => state.listed?.checks,
		(all) => all?.map((check) => withoutUnshownFinding(check, hasEnded)),
	);
	const summary = summariseChecks(checks ?? [], hasEnded);
	const rows = (checks ?? [])
		.map((check) => ({ check, ...checkBadge(check, hasEnded) }))
		.sort((a, b) => statusesByUrgency.indexOf(a.status) - statusesByUrgency.indexOf(b.status));
	return (
		<div className="overview-part overview-checks">
			<h2>{heading}</h2>
			{summary !== null && <p className={`overview-verdict tone-${summary.tone}`}>{summary.text}</p>}
			<Scroll label={heading}>
				{checks?.length === 0 && <p className="overview-text soft">{strings.checks.none}</p>}
				<ul>
					{rows.map(({ check, status, tone, Icon, text }) => (
						<li key={check.id}>
							<button
								type="button"
								className="check-row"
								title={text}
								onClick={() => run.selection.inspect({ kind: "check", id: check.id })}
							>
								<Icon className={`tone-${tone}`} role="img" aria-label={text} />{" "}
								<span>{checkDescription(check.id, run.plan.checks) || check.id}</span>
							</button>
							{showsFinding(status) && <CheckFinding check={check} status={status} />}
						</li>
					))}
				</ul>
			</Scroll>
		</div>
	);
}
