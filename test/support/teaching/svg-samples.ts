/** SVG files by whether Chromium displays them as an image, which a browser test confirms. */
const namespace = 'xmlns="http://www.w3.org/2000/svg"';
const svg = (content: string, attributes = namespace): string =>
	`<svg ${attributes} width="20" height="10"><rect width="20" height="10"/>${content}</svg>`;
const text = (content: string): string => svg(`<text>${content}</text>`);
const declared = (encoding: string): string => `<?xml version="1.0" encoding="${encoding}"?>\n`;
const doctype = '<!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "http://www.w3.org/Graphics/SVG/1.1/DTD/svg11.dtd"';
const illustratorEntities = '[<!ENTITY ns_svg "http://www.w3.org/2000/svg"><!ENTITY st0 "fill:red;">]>';
const html = (content: string): string =>
	svg(`<foreignObject><div xmlns="http://www.w3.org/1999/xhtml">${content}</div></foreignObject>`);

type Samples = { readonly [name: string]: string | Buffer };

export const displayedSvgs: Samples = {
	"predefined entities and character references": text("&lt;&amp;&quot;&#160;&#x1F600; > 图 \ufffd"),
	"a byte-order mark and CR LF": `\ufeff${declared("UTF-8")}${svg("\n")}\n`.replaceAll("\n", "\r\n"),
	"ASCII that is declared as Latin-1": declared("iso-8859-1") + text("Size"),
	"UTF-8 that is declared as UTF-16": declared("utf-16") + text("Größe"),
	"a document type": `${doctype}>${svg("")}`,
	"Illustrator's own entities": doctype + illustratorEntities + svg('<g style="&st0;"/>', 'xmlns="&ns_svg;"'),
	"literal markup in a comment and in CDATA": svg("<!-- a & b &nbsp; --><style><![CDATA[a > b & &#0; <]]></style>"),
	"well-formed HTML": html("a<br/>b"),
	"a declared prefix": svg(
		'<use xlink:href="#a" xml:space="preserve"/>',
		`${namespace} xmlns:xlink="http://www.w3.org/1999/xlink"`,
	),
};

export const brokenSvgs: Samples = {
	"an entity of HTML": text("a&nbsp;b"),
	"an unclosed br": html("a<br>b"),
	"a bare ampersand": text("a & b"),
	"an ampersand in an address": svg('<a href="?a=1&b=2"/>'),
	"a bare less-than sign": text("a < b"),
	"a control character": text("a\u0008b"),
	"a reference to a control character": text("&#11;"),
	"an attribute without quotation marks": svg("<g id=a/>"),
	"a repeated attribute": svg('<g id="a" id="b"/>'),
	"an undeclared prefix": svg('<use xlink:href="#a"/>'),
	"no namespace": svg("", ""),
	"the namespace only on a child": svg(`<g ${namespace}/>`, ""),
	"a misspelt namespace": svg("", 'xmlns="http://www.w3.org/2000/svg/"'),
	"a line before the declaration": `\n${declared("UTF-8")}${svg("")}`,
	"text after the end": `${svg("")}\n\`\`\``,
	"two roots": svg("") + svg(""),
	"two hyphens in a comment": svg("<!-- a -- b -->"),
	"the end of a CDATA section alone": svg("<style>a {}]]></style>"),
	"undeclared Latin-1": Buffer.from(text("Größe"), "latin1"),
};
