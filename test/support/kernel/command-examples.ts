/** The usage examples of the command descriptors, for tests that cover every command. */
import { type CommandKind, commandKinds, descriptors } from "../../../src/shared/command/command.ts";
import { joinWords } from "../../../src/shared/command/command-verbs.ts";

/** The nodes that the examples name. */
export const exampleNodes: readonly string[] = ["web-3", "client-1", "a", "b", "c", "d", "e"];

export const commandExamples: readonly (readonly [line: string, kind: CommandKind])[] = commandKinds.flatMap((kind) => {
	const { verb, keyword = "", examples } = descriptors[kind].grammar;
	return examples.map((example) => [joinWords(verb, keyword, example.replace(" for one way", "")), kind] as const);
});
