/** Lets the student choose the language of an exercise that allows two, and says which of the two programs counts. */
import type { ReactElement } from "react";
import { languageOf, type ProgramLanguage } from "../../../shared/program/language.ts";
import { answeredProgram, languageNames, languagesOf, type ProgramBlock } from "../../../teaching/lesson/exercise.ts";
import { editorLanguage, isTouched } from "../../../teaching/lesson/progress/stages.ts";
import { useCapability } from "../../parts/capabilities.ts";
import { strings } from "../../strings.ts";
import { useLesson, useLessonState } from "./context.ts";

const labels = strings.workbench.languages;

export const useChosenLanguage = (block: ProgramBlock): ProgramLanguage =>
	useLessonState(({ lesson, work }) => editorLanguage(lesson, block, work));

export function LanguageChoice({ block }: { readonly block: ProgramBlock }): ReactElement | null {
	const controller = useLesson();
	const chosen = useChosenLanguage(block);
	const isAssigned = useLessonState((state) => state.isAssigned);
	const answered = useLessonState(({ lesson, work }) =>
		isTouched(work.blocks.get(block.id))
			? languageOf(answeredProgram(lesson, block, work.blocks.get(block.id)).file)
			: chosen,
	);
	const hasPython = useCapability("python");
	// A student who began in Python elsewhere must still see which program counts.
	const offersPython = hasPython || chosen === "python" || answered === "python";
	if (languagesOf(block).length < 2 || !offersPython) return null;
	const describe = answered === chosen ? labels.handedIn : labels.otherHandedIn;
	return (
		<div className="lesson-languages">
			<fieldset className="tabs" aria-label={labels.title}>
				{languagesOf(block).map((language) => (
					<button
						key={language}
						type="button"
						className="tab"
						aria-pressed={language === chosen}
						onClick={() => language !== chosen && void controller.chooseLanguage(block, language)}
					>
						{languageNames[language]}
					</button>
				))}
			</fieldset>
			<p className={isAssigned && answered !== chosen ? "tone-warning" : "soft"} role="status">
				{isAssigned ? describe(languageNames[answered]) : labels.bothKept}
			</p>
		</div>
	);
}
