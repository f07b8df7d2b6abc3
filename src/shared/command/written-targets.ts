/** Finds the targets in a scenario's line as it is written, with its parameters and without a plan. Pure. */
import { checkTargets, type Word } from "../check/written-check.ts";
import { descriptors } from "./command.ts";
import { isTriggerWord } from "./command-trigger.ts";
import { commandVerbs, verbs } from "./command-verbs.ts";

/** Questions to the `store` service that name a node. */
const memberQuestionPattern = /^(.(?:learner|voter|remove|transfer) )([\w-]+).$/;

function questionTargets(question: Word | undefined): readonly Word[] {
	const [, prefix, name] = memberQuestionPattern.exec(question?.text ?? "") ?? [];
	if (question === undefined || prefix === undefined || name === undefined) return [];
	return [{ text: name, from: question.from + prefix.length, to: question.to - 1 }];
}

function argumentTargets(verb: string, words: readonly Word[]): readonly Word[] {
	const bare = verbs.get(verb)?.bare;
	const kind = bare ?? verbs.get(verb)?.keyworded[0];
	// Drop the second word of a verb such as `set link`, and `one of` or `leader of`.
	const names = words
		.slice(bare === undefined ? 1 : 0)
		.filter(({ text }, index, all) => text !== "of" && all[index + 1]?.text !== "of");
	const firstOnes = (count: number): readonly Word[] =>
		names.slice(0, count).map((word) => ({ ...word, isSingle: true }));
	if (verb === "ask") return [...firstOnes(1), ...questionTargets(names[1])];
	if (verb === "heal" && names.length === 1) return [];
	return kind !== undefined && descriptors[kind].target === "link" ? firstOnes(2) : names;
}

export function commandTargets(words: readonly Word[]): readonly Word[] {
	// A verb can also name an event in the condition of a trigger: `when ... after crash web-3 then cut a b`.
	const isVerb = ({ text }: Word, index: number): boolean =>
		commandVerbs.includes(text) && !/^(after|before|between|and|last|with|=)$/.test(words[index - 1]?.text ?? "");
	const verbIndex = words.findIndex(isVerb);
	// The verb may be a parameter.
	if (verbIndex < 0) return words.slice(2);
	const head = words.slice(0, verbIndex);
	const whenIndex = head.findIndex(({ text }) => isTriggerWord(text));
	const condition = whenIndex < 0 ? [] : checkTargets(head.slice(whenIndex + 1));
	return [...condition, ...argumentTargets(words[verbIndex]?.text ?? "", words.slice(verbIndex + 1))];
}
