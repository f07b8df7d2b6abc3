/**
 * Renders a lesson's Markdown outside the lesson page. "Plain" means non-interactive: formatting is kept, but links
 * to times become text and values are not interpolated.
 */

import type { ReactElement } from "react";
import { CodeText } from "./CodeText.tsx";
import { Markdown } from "./Markdown.tsx";

export function PlainText({ text }: { readonly text: string }): ReactElement {
	return (
		<Markdown
			text={text}
			headingLevel={3}
			code={(code, isBlock) => (isBlock ? <CodeText code={code} /> : <code>{code}</code>)}
		/>
	);
}
