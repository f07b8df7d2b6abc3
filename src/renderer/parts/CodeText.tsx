/** Source code as read-only text. Long lines wrap, so that it needs no scroll bar of its own. */
import type { ReactElement } from "react";

export function CodeText({ code }: { readonly code: string }): ReactElement {
	return <pre className="code-text">{code}</pre>;
}
