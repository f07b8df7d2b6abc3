/** The side column while a session is watched: its stops, and the way to a branch of one's own. */
import { GitBranch, X } from "lucide-react";
import { type ReactElement, useEffect, useRef } from "react";
import { formatAccountTime } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { focusWorkplace } from "../../../../parts/focus.ts";
import { IconButton } from "../../../../parts/IconButton.tsx";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import type { Stop } from "../../state/notes/stops.ts";
import "./notes.css";

const labels = strings.watch;

export function WatchPanel(): ReactElement {
	const run = useRun();
	const { watch } = run;
	const { stops, current, next } = useStore(watch.store, (state) => state);
	const hasNotes = useRunState((state) => state.pinnedNotes.length > 0);
	const looseCount = useRunState((state) => state.notes.length - state.pinnedNotes.length);
	// The terminal is the story there, and needs the column.
	const isBrief = useStore(run.terminal.store, ({ isOpen }) => isOpen);
	const title = hasNotes ? strings.notes.label : labels.turningPoints;
	const stop = (): void => {
		focusWorkplace();
		watch.stop();
	};
	return (
		<div className={isBrief ? "side is-brief" : "side"}>
			<div className="panel watch-panel" data-state="active">
				<header>
					<h2>{title}</h2>
					<p className="soft">{stops?.length === 0 ? labels.noStops : labels.hint}</p>
					<IconButton icon={X} label={labels.stop} hasTooltip onClick={stop} />
				</header>
				{!isBrief && (
					<Scroll label={title} className="scroll watch-stops">
						<ol>
							{stops?.map((each) => (
								<StopRow
									key={each.number}
									stop={each}
									isCurrent={each === current}
									isAhead={next !== null && each.number >= next.number}
								/>
							))}
						</ol>
					</Scroll>
				)}
				<footer>
					{looseCount > 0 && (
						<button type="button" className="button quiet" onClick={() => run.panels.setSide("notes")}>
							{labels.otherNotes(looseCount, hasNotes)}
						</button>
					)}
					<button type="button" className="button" title={labels.tryHint} onClick={() => void run.fork()}>
						<GitBranch aria-hidden="true" /> {labels.tryIt}
					</button>
				</footer>
			</div>
		</div>
	);
}

interface StopRowProps {
	readonly stop: Stop;
	readonly isCurrent: boolean;
	/** Its text would give away what comes. */
	readonly isAhead: boolean;
}

function StopRow({ stop, isCurrent, isAhead }: StopRowProps): ReactElement {
	const { watch } = useRun();
	const row = useRef<HTMLLIElement>(null);
	useEffect(() => {
		if (isCurrent) row.current?.scrollIntoView({ block: "nearest" });
	}, [isCurrent]);
	return (
		<li ref={row}>
			<button type="button" className="watch-stop" aria-current={isCurrent} onClick={() => watch.show(stop)}>
				<span className="note-number">{stop.number}</span> <b>{formatAccountTime(stop.atUs)}</b>{" "}
				{!isAhead && <span className="note-text">{stop.text}</span>}
			</button>
		</li>
	);
}
