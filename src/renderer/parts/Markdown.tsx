/**
 * Renders Markdown tokens from `marked` as React elements. Safe for untrusted input: HTML, URLs and images become plain
 * text.
 */
import { lexer, type MarkedToken, type Token } from "marked";
import { Fragment, type ReactElement, type ReactNode, useMemo } from "react";

interface MarkdownProps {
	readonly text: string;
	/** Renders inline code and code blocks. */
	readonly code: (text: string, isBlock: boolean) => ReactNode;
	/** HTML heading level for a top-level Markdown heading. */
	readonly headingLevel: 2 | 3;
	/** Optional renderers for plain text and links. By default, only the text is shown. */
	readonly plain?: (text: string) => ReactNode;
	readonly link?: (text: string, href: string) => ReactNode;
}

export function Markdown({ text, ...options }: MarkdownProps): ReactElement {
	const tokens = useMemo(() => lexer(text), [text]);
	return <>{renderTokens(tokens, options)}</>;
}

type RenderOptions = Omit<MarkdownProps, "text">;

function renderTokens(tokens: readonly Token[] | undefined, options: RenderOptions): ReactNode {
	// biome-ignore lint/suspicious/noArrayIndexKey: tokens are never reordered
	return tokens?.map((token, index) => <Fragment key={index}>{renderToken(token as MarkedToken, options)}</Fragment>);
}

function renderToken(token: MarkedToken, options: RenderOptions): ReactNode {
	switch (token.type) {
		case "heading": {
			const level = Math.min(6, options.headingLevel + token.depth - 1) as 2 | 3 | 4 | 5 | 6;
			const Heading = `h${level}` as const;
			return <Heading>{renderTokens(token.tokens, options)}</Heading>;
		}
		case "paragraph":
			return <p>{renderTokens(token.tokens, options)}</p>;
		case "list":
			return renderList(token, options);
		case "table":
			return renderTable(token, options);
		case "blockquote":
			return <blockquote>{renderTokens(token.tokens, options)}</blockquote>;
		case "code":
			return options.code(token.text, true);
		case "codespan":
			return options.code(token.text, false);
		case "strong":
			return <strong>{renderTokens(token.tokens, options)}</strong>;
		case "em":
			return <em>{renderTokens(token.tokens, options)}</em>;
		case "del":
			return <s>{renderTokens(token.tokens, options)}</s>;
		case "link":
			return options.link?.(token.text, token.href) ?? renderTokens(token.tokens, options);
		case "br":
			return <br />;
		case "hr":
			return <hr />;
		case "text":
			return token.tokens === undefined
				? (options.plain?.(token.text) ?? token.text)
				: renderTokens(token.tokens, options);
		case "escape":
		case "image":
			return token.text;
		case "html":
			return token.raw;
		default:
			return null;
	}
}

function renderList(
	{ ordered, start, items }: MarkedToken & { readonly type: "list" },
	options: RenderOptions,
): ReactNode {
	// biome-ignore lint/suspicious/noArrayIndexKey: list items are never reordered
	const entries = items.map((item, index) => <li key={index}>{renderTokens(item.tokens, options)}</li>);
	return ordered ? <ol start={typeof start === "number" ? start : 1}>{entries}</ol> : <ul>{entries}</ul>;
}

function renderTable({ header, rows }: MarkedToken & { readonly type: "table" }, options: RenderOptions): ReactNode {
	return (
		<table>
			<thead>
				<tr>
					{header.map(({ text, tokens }) => (
						<th key={text} scope="col">
							{renderTokens(tokens, options)}
						</th>
					))}
				</tr>
			</thead>
			<tbody>
				{rows.map((row) => (
					<tr key={row.map(({ text }) => text).join("|")}>
						{row.map(({ text, tokens }) => (
							<td key={text}>{renderTokens(tokens, options)}</td>
						))}
					</tr>
				))}
			</tbody>
		</table>
	);
}
