/** Completion and hover help for the programs' API and for the standard objects that programs use most. */
import type { Completion, CompletionContext, CompletionResult } from "@codemirror/autocomplete";
import { javascript, javascriptLanguage, scopeCompletionSource } from "@codemirror/lang-javascript";
import { syntaxTree } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { hoverTooltip } from "@codemirror/view";
import definitions from "../../../../resources/programs/quorate.d.ts?raw";
import { ApiTypes } from "./api-types.ts";
import { type ApiMember, readProgramApi } from "./program-api.ts";

export const api = readProgramApi(definitions);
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

/** The parameters' names, without their types. */
function parameterNames({ signature }: ApiMember): string {
	const parameters = signature.slice(signature.indexOf("(") + 1).replace(/\([^()]*\)/g, "");
	return `(${[...parameters.matchAll(/(?:^|, )((?:\.\.\.)?\w+\??):/g)].map(([, name]) => name).join(", ")})`;
}

const toCompletion = (member: ApiMember): Completion => ({
	label: member.name,
	type: member.isMethod ? "method" : "property",
	detail: member.isMethod ? parameterNames(member) : member.type,
	info: () => renderHelp(member),
});

export function completeApi({ state, pos }: CompletionContext): CompletionResult | null {
	const node = syntaxTree(state).resolveInner(pos, -1);
	if (![".", "?.", "PropertyName"].includes(node.name) || node.parent?.name !== "MemberExpression") return null;
	const members = new ApiTypes(api, state.doc).membersOf(node.parent.firstChild);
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
	const member = node.name === "PropertyName" ? new ApiTypes(api, state.doc).memberAt(node.parent) : undefined;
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
