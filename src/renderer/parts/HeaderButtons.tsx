/** Header buttons shared by all screens: text size, theme, Help and full screen. */
import { CircleHelp, Moon, Sun } from "lucide-react";
import type { ReactElement } from "react";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { useApp } from "./context.ts";
import { FullScreenButton } from "./FullScreenButton.tsx";
import { IconButton } from "./IconButton.tsx";
import { TextSizeButton } from "./TextSizeButton.tsx";

export function HeaderButtons(): ReactElement {
	const app = useApp();
	const theme = useStore(app.store, (state) => state.theme);
	const themeLabel = strings.app.themeButton(strings.app.theme[theme]);
	return (
		<>
			<TextSizeButton />
			<button
				type="button"
				className="button quiet icon"
				aria-label={themeLabel}
				title={themeLabel}
				onClick={() => app.cycleTheme()}
			>
				<Sun size={18} className="when-dark" aria-hidden="true" />
				<Moon size={18} className="when-light" aria-hidden="true" />
			</button>
			<IconButton icon={CircleHelp} label={strings.help.title} hasTooltip onClick={() => app.openHelp()} />
			<FullScreenButton />
		</>
	);
}
