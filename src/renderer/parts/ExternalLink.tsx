/** A link that leads out of Quorate. */
import { type MouseEvent, type ReactElement, type ReactNode, useState } from "react";
import { readSandboxFlag } from "../shell/frame-limits.ts";
import { strings } from "../strings.ts";

/** The desktop application passes the new tab on to the browser. */
export function ExternalLink({
	href,
	children,
}: {
	readonly href: string;
	readonly children: ReactNode;
}): ReactElement {
	const [status, setStatus] = useState("");
	const onClick = (event: MouseEvent): void => {
		if (readSandboxFlag("allow-popups") === "forbidden") {
			event.preventDefault();
			setStatus(strings.frame.noTabs(href));
		} else if (readSandboxFlag("allow-popups-to-escape-sandbox") !== "allowed") {
			// A tab that inherits the sandbox cannot load some sites.
			setStatus(strings.frame.linkMayFail(href));
		}
	};
	return (
		<>
			<a className="external-link" href={href} title={href} target="_blank" rel="noreferrer" onClick={onClick}>
				{children}
			</a>
			<span className="link-status" role="status">
				{status}
			</span>
		</>
	);
}
