/** Finds and compares the premise of a question: the heading and the text above it in its step. Pure. */
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { areSpeltAlike, type TextChange } from "../../lesson/editions/next-edition.ts";
import type { Lesson } from "../../lesson/lesson.ts";
import { picturesUsedBy } from "../../lesson/pictures/pictures.ts";

/** Of a longer premise, only the changed paragraphs and the last one are shown. */
const wholeCharsMax = 400;
const shownCharsMax = 4_000;
const omission = "…";

function paragraphsAbove({ steps }: Pick<Lesson, "steps">, question: string): readonly string[] {
	for (const { heading, blocks } of steps) {
		const index = blocks.findIndex((block) => "id" in block && block.id === question);
		if (index < 0) continue;
		const texts = blocks
			.slice(0, index)
			.flatMap((block) => (block.kind === "text" || block.kind === "note" ? block.text : []));
		const paragraphs = [heading, ...texts].flatMap((text) => text.split(/\n\s*\n/));
		return paragraphs.map((paragraph) => paragraph.replaceAll(/\s+/g, " ").trim()).filter((text) => text !== "");
	}
	return [];
}

export const premiseOf = (lesson: Pick<Lesson, "steps">, question: string): string =>
	paragraphsAbove(lesson, question).join("\n");

function abridge(paragraphs: readonly string[], isUnchanged: (paragraph: string) => boolean): string {
	const shown = paragraphs.map((text, index) => (index < paragraphs.length - 1 && isUnchanged(text) ? omission : text));
	return shown.filter((text, index) => text !== omission || shown[index - 1] !== omission).join("\n");
}

/** The texts are equal only if the premise is unchanged. @param lessons with their pictures */
export function comparePremises(lessons: Readonly<Record<"before" | "after", Lesson>>, question: string): TextChange {
	const [before, after] = [paragraphsAbove(lessons.before, question), paragraphsAbove(lessons.after, question)];
	const whole = { before: before.join("\n"), after: after.join("\n") };
	const isLong = Math.max(whole.before.length, whole.after.length) > wholeCharsMax;
	const isUnchanged = (text: string): boolean => isLong && before.includes(text) && after.includes(text);
	const shown = {
		before: abridge(before, isUnchanged).slice(-shownCharsMax),
		after: abridge(after, isUnchanged).slice(-shownCharsMax),
	};
	if (shown.before !== shown.after) return shown;
	const picturesIn = (side: "before" | "after"): string =>
		canonicalJson(picturesUsedBy({ kind: "text", text: whole[side] }, lessons[side].pictures));
	if (whole.before !== whole.after) return { ...shown, after: `[a change further up]\n${shown.after}` };
	return picturesIn("before") === picturesIn("after") ? shown : { ...shown, after: `${shown.after} [another picture]` };
}

/** Whether at most the spelling of single words differs. A prefix can negate a word, as in "asynchronous". */
export function isRespelling({ before, after }: TextChange): boolean {
	const [words = [], others = []] = [before, after].map((text) => text.toLowerCase().split(/\s+/));
	const isRespelt = (word: string, index: number): boolean => {
		const other = others[index] ?? "";
		return word === other || (word[0] === other[0] && areSpeltAlike({ before: word, after: other }));
	};
	return words.length === others.length && words.every(isRespelt);
}
