/** The branches view: the session's branches as a tree over time, with buttons to open or compare them. */
import { CircleCheck, CircleDashed, CircleQuestionMark, CircleX, Eye, GitCompare } from "lucide-react";
import { type ReactElement, useEffect } from "react";
import { isEndless } from "../../../../shared/plan/free-play.ts";
import { labIdentity } from "../../../../shared/plan/lab-identity.ts";
import { formatShortDuration } from "../../../../shared/time-text.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import type { BranchView } from "../../../state/contract-types.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { openBranch } from "../actions/open-branch.ts";
import { windowActionOf } from "../actions/window-actions.ts";
import { nameBranch } from "../state/comparison/comparison-text.ts";
import { layOutBranches } from "./branch-layout.ts";

const labels = strings.branches;
const rowPx = 68;
const widthPx = 120;
const leftPx = 12;
/** Leaves room for the marker of a new branch that starts at the end of its parent. */
const rightPx = 28;
const sessionsMax = 20;

export function Branches(): ReactElement {
	const app = useApp();
	const run = useRun();
	const branches = useRunState((state) => state.branches);
	const session = useRunState((state) => state.run.session);
	const currentBranch = useRunState((state) => state.run.branch);
	const mode = useRunState((state) => state.run.mode);
	const savedBranchCount = useStore(
		app.store,
		(state) => state.sessions.find((other) => other.session === session)?.content?.branches ?? 0,
	);
	// biome-ignore lint/correctness/useExhaustiveDependencies: a change of mode or branch count means that the session file changed
	useEffect(() => {
		void run.panels.refreshBranches();
	}, [run, mode, savedBranchCount]);
	return (
		<section className="branches" aria-label={labels.label}>
			<div className="section-head" style={{ marginBlockEnd: 0 }}>
				<h2>{labels.label}</h2>
				<p>{labels.hint}</p>
				<button type="button" className="button" style={{ marginInlineStart: "auto" }} onClick={() => void run.fork()}>
					{windowActionOf("newBranch").text}
				</button>
				<button type="button" className="button" onClick={() => void app.jobs.verify(session)}>
					{labels.verify}
				</button>
			</div>
			{branches.length === 0 ? (
				<p className="soft">{labels.needsLog}</p>
			) : (
				<BranchTree
					branches={branches}
					currentBranch={currentBranch}
					onShow={(branch) => void openBranch(app, run, branch)}
					onCompare={(branch) => void app.beside.open(session, branch)}
				/>
			)}
			<OtherSessions />
		</section>
	);
}

interface BranchTreeProps {
	readonly branches: readonly BranchView[];
	readonly currentBranch: number;
	readonly onShow: (branch: number) => void;
	readonly onCompare: (branch: number) => void;
}

function BranchTree({ branches, currentBranch, onShow, onCompare }: BranchTreeProps): ReactElement {
	const summaries = useRunState((state) => state.branchSummaries);
	const rows = layOutBranches(branches);
	const hasNoEnd = isEndless(useRun().plan);
	const endUs = branches.reduce((maxUs, { untilUs }) => Math.max(maxUs, untilUs), 1);
	const x = (us: number): number => leftPx + (us / endUs) * (widthPx - leftPx - rightPx);
	const y = (row: number): number => row * rowPx + rowPx / 2;
	return (
		<div className="branch-tree" style={{ blockSize: rows.length * rowPx }}>
			<svg className="branch-lines" width={widthPx} height={rows.length * rowPx} aria-hidden="true">
				{rows.map(({ branch, row, parentRow, fromUs, toUs }) => (
					<g key={branch}>
						<path
							className={branch === currentBranch ? "here" : ""}
							d={
								parentRow < 0
									? `M${x(fromUs)} ${y(row)}H${x(toUs)}`
									: `M${x(fromUs)} ${y(parentRow)}V${y(row) - 8}q0 8 8 8H${Math.max(x(toUs), x(fromUs) + 10)}`
							}
						/>
						<circle cx={Math.max(x(toUs), x(fromUs) + 10)} cy={y(row)} r="6" />
					</g>
				))}
			</svg>
			<ul>
				{rows.map(({ branch, row }) => {
					const view = branches.find((other) => other.branch === branch);
					if (view === undefined) return null;
					// The number is the only unique attribute of a branch.
					const name = strings.run.branch(branch);
					const failedCount = view.checks.filter(({ result }) => result === "failed").length;
					const undecidedCount = view.checks.filter(({ result }) => result === "undecided").length;
					const isUnfinished = failedCount === 0 && !view.finished;
					const Icon =
						failedCount > 0
							? CircleX
							: isUnfinished
								? CircleDashed
								: undecidedCount > 0
									? CircleQuestionMark
									: CircleCheck;
					const tone =
						failedCount > 0
							? "tone-bad"
							: isUnfinished
								? "tone-quiet"
								: undecidedCount > 0
									? "tone-warning"
									: "tone-good";
					return (
						<li
							key={branch}
							className="branch-row"
							style={{ insetBlockStart: row * rowPx, blockSize: rowPx, insetInlineStart: widthPx + 14 }}
						>
							<div className="branch-words">
								<p>
									<strong>{nameBranch(branch, summaries)}</strong>
									{!(isUnfinished && hasNoEnd) && (
										<span className={`state ${tone}`}>
											<Icon size={16} aria-hidden="true" />{" "}
											{isUnfinished ? labels.notFinished : strings.start.checkResults(failedCount, undecidedCount)}
										</span>
									)}
								</p>
								{branch > 0 && (
									<p className="soft number">
										{name}, {labels.forkedFrom(view.parent, formatShortDuration(view.forkUs))}
									</p>
								)}
							</div>
							{branch === currentBranch ? (
								<span className="chip warning">{labels.currentBranch}</span>
							) : (
								<>
									<button
										type="button"
										className="button"
										aria-label={labels.openBranch(name)}
										title={labels.openBranch(name)}
										onClick={() => onShow(branch)}
									>
										<Eye size={16} aria-hidden="true" /> <span className="branch-word">{labels.open}</span>
									</button>
									<button
										type="button"
										className="button"
										aria-label={labels.compareBranch(name)}
										title={labels.compareBranch(name)}
										onClick={() => onCompare(branch)}
									>
										<GitCompare size={16} aria-hidden="true" /> {labels.compare}
									</button>
								</>
							)}
						</li>
					);
				})}
			</ul>
		</div>
	);
}

/** Other sessions of the same lab, for a side-by-side comparison. */
function OtherSessions(): ReactElement {
	const app = useApp();
	const run = useRun();
	const session = useRunState((state) => state.run.session);
	const sessions = useStore(app.store, (state) => state.sessions);
	useEffect(() => {
		void app.listings.refreshSessions();
	}, [app]);
	const identity = labIdentity(run.plan);
	const others = sessions.filter((other) => other.session !== session && other.content?.labIdentity === identity);
	return (
		<section aria-label={labels.session} className="other-sessions">
			<h3>{labels.session}</h3>
			{others.length === 0 ? (
				<p className="soft">{labels.noSession}</p>
			) : (
				<ul>
					{others.slice(0, sessionsMax).map(({ session: name, content }) => (
						<li key={name}>
							<strong>{name}</strong>
							<span className="soft">
								{strings.start.seed(content?.seed ?? 0)}
								{content?.variant ? ` · ${content.variant}` : ""}
							</span>
							<button
								type="button"
								className="button"
								aria-label={labels.compareSession(name)}
								onClick={() => void app.beside.open(name, 0)}
							>
								<GitCompare size={16} aria-hidden="true" /> {labels.compare}
							</button>
						</li>
					))}
				</ul>
			)}
		</section>
	);
}
