/**
 * Lesson drawing of a cluster with a laptop's terminal below it. The student can type while the lesson step awaits an
 * action.
 */

import { type ReactElement, useEffect, useRef, useState } from "react";
import { type HistoryEntry, readLaptops, shellFacts } from "../../../os/shell/view/model.ts";
import { withOnlyStoredFiles } from "../../../os/shell/view/shelves.ts";
import { formatCoarseTime, formatRunningTime } from "../../../shared/time-text.ts";
import type { Captions } from "../../../shared/view/view.ts";
import { shownUs } from "../../features/run/state/run-state.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { scrollIntoView } from "../../parts/scroll-into-view.ts";
import { useStore } from "../../state/store.ts";
import { ClusterDrawing } from "../drawing/ClusterDrawing.tsx";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import type { DrawingProps } from "../service-view.ts";
import { lessonShellStrings as labels } from "./lesson-strings.ts";
import { Prompt } from "./Prompt.tsx";
import "./shell-drawing.css";

const waitStepUs = 100_000;
/** Roles are left out, because they are invisible to the system's user. */
const captions: Captions = { byNode: new Map(), leaders: new Set() };

export function ShellDrawing(props: DrawingProps): ReactElement {
	const { run, acceptsCommands, command } = props;
	const [legendList, setLegendList] = useState<HTMLElement | null>(null);
	const facts = useRunFacts(run, shellFacts);
	const [laptop] = readLaptops({ plan: run.plan, facts, nameOf: ({ name }) => run.plan.names[name] ?? "" });
	return (
		<div className="shell-drawing">
			<div className="shell-cluster">
				<ClusterDrawing
					{...props}
					captions={captions}
					hidesLoad
					outlineForLesson={withOnlyStoredFiles}
					legendList={legendList}
				/>
			</div>
			<ul ref={setLegendList} className="lesson-legend" />
			{laptop !== undefined && (
				<section className="shell-terminal" aria-label={labels.terminal(laptop.name)} data-solid>
					<Lines run={run} lines={laptop.history} />
					{acceptsCommands && (
						<Prompt
							laptop={laptop.name}
							commands={laptop.commands}
							history={laptop.history.map(({ line }) => line)}
							onSubmit={(typed) => command(`ask ${laptop.name} ${JSON.stringify(typed.replace(/\s+/, " "))}`)}
						/>
					)}
				</section>
			)}
		</div>
	);
}

function Lines({
	run,
	lines,
}: {
	readonly run: DrawingProps["run"];
	readonly lines: readonly HistoryEntry[];
}): ReactElement {
	const endRef = useRef<HTMLLIElement>(null);
	const newest = lines.at(-1);
	const scrollKey = `${newest?.key} ${newest?.output?.length}`;
	useEffect(() => {
		if (scrollKey !== "") scrollIntoView(endRef.current);
	}, [scrollKey]);
	return (
		<Scroll className="shell-typed scroll" label={labels.historyLabel} isLive>
			<ol>
				{lines.length === 0 && <li className="soft">{labels.emptyHistory}</li>}
				{lines.map(({ key, line, output, ok, durationUs, atUs }) => (
					<li key={key}>
						<p className="shell-asked">
							<span className="shell-prompt" aria-hidden="true">
								{labels.prompt}
							</span>
							<strong>{line}</strong>
							{output === null ? (
								<Waiting run={run} sinceUs={atUs} />
							) : (
								durationUs > 0 && (
									<span className="shell-took">
										{(ok ? labels.responseTime : labels.failureTime)(formatCoarseTime(durationUs, 2))}
									</span>
								)
							)}
						</p>
						{output !== null && <p className={ok ? "shell-answer" : "shell-answer is-refused"}>{output}</p>}
					</li>
				))}
				<li ref={endRef} aria-hidden="true" />
			</ol>
		</Scroll>
	);
}

function Waiting({ run, sinceUs }: { readonly run: DrawingProps["run"]; readonly sinceUs: number }): ReactElement {
	const waitedUs = useStore(run.store, (state) =>
		Math.max(0, Math.floor((shownUs(state) - sinceUs) / waitStepUs) * waitStepUs),
	);
	return <span className="shell-took is-waiting">{labels.waiting(formatRunningTime(waitedUs))}</span>;
}
