/** Shows an HTML document from the lab service in a shadow root, which isolates its styles. Its scripts do not run. */

/** The content security policy forbids inline styles, even during parsing, so they are taken out first. */
export function parsePage(html: string): { readonly rules: string; readonly body: HTMLElement } {
	const [styleElement = "", rules = ""] = /<style>([^<]*)<\/style>/.exec(html) ?? [];
	const markup = html.replace(styleElement, "").replace(/(<m[^<>]*) style="/g, '$1 data-style="');
	return { rules, body: new DOMParser().parseFromString(markup, "text/html").body };
}

export function fillShadowRoot(host: HTMLElement, rules: string, elements: Iterable<Element>): void {
	const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
	const style = new CSSStyleSheet();
	style.replaceSync(rules);
	root.adoptedStyleSheets = [style];
	root.replaceChildren(...elements);
	for (const element of root.querySelectorAll<MathMLElement>("[data-style]"))
		element.style.cssText = element.dataset.style ?? "";
}
