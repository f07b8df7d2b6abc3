/**
 * Converts TeX to a tree of MathML elements. The tree needs no stylesheet, and has no links or ids, so the window and
 * all exports can display a stranger's formula. Pure.
 */
import temml from "temml";

export interface MathElement {
	readonly name: string;
	readonly attributes: { readonly [name: string]: string };
	readonly children: readonly (MathElement | string)[];
}

export interface Formula {
	readonly tex: string;
	readonly isBlock: boolean;
}

/** An element, text or fragment. Temml does not declare these types. */
interface TemmlNode {
	readonly type?: string;
	readonly text?: string;
	readonly href?: string;
	readonly attributes?: { readonly [name: string]: string };
	readonly style?: { readonly [property: string]: string };
	readonly classes?: readonly string[];
	readonly children?: readonly TemmlNode[];
}

const sizeMax = { em: 20, pt: 200 };
/** Macros and counts of columns can expand a short formula to millions of elements. */
const refusals: readonly (readonly [pattern: RegExp, problem: string])[] = [
	[/\\(?:[egx]?def|(?:future)?let|(?:new|renew|provide)command)(?![a-zA-Z])/, "a formula cannot define commands"],
	[/\\begin(?!\s*\{[a-zA-Z]+\*?\})|\{align(?:ed)?at/, "use an environment such as \\begin{aligned}"],
	[/(?<!\\)%/, "% would hide the rest of the line; write \\%"],
];

/** The rules of Temml's stylesheet that affect a formula's meaning or alignment. */
const classStyles = new Map([
	["tml-left", "text-align:left;text-align:-webkit-left"],
	["tml-right", "text-align:right;text-align:-webkit-right"],
	["tml-overline", "padding-top:0.1em;border-top:0.065em solid"],
	["tml-underline", "padding-bottom:0.1em;border-bottom:0.065em solid"],
	["tml-fbox", "padding:3pt;border:1px solid"],
	["tml-prime", "font-feature-settings:'ssty'"],
]);

const toKebabCase = (name: string): string => name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

function convert(node: TemmlNode): MathElement["children"] {
	if (node.text !== undefined) return [node.text];
	if (node.href !== undefined) throw new Error("references to equations are not supported");
	const children = (node.children ?? []).flatMap(convert);
	if (node.type === undefined) return children;
	const { id: _, notation: __, style: ownStyle = [], ...attributes } = node.attributes ?? {};
	const rules = (node.classes ?? []).flatMap((name) => classStyles.get(name) ?? []);
	// Chromium has no menclose, so only the notations that a border can draw are possible.
	const isEnclosure = node.type === "menclose";
	if (isEnclosure && rules.length === 0) throw new Error("lines through or around a term are not supported");
	const properties = Object.entries(node.style ?? {}).map(([name, value]) => `${toKebabCase(name)}:${value}`);
	const style = [ownStyle, rules, properties].flat().join(";");
	const name = isEnclosure ? "mrow" : node.type;
	return [{ name, attributes: { ...attributes, ...(style !== "" && { style }) }, children }];
}

export function toMathMl({ tex, isBlock }: Formula): MathElement | { readonly problem: string } {
	const [, problem] = refusals.find(([pattern]) => pattern.test(tex)) ?? [];
	if (problem !== undefined) return { problem };
	try {
		const tree = temml.__renderToMathMLTree(tex, {
			displayMode: isBlock,
			throwOnError: true,
			wrap: isBlock ? "none" : "tex",
			maxSize: [sizeMax.em, sizeMax.pt],
		}) as TemmlNode;
		const attributes = { display: isBlock ? "block" : "inline", alttext: tex };
		return { name: "math", attributes, children: (tree.children ?? []).flatMap(convert) };
	} catch (error) {
		// Some malformed input makes Temml fail with a TypeError or a stack overflow instead of its ParseError.
		const isExplained = !(error instanceof TypeError || error instanceof RangeError);
		const [reason = ""] = (error as Error).message.trim().split(/ at position \d| at end of input|\n/);
		return { problem: isExplained ? reason : "it is incomplete or nested too deeply" };
	}
}
