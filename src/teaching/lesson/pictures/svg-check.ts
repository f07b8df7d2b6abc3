/** Finds the errors for which a browser refuses to display an SVG file as an image. Pure. */
import { DOMParser, ParseError } from "@xmldom/xmldom";

declare const TextDecoder: new (
	encoding: string,
	options: { readonly fatal: boolean },
) => { decode(bytes: Uint8Array): string };

const svgNamespace = "http://www.w3.org/2000/svg";
const detailCharsMax = 120;
/** Comments, CDATA sections and processing instructions, in which markup is literal. */
const literalSections = /<!--.*?(?:-->|$)|<!\[CDATA\[.*?(?:\]\]>|$)|<\?.*?(?:\?>|$)/gs;
const entityDeclaration = /<!ENTITY\s+([^\s%]+)\s+(?:"([^"]*)"|'([^']*)')?/g;
/** XML 1.0, section 2.2. */
const forbiddenCharacter = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u;
const codePointMax = 0x10ffff;

/** Chromium reads an image as UTF-8, whatever encoding it declares. */
function decode(bytes: Uint8Array): string | undefined {
	try {
		return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
	} catch {
		return undefined;
	}
}

/**
 * xmldom ignores the entities that a file declares, as Illustrator's files do. Only the namespace affects the verdict,
 * so all other values are replaced by a stand-in, and the text cannot grow much.
 */
function resolveEntities(svg: string): string {
	const declared = new Map([...svg.matchAll(entityDeclaration)].map(([, name, a, b]) => [name, a ?? b]));
	return svg.replace(/&([^\s&;]+);/g, (reference, name: string) => {
		if (!declared.has(name)) return reference;
		return declared.get(name) === svgNamespace ? svgNamespace : name;
	});
}

/** The rules of XML that xmldom does not enforce. */
function findCharacterError(svg: string): string | undefined {
	const markup = svg.replace(literalSections, "");
	const codePoints = [...markup.matchAll(/&#(x[\da-fA-F]+|\d+);/g)].map(([, digits]) => Number(`0${digits}`));
	const isForbidden = (code: number): boolean =>
		code > codePointMax || forbiddenCharacter.test(String.fromCodePoint(code));
	if (forbiddenCharacter.test(svg) || codePoints.some(isForbidden)) return "it contains a control character";
	const content = markup.slice(markup.indexOf("<svg"));
	if (/>[^<>]*\]\]>/.test(content)) return "]]> ends no CDATA section";
	return /&(?!(?:\w+|#\d+|#x[\da-fA-F]+);)/.test(content) ? "& must be written as &amp;" : undefined;
}

/** Why browsers refuse the file, as the rest of a sentence that begins with its name. */
export function findSvgProblem(bytes: Uint8Array): string | undefined {
	const malformed = (detail: string): string =>
		`is not valid XML, so browsers cannot show it (${detail.slice(0, detailCharsMax)}); correct it, or export it as a PNG`;
	const text = decode(bytes);
	if (text === undefined) return "is not UTF-8 text, so some browsers cannot show it; save it as UTF-8";
	const svg = resolveEntities(text);
	let firstError: string | undefined;
	const parser = new DOMParser({
		onError(_, message) {
			firstError ??= message;
			throw new ParseError(message);
		},
	});
	try {
		// xmldom warns about the replacement character, which is valid.
		const root = parser.parseFromString(svg.replaceAll("\ufffd", "_"), "text/xml").documentElement;
		if (root?.namespaceURI !== svgNamespace) return `needs xmlns="${svgNamespace}" in its <svg> tag`;
	} catch (error) {
		if (!(error instanceof ParseError)) throw error;
		const detail = firstError ?? error.message;
		return malformed(detail.includes("NamespaceError") ? "a prefix such as xlink: is not declared" : detail);
	}
	const characterError = findCharacterError(svg);
	return characterError === undefined ? undefined : malformed(characterError);
}
