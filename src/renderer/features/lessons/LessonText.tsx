/** Renders lesson Markdown with run values, clickable glossary terms, and links to times in the run. */

import { createContext, type ReactElement, type ReactNode, useContext } from "react";
import { programBlocksOf } from "../../../teaching/lesson/exercise.ts";
import { earlierStepIndex } from "../../../teaching/lesson/progress/earlier-question.ts";
import type { StepProgress } from "../../../teaching/lesson/progress/progress.ts";
import { parseTimeLink } from "../../../teaching/lesson/text/lesson-text.ts";
import { CodeText } from "../../parts/CodeText.tsx";
import { PicturesContext } from "../../parts/LessonPicture.tsx";
import { Markdown } from "../../parts/Markdown.tsx";
import { strings } from "../../strings.ts";
import { CodeName } from "./CodeName.tsx";
import { useLesson, useLessonState } from "./context.ts";
import { InlineButton } from "./InlineButton.tsx";
import { isPlaybackLocked } from "./state/lesson-state.ts";
import { interpolateValues } from "./state/step-view.ts";
import type { Term, Terms } from "./terms.ts";

/** Shares the lesson's terms, and the one whose definition is displayed, between the texts and the definition box. */
export interface TermExplainer {
	readonly terms: Terms;
	readonly openTerm: Term | null;
	setOpenTerm(term: Term | null): void;
}

export const TermExplainerContext = createContext<TermExplainer | null>(null);

interface LessonTextProps {
	readonly text: string;
	/** Index of the block in its step. Values are read from the run just before that block. */
	readonly blockIndex: number;
	/** Renders inline, without a paragraph, e.g. in a heading or an answer option. */
	readonly isInline?: boolean;
}

export function LessonText({ text, blockIndex, isInline = false }: LessonTextProps): ReactElement {
	const interpolated = useLessonState((state) =>
		interpolateValues(text, state.values.byBlockIndex[Math.max(0, blockIndex)], state.lesson),
	);
	const explainer = useContext(TermExplainerContext);
	const lesson = useLesson();
	const precedingText = useLessonState((state) => textBefore(state.step, blockIndex));
	const pictures = useLessonState(
		(state) => (state.step.index === earlierStepIndex ? state.lesson.earlier : state.lesson)?.pictures,
	);
	const renderLink = (label: string, href: string): ReactNode => {
		const atUs = parseTimeLink(href);
		return atUs === undefined ? undefined : <TimeLink label={label} atUs={atUs} />;
	};
	// Inline text has no term buttons: in an answer option, a click must select the option.
	const renderPlain = (part: string): ReactNode =>
		isInline || explainer === null ? (
			<WithUnits text={part} />
		) : (
			<WithTerms text={part} fullText={interpolated} precedingText={precedingText} explainer={explainer} />
		);
	const isExercise = programBlocksOf(lesson.state.lesson.steps).length > 0;
	const renderCode = (code: string, isBlock: boolean): ReactNode =>
		isBlock ? (
			<CodeText code={code} />
		) : isExercise ? (
			<code className="lesson-code">{code}</code>
		) : (
			<CodeName code={code} />
		);
	const markdown = (
		<PicturesContext value={pictures}>
			<Markdown text={interpolated} headingLevel={3} code={renderCode} plain={renderPlain} link={renderLink} />
		</PicturesContext>
	);
	return isInline ? <span className="lesson-line">{markdown}</span> : <div className="lesson-text">{markdown}</div>;
}

const textBefore = ({ blocks }: StepProgress, blockIndex: number): string =>
	blocks
		.slice(0, blockIndex)
		.map(({ block: earlier }) => ("text" in earlier ? earlier.text : ""))
		.join("\n");

const quantityPattern = /(\d[\d.,]{0,20} (?:[µm]?s|[kKMGT]B(?:\/s)?)(?![\p{L}\p{N}]))/u;

/** Keeps a number on one line with the symbol of its unit. */
function WithUnits({ text }: { readonly text: string }): ReactNode {
	return text.split(quantityPattern).map((piece, index) =>
		index % 2 === 0 ? (
			piece
		) : (
			// biome-ignore lint/suspicious/noArrayIndexKey: the pieces are never reordered
			<span key={index} className="lesson-quantity">
				{piece}
			</span>
		),
	);
}

interface WithTermsProps {
	readonly text: string;
	readonly fullText: string;
	readonly precedingText: string;
	readonly explainer: TermExplainer;
}

function WithTerms({
	text,
	fullText,
	precedingText,
	explainer: { terms, openTerm, setOpenTerm },
}: WithTermsProps): ReactNode {
	return terms.split(text, fullText, precedingText).map((part, index) =>
		typeof part === "string" ? (
			// biome-ignore lint/suspicious/noArrayIndexKey: the parts are never reordered
			<WithUnits key={index} text={part} />
		) : (
			<TermButton
				key={part.term}
				term={part.term}
				isOpen={openTerm?.text === part.text}
				onToggle={() => setOpenTerm(openTerm?.text === part.text ? null : part)}
			/>
		),
	);
}

interface TermButtonProps {
	readonly term: string;
	readonly isOpen: boolean;
	onToggle(): void;
}

function TermButton({ term, isOpen, onToggle }: TermButtonProps): ReactElement {
	return (
		<InlineButton
			className="lesson-term"
			aria-expanded={isOpen}
			title={strings.lesson.explainTerm(term)}
			onPress={onToggle}
		>
			{term}
		</InlineButton>
	);
}

function TimeLink({ label, atUs }: { readonly label: string; readonly atUs: number }): ReactElement {
	const lesson = useLesson();
	const isLocked = useLessonState(isPlaybackLocked);
	const isRunning = useLessonState((state) => state.activity === "running");
	return (
		<button
			type="button"
			className="lesson-time-link number"
			aria-label={strings.lesson.goTo(label)}
			aria-disabled={isLocked || isRunning}
			title={isLocked ? strings.lesson.time.locked : undefined}
			onClick={() => void lesson.player.seek(atUs)}
		>
			{label}
		</button>
	);
}
