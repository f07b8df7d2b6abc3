/** The checks panel: each check's status and first piece of evidence. The inspector lists the rest. */

import type { ReactElement } from "react";
import { checkDescription } from "../../../../shared/check/check.ts";
import { formatAccountTime } from "../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Scroll } from "../../../parts/Scroll.tsx";
import { scrollIntoView } from "../../../parts/scroll-into-view.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { isAtEnd } from "../state/run-state.ts";
import { CheckAnomaly } from "./CheckAnomaly.tsx";
import { CheckFailure } from "./CheckFailure.tsx";
import { CheckFinding } from "./CheckFinding.tsx";
import { CheckHistory } from "./CheckHistory.tsx";
import { CheckEvidence, CheckRequests, CheckText } from "./CheckRequests.tsx";
import { checkBadge } from "./check-badge.ts";

const labels = strings.checks;

/** @param focus the id of the check to scroll to; by default the first that has failed */
export function Checks({ focus }: { readonly focus?: string | undefined }): ReactElement {
	const run = useRun();
	const checks = useRunState((state) => state.listed?.checks);
	const failures = useStore(run.story.store, (state) => state.failures);
	const hasEnded = useRunState(isAtEnd);
	if (checks === undefined || checks.length === 0) return <p className="empty">{labels.none}</p>;
	const focusId = focus ?? checks.find((check) => checkBadge(check, hasEnded).status === "failed")?.id;
	return (
		<Scroll label={labels.label}>
			<ul className="panel-body">
				{checks.map((check) => {
					const { status, tone, Icon, text } = checkBadge(check, hasEnded);
					const [first, ...others] = check.evidence;
					const inspect = (): void => run.selection.inspect({ kind: "check", id: check.id });
					return (
						<li key={check.id} ref={check.id === focusId ? scrollIntoView : undefined} className={`check ${tone}`}>
							<span className={`state tone-${tone}`}>
								<Icon size={17} aria-hidden="true" /> {text}
							</span>
							{status === "failed" && <CheckFailure check={check} />}
							<h3>
								{status === "failed" && `${labels.namePrefix} `}
								<button type="button" className="row-name" title={strings.actions.inspect} onClick={inspect}>
									{checkDescription(check.id, run.plan.checks)}
								</button>
							</h3>
							{failures.some(({ subject }) => subject.kind === "check" && subject.check === check.id) && (
								<button
									type="button"
									className="button check-why"
									aria-description={checkDescription(check.id, run.plan.checks)}
									onClick={() => void run.story.show({ kind: "check", check: check.id })}
								>
									{strings.overview.story.show}
								</button>
							)}
							<CheckFinding check={check} status={status} />
							<CheckHistory check={check} />
							<CheckAnomaly check={check} />
							{first !== undefined && (
								<button
									type="button"
									className="neighbour"
									onClick={() => {
										run.seek(first.atUs);
										run.selection.inspect({ kind: "event", index: first.index });
									}}
								>
									<small className="mono">{formatAccountTime(first.atUs)}</small>
									<CheckText check={check} text={first.text} />
								</button>
							)}
							<CheckEvidence check={check} />
							{others.length > 0 && (
								<button type="button" className="neighbour soft" onClick={inspect}>
									{labels.moreEvidence(others.length)}
								</button>
							)}
							<CheckRequests check={check} />
							<code>{labels.requirement(check)}</code>
						</li>
					);
				})}
			</ul>
		</Scroll>
	);
}
