/** The lab editor for a design task: the task or its test on the left, and the parts and the plan beside it. */

import * as Tabs from "@radix-ui/react-tabs";
import { FlaskConical, Play, Redo2, Square, Undo2 } from "lucide-react";
import { type ReactElement, type ReactNode, useEffect, useState } from "react";
import { flushSync } from "react-dom";
import { findNextSteps } from "../../../../lab-editor/advice/next-steps.ts";
import { linkableTo, proposeLinks } from "../../../../lab-editor/edits/design-edits.ts";
import { listNames } from "../../../../shared/lab/service-calls.ts";
import { useApp } from "../../../parts/context.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { Menu, MenuHeading, MenuItem, MenuLine } from "../../../parts/Menu.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { EditingContext, useEditingState } from "../context.ts";
import { PlanPane } from "../PlanPane.tsx";
import { type Advice, AdviceBar } from "../ProblemBar.tsx";
import { useEditorShortcuts } from "../shortcuts.ts";
import {
	type DesignController,
	type DesignSource,
	type DesignTab,
	designIn,
	designTabs,
	openDesign,
} from "../state/design-controller.ts";
import { type PlacedProblem, pathKey, selectedEntry } from "../state/editing-state.ts";
import { Text } from "../TextPane.tsx";
import { DesignParts } from "./DesignParts.tsx";
import { DesignSettings } from "./DesignSettings.tsx";
import { DesignTest } from "./DesignTest.tsx";
import "../editor.css";
import "../palette.css";
import "../settings/settings.css";
import "../../workbench/workbench.css";
import "./design.css";

const labels = strings.design;

interface DesignProps {
	readonly design: DesignController;
}

interface LessonParts {
	readonly description: ReactNode;
	readonly actions: ReactNode;
	/** Shown with a test that has passed. */
	readonly feedback: ReactNode;
}

/** Fills its parent, like the workbench. */
export function DesignEditor({ source, taskText, ...parts }: DesignSource & LessonParts): ReactElement | null {
	const app = useApp();
	const [design, setDesign] = useState<DesignController>();
	useEffect(() => void app.attempt(openDesign(app, { source, taskText })).then(setDesign), [app, source, taskText]);
	return design === undefined ? null : <Panes design={design} {...parts} />;
}

function Panes({ design, description, actions, feedback }: DesignProps & LessonParts): ReactElement {
	const app = useApp();
	const { editing, source } = design;
	const tab = useStore(design.store, (state) => state.tab);
	const hasPassed = useStore(
		design.test.store,
		({ test }) => test.kind === "finished" && test.verdict.status === "passed",
	);
	const saveState = useStore(source.store, (state) => state.saveState);
	useEditorShortcuts({ editing, save: () => source.keepVersion(), run: () => app.attempt(design.runTest()) });
	return (
		<EditingContext value={editing}>
			<div className="design">
				<Tabs.Root
					className="design-side"
					value={tab}
					onValueChange={(next) => design.store.set({ tab: next as DesignTab })}
				>
					<div className="pane-head">
						<Tabs.List className="tabs" aria-label={labels.side}>
							{designTabs.map((each) => (
								<Tabs.Trigger key={each} value={each} className="tab">
									{labels.tabs[each]}
								</Tabs.Trigger>
							))}
						</Tabs.List>
						<span className="soft">{strings.workbench.saveStates[saveState]}</span>
						<Menu button={labels.versions} align="start">
							<Versions design={design} />
						</Menu>
					</div>
					<Tabs.Content value="task" className="scroll design-task">
						{description}
					</Tabs.Content>
					<Tabs.Content value="test" className="scroll workbench-test">
						<DesignTest design={design} />
						{hasPassed && feedback}
					</Tabs.Content>
					<Tabs.Content value="text" tabIndex={-1}>
						<Text />
					</Tabs.Content>
					{tab !== "text" && <DesignSettings editing={editing} />}
					{actions}
				</Tabs.Root>
				<DesignParts editing={editing} />
				<PlanPane buttons={<Buttons design={design} />} advice={<DesignAdvice design={design} />} />
			</div>
		</EditingContext>
	);
}

function Buttons({ design }: DesignProps): ReactElement {
	const app = useApp();
	const { document } = design.editing;
	const { canUndo, canRedo } = useEditingState((state) => state);
	const isTesting = useStore(design.test.store, ({ test }) => test.kind === "running");
	const steps = [
		{ label: strings.editor.undo, Icon: Undo2, isPossible: canUndo, take: () => document.undo() },
		{ label: strings.editor.redo, Icon: Redo2, isPossible: canRedo, take: () => document.redo() },
	];
	return (
		<>
			{steps.map(({ label, Icon, isPossible, take }) => (
				<IconButton key={label} icon={Icon} label={label} hasTooltip aria-disabled={!isPossible} onClick={take} />
			))}
			<button type="button" className="button design-play" onClick={() => void app.attempt(design.playFreely())}>
				<Play aria-hidden="true" /> {labels.play}
			</button>
			<button
				type="button"
				className={isTesting ? "button" : "button primary"}
				// The second click of a double click would cancel the test.
				onClick={({ detail }) => (isTesting ? detail < 2 && design.test.cancel() : void app.attempt(design.runTest()))}
			>
				{isTesting ? <Square aria-hidden="true" /> : <FlaskConical aria-hidden="true" />}{" "}
				{isTesting ? strings.workbench.test.cancel : labels.test}
			</button>
		</>
	);
}

function Versions({ design }: DesignProps): ReactElement {
	const { source, editing } = design;
	const { files } = useStore(source.store, (state) => state);
	return (
		<div className="design-versions">
			<MenuHeading>{labels.aboutVersions}</MenuHeading>
			{source.versions.map(({ text, result }) => (
				<MenuItem
					key={text}
					label={`${labels.results[result]}: ${editing.summarise(text)}`}
					isChosen={text === designIn(files)}
					onSelect={() => void design.restore(text)}
				/>
			))}
			<MenuLine />
			<MenuItem label={labels.startAgain} onSelect={() => void design.restore(designIn(source.starter))} />
		</div>
	);
}

/** Says what keeps the design from running. Unlike the lab editor, it proposes no parts: choosing them is the task. */
function DesignAdvice({ design }: DesignProps): ReactElement {
	const { editing } = design;
	const { outline, problems, unfinished } = useEditingState((state) => state);
	const fixedChanges = useStore(editing.design, (state) => state.problems);
	const isTextShown = useStore(design.store, ({ tab }) => tab === "text");
	const addLinks = (node: string, ends: readonly string[]): NonNullable<Advice["action"]> => ({
		label: strings.editor.steps.link.button,
		run: () => void editing.apply(ends.map((end) => ({ kind: "connect", between: [node, end] }))),
	});
	const describe = (problem: PlacedProblem): Advice => {
		const entry = selectedEntry({ outline, selection: problem.path });
		const { reviewed } = editing;
		if (problem.cause?.code === "node-unconnected" && entry !== undefined && reviewed !== null) {
			const ends = proposeLinks(reviewed, entry.label, editing.catalogue);
			const action = addLinks(entry.label, ends);
			if (ends.length > 0) return { tone: "step", text: labels.unlinked(entry.label, listNames(ends)), action };
		}
		if (problem.cause?.code === "receiver-unreachable" && reviewed !== null) {
			const step = findNextSteps(reviewed.outline, editing.catalogue).find(
				(each) => "path" in each && pathKey(each.path ?? []) === pathKey(problem.path),
			);
			if (step?.kind === "link") {
				const ends = linkableTo(reviewed, step.node).filter((end) => step.to.includes(end));
				const text = strings.editor.noPath(step.node, listNames(step.to));
				return { tone: "warning", text, ...(ends.length > 0 && { action: addLinks(step.node, ends) }) };
			}
		}
		const goTo = (): void => {
			// No form has a field for something fixed.
			if (entry === undefined || fixedChanges.length > 0) flushSync(() => design.store.set({ tab: "text" }));
			editing.goTo(problem);
		};
		const text = strings.editor.problem(
			problem,
			isTextShown || entry === undefined ? undefined : editing.nameOf(entry),
		);
		return { tone: problem.severity, text, action: { label: strings.editor.goToProblem, run: goTo } };
	};
	const advice = [...problems, ...unfinished].map(describe);
	return <AdviceBar advice={advice.length > 0 ? advice : [{ tone: "step", text: labels.ready }]} />;
}
