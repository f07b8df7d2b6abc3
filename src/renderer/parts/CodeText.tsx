/** Source code as read-only text. Long lines wrap, so that it needs no scroll bar of its own. */
import type { ReactElement } from "react";

export function CodeText({ code }: { readonly code: string }): ReactElement {
	return <pre className="code-text">{code}</pre>;
}

/** A whole program. Errors name its lines, so they are numbered, and the rest of a wrapped line is indented. */
export function CodeListing({ code }: { readonly code: string }): ReactElement {
	return (
		<pre className="code-text code-listing">
			{code.split(/(?<=\n)/).map((line, index) => (
				// biome-ignore lint/suspicious/noArrayIndexKey: lines have no other identity
				<span key={index}>{line}</span>
			))}
		</pre>
	);
}
