/**
 * Print preview of an HTML document from the lab service. A shadow root isolates its styles from the window's. Its
 * scripts do not run.
 */
import { type ReactElement, useEffect, useRef } from "react";

export function PrintPreview({ html }: { readonly html: string }): ReactElement {
	const hostRef = useRef<HTMLDivElement>(null);
	useEffect(() => {
		const { current } = hostRef;
		if (current === null) return;
		const root = current.shadowRoot ?? current.attachShadow({ mode: "open" });
		// The content security policy forbids inline styles, even during parsing, so they move to a constructed stylesheet.
		const [styleElement = "", rules = ""] = /<style>([^<]*)<\/style>/.exec(html) ?? [];
		const style = new CSSStyleSheet();
		style.replaceSync(rules);
		root.adoptedStyleSheets = [style];
		const markup = html.replace(styleElement, "").replace(/(<m[^<>]*) style="/g, '$1 data-style="');
		root.replaceChildren(...new DOMParser().parseFromString(markup, "text/html").body.children);
		for (const element of root.querySelectorAll<MathMLElement>("[data-style]"))
			element.style.cssText = element.dataset.style ?? "";
	}, [html]);
	return <div ref={hostRef} className="paper" />;
}
