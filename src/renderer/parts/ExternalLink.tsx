/** A link that leads out of Quorate. */
import { type MouseEvent, type ReactElement, type ReactNode, useState } from "react";
import { strings } from "../strings.ts";

/** The desktop application opens no other window or program, so there a click copies the address. */
export function ExternalLink({
	href,
	children,
}: {
	readonly href: string;
	readonly children: ReactNode;
}): ReactElement {
	const [status, setStatus] = useState("");
	const copyOnDesktop = (event: MouseEvent): void => {
		if (window.quorate === undefined || window.quorate.host === "page") return;
		event.preventDefault();
		navigator.clipboard.writeText(href).then(
			() => setStatus(strings.help.addressCopied),
			() => setStatus(href),
		);
	};
	return (
		<>
			<a className="external-link" href={href} title={href} target="_blank" rel="noreferrer" onClick={copyOnDesktop}>
				{children}
			</a>
			<span className="link-status" role="status">
				{status}
			</span>
		</>
	);
}
