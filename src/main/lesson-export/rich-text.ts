/**
 * Converts lesson Markdown to the elements common to HTML and QTI. Raw HTML is escaped. Links point into a run, so only
 * their text is exported.
 */
import type { Element, Node } from "@xmldom/xmldom";
import { lexer, type MarkedToken, type Token } from "marked";
import type { XmlTree } from "./xml.ts";

/** Block-level nodes: paragraphs, lists and so on. */
export function renderBlocks(tree: XmlTree, markdown: string): readonly Node[] {
	return lexer(markdown).flatMap((token) => renderBlockToken(tree, token as MarkedToken));
}

/** Inline nodes without enclosing paragraphs, e.g. for an answer option. */
export function renderInline(tree: XmlTree, markdown: string): readonly Node[] {
	return lexer(markdown).flatMap((token, index) => {
		const { tokens, raw } = token as Token & { readonly tokens?: readonly Token[] };
		const line = tokens === undefined ? [tree.text(raw.trim())] : renderInlineTokens(tree, tokens);
		return index === 0 || token.type === "space" ? line : [tree.text(" "), ...line];
	});
}

export function renderPlainText(tree: XmlTree, markdown: string): string {
	return (tree.element("span", {}, renderInline(tree, markdown)).textContent ?? "").replace(/\s+/g, " ").trim();
}

function renderBlockToken(tree: XmlTree, token: MarkedToken): readonly Node[] {
	const element = (name: string, children: readonly Node[]): Element => tree.element(name, {}, children);
	switch (token.type) {
		case "space":
		case "def":
			return [];
		case "heading":
			return [element("p", [element("strong", renderInlineTokens(tree, token.tokens))])];
		case "paragraph":
			return [element("p", renderInlineTokens(tree, token.tokens))];
		case "blockquote":
			return [
				element(
					"blockquote",
					token.tokens.flatMap((inner) => renderBlockToken(tree, inner as MarkedToken)),
				),
			];
		case "list":
			return [
				element(
					token.ordered ? "ol" : "ul",
					token.items.map(({ tokens }) =>
						element(
							"li",
							tokens.flatMap((inner) =>
								inner.type === "text"
									? renderInlineTokens(tree, [inner])
									: renderBlockToken(tree, inner as MarkedToken),
							),
						),
					),
				),
			];
		case "code":
			return [element("pre", [tree.text(token.text)])];
		case "table": {
			const row = (name: string, cells: readonly { readonly tokens: readonly Token[] }[]): Element =>
				element(
					"tr",
					cells.map(({ tokens }) => element(name, renderInlineTokens(tree, tokens))),
				);
			return [
				element("table", [element("tbody", [row("th", token.header), ...token.rows.map((cells) => row("td", cells))])]),
			];
		}
		default:
			return [element("p", renderInlineTokens(tree, [token]))];
	}
}

function renderInlineTokens(tree: XmlTree, tokens: readonly Token[]): readonly Node[] {
	return tokens.flatMap((generic) => {
		const token = generic as MarkedToken;
		switch (token.type) {
			case "strong":
			case "em":
				return [tree.element(token.type, {}, renderInlineTokens(tree, token.tokens))];
			case "codespan":
				return [tree.element("code", {}, [token.text])];
			case "br":
				return [tree.element("br", {})];
			case "text":
			case "link":
			case "del":
				return token.tokens === undefined ? [tree.text(token.text)] : renderInlineTokens(tree, token.tokens);
			case "escape":
			case "image":
				return [tree.text(token.text)];
			default:
				return [tree.text(token.raw)];
		}
	});
}
