/**
 * The programs' latest log lines, crashes and lost writes up to the displayed time of the run in `RunContext`. Fills
 * its parent.
 */
import { type ReactElement, useEffect, useMemo, useRef, useState } from "react";
import { type PagedEvent, readEventPage } from "../../../../../contract/event-page.ts";
import { decodeOrNull } from "../../../../../shared/events/preview.ts";
import { eventText } from "../../../../../shared/projection/event-text.ts";
import { runsOnlyModules } from "../../../../../shared/projection/program-nodes.ts";
import { formatAccountTime } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { LatestRequest } from "../../../../state/latest-request.ts";
import { strings } from "../../../../strings.ts";
import { CrashError, crashErrorOf, type OpenSource } from "./CrashError.tsx";
import "./program.css";

const labels = strings.programSteps;
const linesMax = 200;
const lineCharsMax = 2_000;

interface LogPage {
	readonly events: readonly PagedEvent[];
	readonly hasEarlier: boolean;
}

/** Other events are described in a sentence, which names the node. */
const hasOwnText = (event: PagedEvent): boolean => event.kind === "logLine" || crashErrorOf(event) !== "";

function useProgramLog(): LogPage | null {
	const run = useRun();
	const [page, setPage] = useState<LogPage | null>(null);
	const eventCount = useRunState(({ listed }) => listed?.view.events ?? 0);
	const requests = useMemo(
		() =>
			new LatestRequest<number>({
				async run(toIndex, signal) {
					const unbounded = { fromIndex: null, fromUs: null, toUs: null, text: null };
					const filter = {
						toIndex,
						kinds: ["logLine" as const, "nodeCrashed" as const, "diskLost" as const],
						nodes: [...run.programNodes],
					};
					const reply = await run.queryLog(
						"log.events",
						{ ...unbounded, ...filter, limit: linesMax, backwards: true },
						signal,
					);
					if (reply === undefined) return;
					const events = readEventPage(reply);
					setPage({ events, hasEarlier: reply.nextIndex !== null && events.length > 0 });
				},
			}),
		[run],
	);
	useEffect(() => requests.request(Math.max(0, eventCount - 1)), [requests, eventCount]);
	return page;
}

export function ProgramLog({ onOpenSource }: { readonly onOpenSource?: OpenSource | undefined }): ReactElement {
	const { plan, stepper } = useRun();
	const noLines = runsOnlyModules(plan) ? labels.noModuleLines : labels.noLines;
	const page = useProgramLog();
	const listRef = useRef<HTMLOListElement>(null);
	const lastIndex = page?.events.at(-1)?.index;
	useEffect(() => {
		const scroller = listRef.current?.parentElement;
		if (scroller != null && lastIndex !== undefined) scroller.scrollTop = scroller.scrollHeight;
	}, [lastIndex]);
	return (
		<Scroll label={labels.log} className="scroll program-log">
			{lastIndex === undefined && <p className="soft step-notice">{page === null ? labels.loading : noLines}</p>}
			{page?.hasEarlier === true && <p className="soft step-notice">{labels.earlierLines}</p>}
			<ol ref={listRef}>
				{page?.events.map((event) => (
					<li key={event.index}>
						<button
							type="button"
							className="step-link number"
							title={labels.goToStep}
							onClick={() => stepper.goTo(event, { node: event.node })}
						>
							{formatAccountTime(event.atUs)}
						</button>
						{hasOwnText(event) && <b>{plan.nodes[event.node]?.name}</b>}
						{event.kind === "logLine" ? (
							<pre>{String(decodeOrNull(event.body) ?? "").slice(0, lineCharsMax)}</pre>
						) : !hasOwnText(event) ? (
							<span className="tone-warning">{eventText(event, plan)}</span>
						) : (
							<CrashError error={crashErrorOf(event)} onOpenSource={onOpenSource} />
						)}
					</li>
				))}
			</ol>
		</Scroll>
	);
}
