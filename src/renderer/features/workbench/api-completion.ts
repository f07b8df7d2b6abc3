/** The editor's support for JavaScript and TypeScript: it completes the API, collections and standard objects. */
import { javascript, javascriptLanguage, scopeCompletionSource } from "@codemirror/lang-javascript";
import type { EditorState, Extension } from "@codemirror/state";
import { isTypeScriptPath } from "../../../shared/program/source-path.ts";
import { Inference } from "../../../teaching/program-check/inference.ts";
import { parameterNames } from "../../../teaching/program-check/program-api.ts";
import { parseFile } from "../../../teaching/program-check/syntax.ts";
import { api } from "./api.ts";
import { currentTree, type Member, memberHelp, nameHelp, readCollections, type SyntaxNode } from "./member-help.ts";

/** Without a prototype, whose members would be offered as globals. */
const standardObjects: object = Object.assign(Object.create(null), {
	Array,
	Error,
	JSON,
	Map,
	Math,
	Number,
	Object,
	Promise,
	Set,
	String,
});

const collections = readCollections({
	Array: `at(index) concat(...lists) entries() every(test) fill(value) filter(test) find(test) findIndex(test)
		findLast(test) flat() flatMap(callback) forEach(callback) includes(item) indexOf(item) join(separator) keys()
		length map(callback) pop() push(...items) reduce(callback, initial) reverse() shift() slice(start, end)
		some(test) sort(compare) splice(start, count, ...items) toReversed() toSorted(compare) unshift(...items)`,
	Map: "clear() delete(key) entries() forEach(callback) get(key) has(key) keys() set(key, value) size values()",
	Set: `add(item) clear() delete(item) difference(other) forEach(callback) has(item) intersection(other)
		isSubsetOf(other) isSupersetOf(other) size union(other) values()`,
	String: `at(index) endsWith(text) includes(text) indexOf(text) length localeCompare(other) padEnd(length)
		padStart(length) repeat(count) replace(pattern, text) replaceAll(pattern, text) slice(start, end)
		split(separator) startsWith(text) toLowerCase() toUpperCase() trim()`,
});

function membersAt(state: EditorState, dot: SyntaxNode): readonly Member[] | undefined {
	const file = parseFile({ path: "", source: state.doc.toString() }, currentTree(state));
	const access = file.nodes.find((node) => node.from === dot.from && node.name === dot.name)?.parent;
	const type = new Inference([file], { api, mainPaths: [file.path], guessesNode: true }).typeOf(access?.children[0]);
	switch (type?.kind) {
		case "list":
			return collections.get("Array");
		case "text":
			return collections.get("String");
		case "collection":
			return collections.get(type.name);
		case "object":
			return api.get(type.name)?.map((member) => ({
				...member,
				detail: member.isMethod ? `(${parameterNames(member).join(", ")})` : member.type,
			}));
		default:
			return undefined;
	}
}

/** The language brings the completion of local names and keywords. */
export function javascriptEditing(path: string): Extension {
	return [
		nameHelp(javascript({ typescript: isTypeScriptPath(path) })),
		memberHelp(javascriptLanguage, { membersAt, collections }),
		javascriptLanguage.data.of({ autocomplete: scopeCompletionSource(standardObjects) }),
	];
}
