/** Below the plan: the lab's mistakes one at a time, or else the next step with a button that takes it. */
import { ArrowRightCircle, ChevronRight, CircleAlert, CircleCheck, type LucideIcon, TriangleAlert } from "lucide-react";
import { type ReactElement, useMemo, useState } from "react";
import { flushSync } from "react-dom";
import { findEmptyRegion, findNextSteps, type NextStep } from "../../../lab-editor/advice/next-steps.ts";
import { findOrphan } from "../../../lab-editor/advice/orphans.ts";
import type { Catalogue, Outline } from "../../../lab-editor/model.ts";
import { entryOfPath } from "../../../lab-editor/outline.ts";
import { listNames } from "../../../shared/lab/service-calls.ts";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import { isError, type PlacedProblem, pathKey } from "./state/editing-state.ts";
import type { LabEditing } from "./state/lab-editing.ts";
import { focusTextView } from "./text-view.ts";

const labels = strings.editor;

export interface Advice {
	readonly tone: keyof typeof tones;
	readonly text: string;
	readonly action?: { readonly label: string; run(): void };
}

const tones = {
	error: { className: "tone-bad", Icon: CircleAlert },
	warning: { className: "tone-warning", Icon: TriangleAlert },
	step: { className: "is-step", Icon: ArrowRightCircle },
	ready: { className: "tone-good", Icon: CircleCheck },
} as const satisfies { readonly [tone: string]: { readonly className: string; readonly Icon: LucideIcon } };

function describeStep(step: NextStep, catalogue: Catalogue): { readonly text: string; readonly button: string } {
	switch (step.kind) {
		case "link":
			return { ...labels.steps.link, text: labels.steps.link.text(step.node, listNames(step.to)) };
		case "addServer":
			return labels.steps.addServer(step.node);
		case "addProvider":
			return labels.steps.addProvider(
				step.node,
				catalogue.find(({ name }) => name === step.provider)?.title ?? step.provider,
			);
		default:
			return labels.steps[step.kind];
	}
}

function idleReasonAt(editing: LabEditing, outline: Outline, { path }: PlacedProblem): string | undefined {
	const entry = entryOfPath(outline, path);
	const idle = editing.idleParts;
	const members = outline.vertices.filter((vertex) => vertex.entry === entry);
	return members.map(({ name }) => idle?.ofNode(name)?.text).find((text) => text !== undefined);
}

/** Errors come first. Warnings exist only for a lab that compiles, so they never compete with unfinished work. */
function useAdvice(): readonly Advice[] {
	const editing = useEditing();
	const outline = useEditingState((state) => (state.isReadable ? state.outline : null));
	const problems = useEditingState((state) => state.problems);
	const [unfinished] = useEditingState((state) => state.unfinished);
	const isTextShown = useEditingState((state) => state.isTextShown);
	const steps = useMemo(() => (outline === null ? [] : findNextSteps(outline, editing.catalogue)), [outline, editing]);
	const take = (step: NextStep): NonNullable<Advice["action"]> => ({
		label: describeStep(step, editing.catalogue).button,
		run: () => editing.apply(step.edit),
	});
	const propose = (step: NextStep): Advice => ({
		tone: "step",
		text: labels.nextStep(describeStep(step, editing.catalogue).text),
		action: take(step),
	});
	const goTo = (problem: PlacedProblem): NonNullable<Advice["action"]> => ({
		label: labels.goToProblem,
		run: () => {
			// The text may have to unfold first, and must have the focus before the next key.
			flushSync(() => editing.goTo(problem));
			focusTextView();
		},
	});
	const describe = (problem: PlacedProblem): Advice => {
		const fix = steps.find((step) => "path" in step && pathKey(step.path ?? []) === pathKey(problem.path));
		const { cause } = problem;
		if (fix?.kind === "link" && cause?.code === "receiver-unreachable" && cause.node === fix.node)
			return { tone: "warning", text: labels.noPath(fix.node, listNames(fix.to)), action: take(fix) };
		if (fix?.kind === "addProvider" && !isError(problem)) return propose(fix);
		const idle =
			cause?.code === "service-unused" && outline !== null ? idleReasonAt(editing, outline, problem) : undefined;
		if (idle !== undefined) return { tone: "warning", text: idle, action: goTo(problem) };
		const orphan = outline === null || isTextShown ? undefined : findOrphan(outline, editing.catalogue, problem);
		if (orphan !== undefined) {
			const { text, button } = labels.orphans[orphan.kind];
			const run = (): void => {
				if (editing.apply(orphan.removal)) editing.select(undefined);
			};
			return { tone: "error", text: text(orphan.text), action: { label: button, run } };
		}
		const entry = outline === null || isTextShown ? undefined : entryOfPath(outline, problem.path);
		// The list of checks does not show their ids.
		const part = entry?.kind === "check" ? labels.sections.check : entry?.label;
		return { tone: problem.severity, text: labels.problem(problem, part), action: goTo(problem) };
	};
	const step = steps.find(
		({ kind }) => kind === "addProvider" || (kind === "addClient") === (unfinished === undefined),
	);
	// The next step may be what puts an unused service to work.
	const isStepFirst = step !== undefined && problems.every(({ cause }) => cause?.code === "service-unused");
	if (isStepFirst) return [propose(step)];
	if (problems.length > 0) return problems.map(describe);
	if (unfinished !== undefined) return [{ ...describe(unfinished), tone: "step" }];
	const region = outline === null ? undefined : findEmptyRegion(outline);
	if (region !== undefined) return [{ tone: "step", text: labels.nextStep(labels.steps.fillRegion(region)) }];
	return [{ tone: "ready", text: labels.noProblems }];
}

export function ProblemBar(): ReactElement {
	return <AdviceBar advice={useAdvice()} />;
}

/** @param advice not empty */
export function AdviceBar({ advice }: { readonly advice: readonly Advice[] }): ReactElement {
	const [page, setPage] = useState({ index: 0, count: 0 });
	// Start again with the first problem when one was corrected or added.
	const index = page.count === advice.length ? page.index : 0;
	const { tone, text, action } = advice[index] as Advice;
	const { className, Icon } = tones[tone];
	return (
		<div className="editor-problem-bar">
			<p id="editor-advice" className={`editor-problem ${className}`} role="status">
				<Icon aria-hidden="true" />
				<span>{text}</span>
			</p>
			<div className="editor-problem-buttons">
				{action !== undefined && (
					<button type="button" className={tone === "step" ? "button primary" : "button"} onClick={action.run}>
						{action.label}
					</button>
				)}
				{advice.length > 1 && (
					<button
						type="button"
						className="button quiet"
						title={labels.nextProblem}
						onClick={() => setPage({ index: (index + 1) % advice.length, count: advice.length })}
					>
						<span className="hidden-visually">{labels.nextProblem}</span>{" "}
						{labels.problemNumber(index + 1, advice.length)}
						<ChevronRight aria-hidden="true" />
					</button>
				)}
			</div>
		</div>
	);
}
