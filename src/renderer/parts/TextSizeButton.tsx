/** The "Aa" button with the text size menu. */
import { ALargeSmall } from "lucide-react";
import { type ReactElement, useState } from "react";
import { applyTextSize, savedTextSize, type TextSize, textSizes } from "../state/text-size.ts";
import { strings } from "../strings.ts";
import { Menu, MenuEntries, type MenuEntry } from "./Menu.tsx";

const labels = strings.textSize;

export function TextSizeButton(): ReactElement {
	const [size, setSize] = useState(savedTextSize);
	return (
		<Menu
			className="button quiet icon"
			button={<ALargeSmall className="icon-lead" aria-hidden="true" />}
			label={`${labels.button}: ${labels.names[size]}`}
			hasChevron={false}
		>
			<MenuEntries entries={[textSizeEntries(setSize)]} />
		</Menu>
	);
}

export function textSizeEntries(onChange?: (size: TextSize) => void): readonly MenuEntry[] {
	// The page has the size even if it could not be saved.
	const { textSize } = document.documentElement.dataset;
	return textSizes.map((size) => ({
		label: labels.names[size],
		isChosen: size === textSize,
		onSelect() {
			applyTextSize(size);
			onChange?.(size);
		},
	}));
}
