/** Folds the panel below a drawing. Only the stacked layouts show the button, and their CSS reads its state. */
import { ChevronsDown, ChevronsUp } from "lucide-react";
import { type ReactElement, useState } from "react";
import { strings } from "../strings.ts";
import { IconButton } from "./IconButton.tsx";

/** Give it a new `key` to unfold the panel when there is something new to read. */
export function FoldButton(): ReactElement {
	const [isFolded, setFolded] = useState(false);
	const Icon = isFolded ? ChevronsUp : ChevronsDown;
	return (
		<IconButton
			icon={Icon}
			label={strings.narrow.fold}
			className="button quiet icon fold-button"
			aria-pressed={isFolded}
			onClick={() => setFolded(!isFolded)}
		/>
	);
}
