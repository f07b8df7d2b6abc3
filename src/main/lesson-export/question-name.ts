/** Names a question for the question bank of a learning management system. */
import { renderPlainText } from "./rich-text.ts";
import type { XmlTree } from "./xml.ts";

const charsMax = 100;

/** Uses only the last sentence if that is a question: `Split-brain: How many servers will write two seconds later?` */
export function questionName(tree: XmlTree, lesson: string, question: string): string {
	const text = renderPlainText(tree, question);
	const prompt = /(?:^|[.!?]\s+)([^.!?]+\?)$/.exec(text)?.[1] ?? text;
	const name = `${lesson}: ${prompt}`;
	return name.length <= charsMax ? name : `${name.slice(0, charsMax - 1).toWellFormed()}…`;
}
