/** Shell view: a trace summary (`Xray`) of the machines that served the selected command, or else the latest one. */

import type { ReactElement } from "react";
import { readLaptops, shellFacts } from "../../../os/shell/view/model.ts";
import { firstLine } from "../../../shared/events/preview.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { useRun, useRunState } from "../../parts/context.ts";
import { FactLink } from "../parts/FactLink.tsx";
import { Section } from "../parts/Section.tsx";
import type { ServiceView } from "../service-view.ts";
import { ShellDrawing } from "./ShellDrawing.tsx";
import { xrayStrings as labels, terminalStrings } from "./strings.ts";
import { Xray } from "./Xray.tsx";
import "./shell.css";

const lineCharsMax = 200;

function ShellView(props: ViewProps): ReactElement {
	const run = useRun();
	const selectedIndex = useRunState(({ selection }) => (selection?.kind === "event" ? selection.index : null));
	const isComparing = useRunState(({ mode }) => mode === "comparing");
	const lines = readLaptops(props)
		.flatMap(({ node, history }) => history.map((line) => ({ node, line })))
		.filter(({ line }) => line.span !== 0)
		.sort((a, b) => a.line.eventIndex - b.line.eventIndex);
	const shown = lines.find(({ line }) => line.eventIndex === selectedIndex) ?? lines.at(-1);
	if (shown === undefined) return <p className="view soft">{labels.noCommand}</p>;
	const { node, line } = shown;
	const follow = (): void => void run.showStory({ kind: "span", node, sequence: line.span });
	return (
		<div className="view shell">
			<Section title={labels.heading}>
				<FactLink sourceEvents={line.eventIndex} className="view-link xray-line">
					{terminalStrings.prompt} {firstLine(line.line, lineCharsMax)}
				</FactLink>
				<Xray key={`${node} ${line.span}`} traceNode={node} line={line} atUs={props.atUs} plan={props.plan} />
				{!isComparing && (
					<button type="button" className="button" onClick={follow}>
						{labels.follow}
					</button>
				)}
			</Section>
		</div>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: shellFacts,
	Component: ShellView,
	LessonDrawing: ShellDrawing,
};
