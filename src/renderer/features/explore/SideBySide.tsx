/** Shows two runs side by side in the selected view, at the same time, with their first differing event. */
import { ArrowRightLeft, Eye, Locate, X } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import { clockText } from "../../../shared/drawing/time-scale.ts";
import { RunContext, useApp, useRunState } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { canAdvance } from "./state/run-commands.ts";
import type { RunComparison } from "./state/run-comparison.ts";
import { listedUs } from "./state/run-state.ts";

const labels = strings.beside;

export function SideBySide({
	comparison,
	children,
}: {
	readonly comparison: RunComparison;
	readonly children: ReactNode;
}): ReactElement {
	const app = useApp();
	return (
		<div className="side-by-side">
			<DivergenceSummary comparison={comparison} />
			<Pane comparison={comparison} isCurrent>
				{children}
			</Pane>
			<RunContext value={comparison.other}>
				<Pane comparison={comparison} isCurrent={false}>
					{children}
				</Pane>
			</RunContext>
			<div className="beside-acts">
				<button type="button" className="button quiet" onClick={() => void app.beside.swap()}>
					<ArrowRightLeft size={16} aria-hidden="true" /> {labels.swap}
				</button>
				<button type="button" className="button quiet" onClick={() => app.beside.close()}>
					<X size={16} aria-hidden="true" /> {labels.close}
				</button>
			</div>
		</div>
	);
}

/** States whether and where the runs diverge. */
function DivergenceSummary({ comparison }: { readonly comparison: RunComparison }): ReactElement {
	const result = useStore(comparison.store, (state) => state.result);
	const isSame = result !== null && result.event === null && result.otherEvent === null;
	return (
		<p className="beside-verdict" role="status">
			<span>
				{result === null
					? labels.comparing
					: isSame
						? strings.branches.same
						: strings.branches.sameUntil(result.sameEvents)}
			</span>
			{result !== null && !isSame && (
				<button type="button" className="button" onClick={() => comparison.goToDivergence()}>
					<Locate size={16} aria-hidden="true" /> {labels.goToDifference}
				</button>
			)}
		</p>
	);
}

/** Warns if the other run does not reach the displayed time and thus shows an earlier state. */
function BehindWarning({ comparison }: { readonly comparison: RunComparison }): ReactElement {
	const currentUs = useStore(comparison.current.store, (state) => Math.floor(listedUs(state)));
	const run = useRunState((state) => state.run);
	const { main } = clockText(run.virtualUs);
	const isBehind = currentUs > run.virtualUs;
	return (
		<span className="beside-behind" role="status">
			{isBehind && (
				<span className="chip warning">{canAdvance(run) ? labels.recordedUntil(main) : labels.ended(main)}</span>
			)}
		</span>
	);
}

function Pane({
	comparison,
	isCurrent,
	children,
}: {
	readonly comparison: RunComparison;
	readonly isCurrent: boolean;
	readonly children: ReactNode;
}): ReactElement {
	const run = useRunState((state) => state.run);
	const result = useStore(comparison.store, (state) => state.result);
	const divergent = isCurrent ? result?.event : result?.otherEvent;
	const name = [
		strings.run.branch(run.branch),
		...(run.variant === "" ? [] : [run.variant]),
		strings.start.seed(run.seed),
	].join(" · ");
	return (
		<section
			className={`beside-pane ${isCurrent ? "is-here" : ""}`}
			aria-label={`${isCurrent ? strings.branches.this : strings.branches.other}: ${name}`}
		>
			<header>
				<Eye size={15} aria-hidden="true" />
				<strong>{isCurrent ? strings.branches.this : strings.branches.other}</strong>
				<span className="soft beside-name">
					{name} · {run.session}
				</span>
				{!isCurrent && <BehindWarning comparison={comparison} />}
			</header>
			<p className="beside-event">
				{divergent ? (
					<>
						<span aria-hidden="true">◆</span> {divergent.text}
					</>
				) : result !== null && (result.event !== null || result.otherEvent !== null) ? (
					<span className="soft">{strings.branches.noEvent}</span>
				) : null}
			</p>
			{children}
		</section>
	);
}
