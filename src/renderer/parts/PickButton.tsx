/** A button that lets the user choose files, or a folder. */
import { FolderOpen, type LucideIcon } from "lucide-react";
import { type ReactElement, useRef } from "react";

interface PickButtonProps {
	readonly label: string;
	readonly accept?: string;
	readonly isFolder?: boolean;
	readonly isSingle?: boolean;
	readonly icon?: LucideIcon;
	readonly className?: string;
	/** @param pick opens the browser's picker */
	onClick?(pick: () => void): void;
	onPick(files: readonly File[]): void;
}

export function PickButton({
	label,
	accept,
	isFolder = false,
	isSingle = false,
	icon: Icon = FolderOpen,
	className = "button",
	onClick = (pick) => pick(),
	onPick,
}: PickButtonProps): ReactElement {
	const picker = useRef<HTMLInputElement>(null);
	return (
		<>
			<button type="button" className={className} onClick={() => onClick(() => picker.current?.click())}>
				<Icon aria-hidden="true" /> {label}
			</button>
			<input
				ref={picker}
				type="file"
				hidden
				aria-label={label}
				accept={accept}
				multiple={!isSingle}
				{...(isFolder ? { webkitdirectory: "" } : {})}
				onChange={(event) => {
					onPick([...(event.target.files ?? [])]);
					event.target.value = "";
				}}
			/>
		</>
	);
}
