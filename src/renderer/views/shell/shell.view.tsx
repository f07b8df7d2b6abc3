/**
 * Shell view: each laptop's terminal, where the cluster looks like a single system, next to a trace summary (`Xray`) of
 * the machines that served the selected command.
 */

import { type ReactElement, useEffect, useRef, useState } from "react";
import { type HistoryEntry, readLaptops, shellFacts } from "../../../os/shell/view/model.ts";
import { shellStrings as labels } from "../../../os/shell/view/strings.ts";
import { formatStopwatch } from "../../../shared/time-text.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { scrollIntoView } from "../../parts/scroll-into-view.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink, highlightClass, useHighlight } from "../parts/FactLink.tsx";
import { Section } from "../parts/Section.tsx";
import { ShellDrawing } from "./ShellDrawing.tsx";
import "./shell.css";
import type { ViewProps } from "../../../shared/view/view.ts";
import { memoRow } from "../parts/memo-row.ts";
import type { ServiceView } from "../service-view.ts";
import { Prompt } from "./Prompt.tsx";
import { Xray } from "./Xray.tsx";

function ShellView(props: ViewProps): ReactElement {
	const laptops = readLaptops(props);
	const [laptopName, setLaptopName] = useState("");
	const laptop = laptops.find(({ name }) => name === laptopName) ?? laptops[0];
	const [selectedKey, setSelectedKey] = useState<string | null>(null);
	if (laptop === undefined) return <EmptyView />;
	// Defaults to the latest command.
	const line = laptop.history.find(({ key }) => key === selectedKey) ?? laptop.history.at(-1);
	return (
		<div className="view shell">
			{laptops.length > 1 && (
				<fieldset className="segmented" aria-label={labels.laptops}>
					{laptops.map(({ name }) => (
						<button key={name} type="button" aria-pressed={name === laptop.name} onClick={() => setLaptopName(name)}>
							{name}
						</button>
					))}
				</fieldset>
			)}
			<Section
				title={labels.terminal(laptop.name)}
				aside={
					<FactLink sourceEvents={laptop.commandsEventIndex} className="view-link soft">
						{labels.commandCount(laptop.commands.length)}
					</FactLink>
				}
			>
				<Lines lines={laptop.history} selectedKey={line?.key ?? null} onSelect={setSelectedKey} />
				<Prompt
					laptop={laptop.name}
					commands={laptop.commands}
					history={laptop.history.map((entry) => entry.line)}
					onSubmit={(input) => {
						setSelectedKey(null);
						props.command(`ask ${laptop.name} ${JSON.stringify(input)}`);
					}}
				/>
			</Section>
			<Section title={labels.traceTitle}>
				{line === undefined || line.span === 0 ? (
					<p className="soft">{labels.selectHint}</p>
				) : (
					<Xray traceNode={laptop.node} line={line} atUs={props.atUs} plan={props.plan} />
				)}
			</Section>
		</div>
	);
}

function Lines({
	lines,
	selectedKey,
	onSelect,
}: {
	readonly lines: readonly HistoryEntry[];
	readonly selectedKey: string | null;
	onSelect(key: string): void;
}): ReactElement {
	const endRef = useRef<HTMLLIElement>(null);
	const newest = lines.at(-1);
	const scrollKey = `${newest?.key} ${newest?.output?.length}`;
	useEffect(() => {
		if (scrollKey !== "") scrollIntoView(endRef.current);
	}, [scrollKey]);
	return (
		<Scroll className="shell-lines scroll" label={labels.title} isLive>
			<ol>
				{lines.length === 0 && <li className="soft">{labels.emptyHistory}</li>}
				{lines.map((entry) => (
					<Line key={entry.key} entry={entry} isSelected={entry.key === selectedKey} onSelect={onSelect} />
				))}
				<li ref={endRef} aria-hidden="true" />
			</ol>
		</Scroll>
	);
}

/** A command and its output. A click shows its trace and selects its latest event. */
const Line = memoRow(function Line({
	entry: { key, line, output, ok, atUs, eventIndex },
	isSelected,
	onSelect,
}: {
	readonly entry: HistoryEntry;
	readonly isSelected: boolean;
	onSelect(key: string): void;
}): ReactElement {
	return (
		<li className={`${isSelected ? "is-picked" : ""} ${highlightClass(useHighlight(eventIndex))}`.trim()}>
			<FactLink
				sourceEvents={eventIndex}
				className="shell-line of-box"
				isPressed={isSelected}
				title={formatStopwatch(atUs).main}
				onPress={() => onSelect(key)}
			>
				<span className="shell-prompt" aria-hidden="true">
					{labels.prompt}
				</span>{" "}
				{line}
			</FactLink>
			{output === null ? (
				<Badge tone="quiet" icon="wait" text={labels.waiting} />
			) : (
				<pre className={ok ? "" : "is-refused"}>{output}</pre>
			)}
		</li>
	);
});

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: shellFacts,
	Component: ShellView,
	LessonDrawing: ShellDrawing,
};
