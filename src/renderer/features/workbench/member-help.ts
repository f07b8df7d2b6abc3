/** Completion and hover help after a dot, for any language that can tell the members of an expression. */
import type { Completion, CompletionContext, CompletionResult, CompletionSource } from "@codemirror/autocomplete";
import { ensureSyntaxTree, type Language, type LanguageSupport, syntaxTree } from "@codemirror/language";
import { EditorState, type Extension } from "@codemirror/state";
import { hoverTooltip } from "@codemirror/view";
import type { ApiMember } from "../../../teaching/program-check/program-api.ts";

export type SyntaxNode = ReturnType<typeof syntaxTree>["topNode"];

/** `detail` follows the name in the list of completions. */
export type Member = ApiMember & { readonly detail: string };

export interface MemberSource {
	/** The members of the expression before this dot; undefined if its type is unknown. */
	membersAt(state: EditorState, dot: SyntaxNode): readonly Member[] | undefined;
	/** By the name of the type. Offered on request for an expression of unknown type. */
	readonly collections: ReadonlyMap<string, readonly Member[]>;
}

/** @param table for each type, its members with their parameters: `get(key) size` */
export function readCollections(table: { readonly [type: string]: string }): MemberSource["collections"] {
	const membersOf = (text: string): readonly Member[] =>
		[...text.matchAll(/(\w+)(\(.*?\))?/g)].map(([signature, name = "", detail = ""]) => ({
			name,
			isMethod: detail !== "",
			signature,
			detail,
			type: "",
			doc: "",
		}));
	return new Map(Object.entries(table).map(([type, text]) => [type, membersOf(text)]));
}

const parseMsMax = 200;

/** The editor's own tree can lag behind the text, for example after a paste. */
export const currentTree = (state: EditorState): ReturnType<typeof syntaxTree> =>
	ensureSyntaxTree(state, state.doc.length, parseMsMax) ?? syntaxTree(state);

/** Reads the text, not the tree, which can lag. The dots of `...rest` do not count. */
const isAfterDot = (context: CompletionContext): boolean => context.matchBefore(/(?<!\.)\.[\w$]*/) !== null;

/** The language with its completion of names and keywords, and `extra`, none of which is offered after a dot. */
export function nameHelp(support: LanguageSupport, ...extra: readonly CompletionSource[]): Extension {
	const { language } = support;
	const builtIn = EditorState.create({ extensions: support }).languageDataAt<CompletionSource>("autocomplete", 0);
	const guarded = [...builtIn, ...extra].map((source) =>
		language.data.of({ autocomplete: (context: CompletionContext) => (isAfterDot(context) ? null : source(context)) }),
	);
	return [language, guarded];
}

function renderHelp({ signature, doc }: Member): HTMLElement {
	const help = Object.assign(document.createElement("div"), { className: "cm-api-help" });
	const code = (textContent: string): HTMLElement => Object.assign(document.createElement("code"), { textContent });
	help.appendChild(document.createElement("p")).append(code(signature));
	if (doc !== "")
		help
			.appendChild(document.createElement("p"))
			.append(...doc.split("`").map((text, index) => (index % 2 === 0 ? text : code(text))));
	return help;
}

const toCompletion = (member: Member): Completion => ({
	label: member.name,
	type: member.isMethod ? "method" : "property",
	detail: member.detail,
	...(member.doc !== "" && { info: () => renderHelp(member) }),
});

/** The dot of a member access, given that dot or the name after it. Python's decorators have a node of their own. */
function dotOf(node: SyntaxNode): SyntaxNode | undefined {
	if (!["MemberExpression", "Decorator"].includes(node.parent?.name ?? "")) return undefined;
	return [node, node.prevSibling].find((candidate) => candidate?.name === "." || candidate?.name === "?.") ?? undefined;
}

function completeMember({ state, pos, explicit }: CompletionContext, source: MemberSource): CompletionResult | null {
	const dot = dotOf(currentTree(state).resolveInner(pos, -1));
	if (dot === undefined) return null;
	// A guess that opens unasked would replace the name of a field when Enter is pressed.
	const guesses = [...(explicit ? source.collections : [])].flatMap(([section, members]) =>
		members.map((member) => ({ ...toCompletion(member), section })),
	);
	const options = source.membersAt(state, dot)?.map(toCompletion) ?? guesses;
	const word = /[\w$]*$/.exec(state.sliceDoc(dot.to, pos))?.[0] ?? "";
	return options.length === 0 ? null : { from: pos - word.length, options, validFor: /^[\w$]*$/ };
}

export function memberHelp(language: Language, source: MemberSource): Extension {
	const hover = hoverTooltip(({ state }, pos, side) => {
		const node = syntaxTree(state).resolveInner(pos, side);
		const dot = dotOf(node);
		const member = dot && source.membersAt(state, dot)?.find(({ name }) => name === state.sliceDoc(node.from, node.to));
		return member === undefined
			? null
			: { pos: node.from, end: node.to, above: true, create: () => ({ dom: renderHelp(member) }) };
	});
	return [language.data.of({ autocomplete: (context: CompletionContext) => completeMember(context, source) }), hover];
}
