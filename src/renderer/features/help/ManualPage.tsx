/** Renders a page of the manual, with its links, pictures and code blocks. */

import { Copy } from "lucide-react";
import { type MouseEvent, type ReactElement, type ReactNode, useState } from "react";
import { CodeText } from "../../parts/CodeText.tsx";
import { ExternalLink } from "../../parts/ExternalLink.tsx";
import { Markdown } from "../../parts/Markdown.tsx";
import { strings } from "../../strings.ts";
import { type Manual, resolveTarget } from "./manual.ts";
import { pictureUrl } from "./manual-files.ts";

const labels = strings.help;

interface ManualPageProps {
	readonly manual: Manual;
	readonly page: string;
	onFollow(target: string): void;
}

export function ManualPage({ manual, page, onFollow }: ManualPageProps): ReactElement {
	const renderLink = (_text: string, href: string, children: ReactNode): ReactNode => {
		if (/^https?:/.test(href)) return <ExternalLink href={href}>{children}</ExternalLink>;
		const target = resolveTarget(page, href);
		const follow = (event: MouseEvent): void => {
			event.preventDefault();
			onFollow(target);
		};
		return (
			<a href={target} onClick={follow}>
				{children}
			</a>
		);
	};
	const renderImage = (alt: string, href: string): ReactNode => {
		const light = resolveTarget(page, href);
		const dark = light.replace(/-light\.png$/, "-dark.png");
		// The size reserves the picture's place, so that the text does not move when it loads.
		const common = { ...manual.pictures[light], loading: "lazy" } as const;
		return (
			<>
				<img className="when-light" alt={alt} src={pictureUrl(light)} {...common} />
				<img className="when-dark" alt={alt} src={pictureUrl(dark in manual.pictures ? dark : light)} {...common} />
			</>
		);
	};
	return (
		<Markdown
			text={manual.pages[page] ?? ""}
			headingLevel={2}
			code={(code, isBlock) => (isBlock ? <CodeBlock code={code} /> : <code>{code}</code>)}
			link={renderLink}
			image={renderImage}
			table={(table) => (
				// Not `Scroll`, which would make each table a landmark that needs a unique name.
				// biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be focusable
				<div className="scroll" tabIndex={0}>
					{table}
				</div>
			)}
		/>
	);
}

function CodeBlock({ code }: { readonly code: string }): ReactElement {
	const [status, setStatus] = useState("");
	const copy = async ({ currentTarget }: MouseEvent): Promise<void> => {
		try {
			await navigator.clipboard.writeText(code);
			setStatus(labels.copied);
		} catch {
			// Pages that another computer serves over HTTP have no clipboard, and a frame may forbid it.
			getSelection()?.selectAllChildren(currentTarget.previousSibling as Node);
			setStatus(`${strings.frame.noClipboard} ${labels.copyByKeys}`);
		}
	};
	return (
		<div>
			<CodeText code={code} />
			<button type="button" className="button quiet" onClick={copy} onBlur={() => setStatus("")}>
				<Copy aria-hidden="true" /> {labels.copy}
			</button>
			<span className="help-status" role="status">
				{status}
			</span>
		</div>
	);
}
