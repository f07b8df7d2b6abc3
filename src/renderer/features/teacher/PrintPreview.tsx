/** Print preview of an HTML document from the lab service. */
import { type ReactElement, useEffect, useRef } from "react";
import { fillShadowRoot, parsePage } from "../../parts/shadow-page.ts";

export function PrintPreview({ html }: { readonly html: string }): ReactElement {
	const hostRef = useRef<HTMLDivElement>(null);
	useEffect(() => {
		const { current } = hostRef;
		if (current === null) return;
		const { rules, body } = parsePage(html);
		fillShadowRoot(current, rules, body.children);
	}, [html]);
	return <div ref={hostRef} className="paper" />;
}
