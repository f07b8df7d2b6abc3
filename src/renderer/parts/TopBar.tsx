/** A screen's top bar: back button, title, latest notice and the shared header buttons. */

import { ArrowLeft } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import { isFramed } from "../state/frame.ts";
import { strings } from "../strings.ts";
import { HeaderButtons } from "./HeaderButtons.tsx";
import { Logo } from "./Logo.tsx";
import { NoteLine } from "./Notices.tsx";
import { useWindowTitle } from "./window-title.ts";

interface TopBarProps {
	/** Omitted on the start page. */
	readonly back?: { readonly label: string; readonly onClick: () => void };
	/** Defaults to the app's logo and name. */
	readonly title?: string;
	/** Screen-specific buttons. */
	readonly children?: ReactNode;
}

export function TopBar({ back, title, children }: TopBarProps): ReactElement {
	useWindowTitle(title);
	const canEnlarge = isFramed() && document.fullscreenEnabled;
	return (
		<header className="top-bar">
			{back !== undefined && (
				<button type="button" className="button quiet home" onClick={back.onClick}>
					<ArrowLeft aria-hidden="true" /> {back.label}
				</button>
			)}
			{title === undefined ? (
				<span className="brand">
					<Logo /> {strings.app.name}
				</span>
			) : (
				<h1>{title}</h1>
			)}
			<NoteLine />
			{children}
			<HeaderButtons />
			<p className="wider-screen">{canEnlarge ? strings.narrow.widerFrame : strings.narrow.widerScreen}</p>
		</header>
	);
}
