/** Converts lesson Markdown to the elements common to HTML and QTI. Raw HTML is escaped. */
import type { Element, Node } from "@xmldom/xmldom";
import type { Token, Tokens } from "marked";
import { pictureNameOf } from "../../../teaching/lesson/pictures/picture-paths.ts";
import type { PicturesField } from "../../../teaching/lesson/pictures/pictures.ts";
import { type MathElement, toMathMl } from "../../../teaching/lesson/text/formula.ts";
import { isExternalAddress, lexMarkdown, type TextToken } from "../../../teaching/lesson/text/markdown-tokens.ts";
import type { Child, XmlTree } from "../../files/xml.ts";

const mathNamespace = "http://www.w3.org/1998/Math/MathML";

/** For pages with lesson text. A transparent picture needs white paper. A shadow shows where a formula continues. */
export const richTextStyle = `img{max-width:100%;background:#fff;color-scheme:light;vertical-align:middle}
math{font-family:"STIX Two Math","Cambria Math","Noto Sans Math","DejaVu Math TeX Gyre",math;text-indent:0;max-width:100%;padding:.15em .1em;box-sizing:border-box;overflow:auto hidden}
math[display=inline]{display:inline-flex;flex-wrap:wrap;align-items:baseline;row-gap:.3em}
@media screen{math[display=block]{--cover:linear-gradient(var(--surface) 0 0);background:var(--cover) left/2em 100% no-repeat local,var(--cover) right/2em 100% no-repeat local,
linear-gradient(to right,#888c,transparent) left/1.5em 100% no-repeat,linear-gradient(to left,#888c,transparent) right/1.5em 100% no-repeat,var(--cover)}}`;

interface RichTextOptions extends PicturesField {
	/** `paper` spells out the addresses of links. `qti` has fewer elements than HTML. `name` keeps formulas as TeX. */
	readonly medium: "screen" | "paper" | "qti" | "name";
	/** Stores a picture beside the text, and returns its address. By default, the text has the data URL. */
	attach?(url: string): string;
}

export class RichText {
	readonly #tree: XmlTree;
	readonly #options: RichTextOptions;

	constructor(tree: XmlTree, options: RichTextOptions) {
		this.#tree = tree;
		this.#options = options;
	}

	/** Block-level nodes: paragraphs, lists and so on. */
	blocks(markdown: string): readonly Node[] {
		return lexMarkdown(markdown).flatMap((token) => this.#block(token));
	}

	/** Nodes without enclosing paragraphs, e.g. for an answer option. */
	inline(markdown: string): readonly Node[] {
		const tokens = lexMarkdown(markdown).filter(({ type }) => type !== "space");
		return tokens.flatMap((token, index) => [...(index === 0 ? [] : [this.#tree.text(" ")]), ...this.#spans([token])]);
	}

	#element(name: string, children: readonly Child[]): Element {
		return this.#tree.element(name, {}, children);
	}

	#block(generic: Token): readonly Node[] {
		const token = generic as TextToken;
		switch (token.type) {
			case "space":
			case "def":
				return [];
			case "text":
				return this.#spans([token]);
			case "hr":
				return [this.#element("hr", [])];
			case "heading":
				return [this.#element("p", [this.#element("strong", this.#spans(token.tokens))])];
			case "blockquote":
				return [this.#container("blockquote", token.tokens)];
			case "list": {
				const start = Number(token.start) > 1 && this.#options.medium !== "qti" ? token.start : undefined;
				const items = token.items.map(({ tokens }) => this.#container("li", tokens));
				return [this.#tree.element(token.ordered ? "ol" : "ul", { start }, items)];
			}
			case "code":
				return [this.#element("pre", [token.text])];
			case "table": {
				const rows = [token.header, ...token.rows].map((cells) => this.#row(cells));
				return [this.#element("table", [this.#element("tbody", rows)])];
			}
			default:
				return [this.#element("p", this.#spans([token]))];
		}
	}

	#container(name: string, tokens: readonly Token[]): Element {
		const children = tokens.flatMap((token) => this.#block(token));
		return this.#element(name, children);
	}

	#row(cells: readonly Tokens.TableCell[]): Element {
		const children = cells.map(({ header, tokens }) => this.#element(header ? "th" : "td", this.#spans(tokens)));
		return this.#element("tr", children);
	}

	#spans(tokens: readonly Token[]): readonly Node[] {
		const children = tokens.flatMap((token) => this.#span(token as TextToken));
		return children.map((child) => (typeof child === "string" ? this.#tree.text(child) : child));
	}

	#span(token: TextToken): readonly (Node | string)[] {
		const { medium } = this.#options;
		switch (token.type) {
			case "del":
				if (medium === "qti") return ["~~", ...this.#spans(token.tokens), "~~"];
				return [this.#element("del", this.#spans(token.tokens))];
			case "strong":
			case "em":
				return [this.#element(token.type, this.#spans(token.tokens))];
			case "code":
			case "codespan":
				return [this.#element("code", [token.text])];
			case "br":
				return [this.#element("br", [])];
			case "paragraph":
			case "heading":
			case "blockquote":
			case "text":
				return token.tokens === undefined ? [token.text] : this.#spans(token.tokens);
			case "list":
				return token.items.flatMap(({ tokens }) => [" – ", ...this.#spans(tokens)]);
			case "table":
				return [token.header, ...token.rows].flatMap((cells) => [
					this.#element("br", []),
					...cells.flatMap(({ tokens }) => [...this.#spans(tokens), " | "]),
				]);
			case "escape":
				return [token.text];
			case "link":
				return this.#link(token);
			case "image":
				return [this.#picture(token)];
			case "formula": {
				const math = toMathMl(token);
				return ["problem" in math || medium === "name" ? this.#element("code", [token.tex]) : this.#math(math)];
			}
			default:
				return [token.raw];
		}
	}

	/** A link to a time keeps only its text, because an export has no run. */
	#link({ href, text, tokens }: Tokens.Link): readonly (Node | string)[] {
		const label = text === "" ? [href] : this.#spans(tokens);
		if (!isExternalAddress(href)) return label;
		if (this.#options.medium !== "paper") return [this.#tree.element("a", { href }, label)];
		return text === href ? label : [...label, ` (${href})`];
	}

	#picture({ href, text }: Tokens.Image): Node | string {
		const { pictures, attach } = this.#options;
		const url = pictures?.[pictureNameOf(href) ?? ""];
		return url === undefined ? text : this.#tree.element("img", { src: attach?.(url) ?? url, alt: text });
	}

	#math({ name, attributes, children }: MathElement): Element {
		const nodes = children.map((child) => (typeof child === "string" ? child : this.#math(child)));
		return this.#tree.element(name, attributes, nodes, mathNamespace);
	}
}
