/**
 * Documents of XML and HTML as trees. The library writes them, so that whatever a text contains, the result is well-formed.
 * Knows nothing of lessons.
 */
import { DOMImplementation, type Element, type Node, XMLSerializer } from "@xmldom/xmldom";
import { sanitiseXmlText } from "../../shared/drawing/svg.ts";

export type Child = Node | string | undefined;
type Attributes = { readonly [name: string]: string | number | undefined };

export class XmlTree {
	readonly #document = new DOMImplementation().createDocument(null, "");
	readonly #namespace: string | null;

	constructor(namespace: string | null = null) {
		this.#namespace = namespace;
	}

	/** What is undefined is left out. @param namespace of this element, if it is not that of the document */
	element(name: string, attributes: Attributes, children: readonly Child[] = [], namespace = this.#namespace): Element {
		const made = this.#document.createElementNS(namespace, name);
		for (const [key, value] of Object.entries(attributes)) if (value !== undefined) made.setAttribute(key, sanitiseXmlText(String(value)));
		for (const child of children) if (child !== undefined) made.appendChild(typeof child === "string" ? this.text(child) : child);
		return made;
	}

	text(value: string): Node {
		return this.#document.createTextNode(sanitiseXmlText(value));
	}

	/** The same text, but written without escapes: `<![CDATA[a < b]]>`. */
	literal(value: string): Node {
		return this.#document.createCDATASection(sanitiseXmlText(value).replaceAll("]]>", "]] >"));
	}
}

/** A file with this element as its root. */
export function xmlFile(root: Element): string {
	return `<?xml version="1.0" encoding="UTF-8"?>\n${xmlText([root])}\n`;
}

/** Elements and texts one after the other, as they stand within a document. */
export function xmlText(nodes: readonly Node[]): string {
	const serializer = new XMLSerializer();
	return nodes.map((node) => serializer.serializeToString(node, { requireWellFormed: true })).join("");
}
