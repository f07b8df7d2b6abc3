/** Opens a file through the native dialog in Electron, or a file input in the browser. */
import { FolderOpen } from "lucide-react";
import { type ReactElement, useRef } from "react";
import { fileExtensions, importFiles, openFileDialog } from "../../app/import-files.ts";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";

interface OpenFileButtonProps {
	readonly className?: string;
	readonly label?: string;
	onClick?(): void;
}

export function OpenFileButton({
	className = "button",
	label = strings.start.openFile,
	onClick,
}: OpenFileButtonProps): ReactElement {
	const app = useApp();
	const hasOpenDialog = useStore(app.store, (state) => state.hasOpenDialog);
	const picker = useRef<HTMLInputElement>(null);
	return (
		<>
			<button
				type="button"
				className={className}
				onClick={() => {
					onClick?.();
					if (hasOpenDialog) void openFileDialog(app);
					else picker.current?.click();
				}}
			>
				<FolderOpen aria-hidden="true" /> {label}
			</button>
			<input
				ref={picker}
				type="file"
				accept={fileExtensions.join(",")}
				hidden
				onChange={(event) => {
					void importFiles(app, [...(event.target.files ?? [])]);
					event.target.value = "";
				}}
			/>
		</>
	);
}
