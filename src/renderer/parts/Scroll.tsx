/** A keyboard-focusable scroll container. */
import type { ReactElement, ReactNode } from "react";

interface ScrollProps {
	/** Accessible name. */
	readonly label: string;
	readonly className?: string;
	/** Announce added content to screen readers. */
	readonly isLive?: boolean;
	readonly children: ReactNode;
}

export function Scroll({ label, className = "scroll", isLive = false, children }: ScrollProps): ReactElement {
	return (
		// biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be focusable
		<section className={className} tabIndex={0} aria-label={label} aria-live={isLive ? "polite" : undefined}>
			{children}
		</section>
	);
}
