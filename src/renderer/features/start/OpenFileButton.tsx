/** Opens a file through the native dialog in Electron, or a file input in the browser. */

import type { ReactElement } from "react";
import { fileExtensions } from "../../../shared/text/file-kind.ts";
import { importFiles, openFileDialog } from "../../app/import-files.ts";
import { useApp } from "../../parts/context.ts";
import { PickButton } from "../../parts/PickButton.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";

const accept = fileExtensions.join(",");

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
	const choose = (pick: () => void): void => {
		onClick?.();
		if (hasOpenDialog) void openFileDialog(app);
		else pick();
	};
	const open = (files: readonly File[]): void => void importFiles(app, files);
	return <PickButton label={label} className={className} accept={accept} isSingle onClick={choose} onPick={open} />;
}
