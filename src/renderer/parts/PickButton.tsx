/** A button that lets the user choose files, or a folder. */
import { FolderOpen, type LucideIcon } from "lucide-react";
import type { ReactElement } from "react";
import { type FilePickerOptions, useFilePicker } from "./FilePicker.tsx";

interface PickButtonProps extends FilePickerOptions {
	readonly icon?: LucideIcon;
	readonly className?: string;
	/** @param pick opens the picker */
	onClick?(pick: () => void): void;
}

export function PickButton({
	icon: Icon = FolderOpen,
	className = "button",
	onClick = (pick) => pick(),
	...options
}: PickButtonProps): ReactElement {
	const picker = useFilePicker(options);
	return (
		<>
			<button type="button" className={className} onClick={() => onClick(picker.pick)}>
				<Icon aria-hidden="true" /> {options.label}
			</button>
			{picker.input}
		</>
	);
}
