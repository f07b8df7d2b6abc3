/** Completion and hover help for the programs' API and for the standard objects that programs use most. */
import type { Completion, CompletionContext, CompletionResult } from "@codemirror/autocomplete";
import { javascript, javascriptLanguage, scopeCompletionSource } from "@codemirror/lang-javascript";
import { syntaxTree } from "@codemirror/language";
import type { EditorState, Extension } from "@codemirror/state";
import { hoverTooltip } from "@codemirror/view";
import { Inference } from "../../../application/program-check/inference.ts";
import { type ApiMember, parameterNames } from "../../../application/program-check/program-api.ts";
import { parseFile } from "../../../application/program-check/syntax.ts";
import { api } from "./api.ts";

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

function renderHelp({ signature, doc }: ApiMember): HTMLElement {
	const help = Object.assign(document.createElement("div"), { className: "cm-api-help" });
	const code = (textContent: string): HTMLElement => Object.assign(document.createElement("code"), { textContent });
	help.appendChild(document.createElement("p")).append(code(signature));
	if (doc !== "")
		help
			.appendChild(document.createElement("p"))
			.append(...doc.split("`").map((text, index) => (index % 2 === 0 ? text : code(text))));
	return help;
}

/** The members of the object in the member expression at this range. Empty if it has no API type. */
function membersAt(
	state: EditorState,
	{ from, to }: { readonly from: number; readonly to: number },
): readonly ApiMember[] {
	const file = parseFile({ path: "", source: state.doc.toString() }, syntaxTree(state));
	const access = file.nodes.find((node) => node.name === "MemberExpression" && node.from === from && node.to === to);
	const type = new Inference([file], { api, mainPaths: [file.path], guessesNode: true }).typeOf(access?.children[0]);
	return (type?.kind === "object" ? api.get(type.name) : undefined) ?? [];
}

const toCompletion = (member: ApiMember): Completion => ({
	label: member.name,
	type: member.isMethod ? "method" : "property",
	detail: member.isMethod ? `(${parameterNames(member).join(", ")})` : member.type,
	info: () => renderHelp(member),
});

export function completeApi({ state, pos }: CompletionContext): CompletionResult | null {
	const node = syntaxTree(state).resolveInner(pos, -1);
	if (![".", "?.", "PropertyName"].includes(node.name) || node.parent?.name !== "MemberExpression") return null;
	const members = membersAt(state, node.parent);
	return members.length === 0
		? null
		: {
				from: node.name === "PropertyName" ? node.from : pos,
				options: members.map(toCompletion),
				validFor: /^[\w$]*$/,
			};
}

const apiHover = hoverTooltip(({ state }, pos, side) => {
	const node = syntaxTree(state).resolveInner(pos, side);
	const members = node.name === "PropertyName" && node.parent !== null ? membersAt(state, node.parent) : [];
	const member = members.find(({ name }) => name === state.sliceDoc(node.from, node.to));
	return member === undefined
		? null
		: { pos: node.from, end: node.to, above: true, create: () => ({ dom: renderHelp(member) }) };
});

/** The language brings the completion of local names and keywords. */
export function programLanguage(path: string): Extension {
	return [
		javascript({ typescript: /\.[cm]?ts$/i.test(path) }),
		javascriptLanguage.data.of({ autocomplete: completeApi }),
		javascriptLanguage.data.of({ autocomplete: scopeCompletionSource(standardObjects) }),
		apiHover,
	];
}
