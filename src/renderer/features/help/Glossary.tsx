/** The glossary dialog, rendered from the same Markdown file as the docs. */
import type { ReactElement } from "react";
import glossary from "../../../../docs/reference/glossary.md?raw";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { Markdown } from "../../parts/Markdown.tsx";
import { strings } from "../../strings.ts";
import "../explore/panels/guide/guide.css";

/** Drops the heading, because the dialog has its own title. */
const text = glossary.slice(glossary.indexOf("\n"));

export function Glossary(): ReactElement {
	const app = useApp();
	return (
		<Dialog title={strings.keys.glossary} className="glossary" onClose={() => app.openDialog(null)}>
			<section className="guide" aria-label={strings.keys.glossary}>
				<Markdown text={text} code={(code) => <code>{code}</code>} headingLevel={2} />
			</section>
		</Dialog>
	);
}
