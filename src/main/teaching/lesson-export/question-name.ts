/** Names a question for the question bank of a learning management system. */

import type { XmlTree } from "../../files/xml.ts";
import { RichText } from "./rich-text.ts";

const charsMax = 100;

/** Uses only the last sentence if that is a question: `Split-brain: How many servers will write two seconds later?` */
export function questionName(tree: XmlTree, lesson: string, question: string): string {
	const nodes = new RichText(tree, { medium: "name" }).inline(question);
	const text = (tree.element("span", {}, nodes).textContent ?? "").replace(/\s+/g, " ").trim();
	const prompt = /(?:^|[.!?]\s+)([^.!?]+\?)$/.exec(text)?.[1] ?? text;
	const name = `${lesson}: ${prompt}`;
	return name.length <= charsMax ? name : `${name.slice(0, charsMax - 1).toWellFormed()}…`;
}
