/**
 * Renders Markdown tokens from `marked` as React elements. Safe for untrusted input: HTML becomes plain text, links lead
 * only to web and mail addresses, and images come only from `PicturesContext`.
 */
import type { MarkedToken, Token, Tokens } from "marked";
import { Fragment, type ReactElement, type ReactNode, useMemo } from "react";
import { isExternalAddress, lexMarkdown, type TextToken } from "../../teaching/lesson/text/markdown-tokens.ts";
import { ExternalLink } from "./ExternalLink.tsx";
import { LessonPicture } from "./LessonPicture.tsx";
import { MathFormula } from "./MathFormula.tsx";
import "./markdown.css";

interface MarkdownProps {
	readonly text: string;
	/** Renders inline code and code blocks. */
	readonly code: (text: string, isBlock: boolean) => ReactNode;
	/** HTML heading level for a top-level Markdown heading. */
	readonly headingLevel: 2 | 3;
	/** Optional renderers for plain text, links and images. Undefined selects the default. */
	readonly plain?: (text: string) => ReactNode;
	readonly link?: (text: string, href: string, children: ReactNode) => ReactNode;
	readonly image?: (text: string, href: string) => ReactNode;
	/** Wraps a table. */
	readonly table?: (table: ReactNode) => ReactNode;
}

export function Markdown({ text, ...options }: MarkdownProps): ReactElement {
	const tokens = useMemo(() => lexMarkdown(text), [text]);
	return <>{renderTokens(tokens, options)}</>;
}

type RenderOptions = Omit<MarkdownProps, "text"> & { readonly isInLink?: boolean };

const inOrder = (nodes: readonly ReactNode[]): ReactNode =>
	// biome-ignore lint/suspicious/noArrayIndexKey: tokens are never reordered
	nodes.map((node, index) => <Fragment key={index}>{node}</Fragment>);

function renderTokens(tokens: readonly Token[] | undefined, options: RenderOptions): ReactNode {
	return tokens && inOrder(tokens.map((token) => renderToken(token as TextToken, options)));
}

function renderToken(token: TextToken, options: RenderOptions): ReactNode {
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
			return (options.table ?? ((table) => table))(renderTable(token, options));
		case "blockquote":
			return <blockquote>{renderTokens(token.tokens, options)}</blockquote>;
		case "code":
			return options.code(token.text, true);
		case "formula":
			return <MathFormula tex={token.tex} isBlock={token.isBlock} />;
		case "codespan":
			return options.code(token.text, false);
		case "strong":
			return <strong>{renderTokens(token.tokens, options)}</strong>;
		case "em":
			return <em>{renderTokens(token.tokens, options)}</em>;
		case "del":
			return <s>{renderTokens(token.tokens, options)}</s>;
		case "link": {
			// A term's or a picture's button cannot be inside a link.
			const children = renderTokens(token.tokens, { ...options, plain: (text) => text, isInLink: true });
			const standard = isExternalAddress(token.href) ? (
				<ExternalLink href={token.href}>{children}</ExternalLink>
			) : (
				children
			);
			return options.link?.(token.text, token.href, children) ?? standard;
		}
		case "br":
			return <br />;
		case "hr":
			return <hr />;
		case "text":
			return token.tokens === undefined
				? (options.plain?.(token.text) ?? token.text)
				: renderTokens(token.tokens, options);
		case "escape":
			return token.text;
		case "image":
			return (
				options.image?.(token.text, token.href) ?? (
					<LessonPicture description={token.text} address={token.href} isInLink={options.isInLink === true} />
				)
			);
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
	const renderRow = (cells: readonly Tokens.TableCell[]): ReactNode => {
		const contents = cells.map(({ header, tokens }) =>
			// biome-ignore lint/correctness/useJsxKeyInIterable: `inOrder` adds the keys
			header ? <th scope="col">{renderTokens(tokens, options)}</th> : <td>{renderTokens(tokens, options)}</td>,
		);
		return <tr>{inOrder(contents)}</tr>;
	};
	return (
		<table>
			<thead>{renderRow(header)}</thead>
			<tbody>{inOrder(rows.map(renderRow))}</tbody>
		</table>
	);
}
