/** Renders lesson text outside the lesson page: Markdown without links or interpolated values. */
import type { ReactElement } from "react";
import { Markdown } from "./Markdown.tsx";

export function PlainText({ text }: { readonly text: string }): ReactElement {
	return <Markdown text={text} headingLevel={3} code={(code) => <code>{code}</code>} link={(linkText) => linkText} />;
}
