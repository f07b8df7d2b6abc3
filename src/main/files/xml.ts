/** Builds XML and HTML as DOM trees, so that the output is well-formed for any text. Independent of lessons. */
import { DOMImplementation, type Element, type Node, XMLSerializer } from "@xmldom/xmldom";
import { sanitiseXmlText } from "../../drawing/svg.ts";

export type Child = Node | string | undefined;
type Attributes = { readonly [name: string]: string | number | undefined };

export class XmlTree {
	readonly #document = new DOMImplementation().createDocument(null, "");
	readonly #namespace: string | null;

	constructor(namespace: string | null = null) {
		this.#namespace = namespace;
	}

	/** Skips undefined attributes and children. @param namespace overrides the document's namespace */
	element(name: string, attributes: Attributes, children: readonly Child[] = [], namespace = this.#namespace): Element {
		const element = this.#document.createElementNS(namespace, name);
		for (const [key, value] of Object.entries(attributes))
			if (value !== undefined) element.setAttribute(key, sanitiseXmlText(String(value)));
		for (const child of children)
			if (child !== undefined) element.appendChild(typeof child === "string" ? this.text(child) : child);
		return element;
	}

	text(value: string): Node {
		return this.#document.createTextNode(sanitiseXmlText(value));
	}

	/** A CDATA section: `<![CDATA[a < b]]>`. */
	cdata(value: string): Node {
		return this.#document.createCDATASection(sanitiseXmlText(value).replaceAll("]]>", "]] >"));
	}
}

/** Serialises a whole document, with the XML declaration. */
export function serialiseDocument(root: Element): string {
	return `<?xml version="1.0" encoding="UTF-8"?>\n${serialiseFragment([root])}\n`;
}

/** Serialises nodes as a fragment. */
export function serialiseFragment(nodes: readonly Node[]): string {
	const serializer = new XMLSerializer();
	return nodes.map((node) => serializer.serializeToString(node, { requireWellFormed: true })).join("");
}
