/** Opens files dropped anywhere on the window, on any screen, unless a part of it claims them with `preventDefault`. */
import { FileDown } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import { importFiles } from "../app/import-files.ts";
import type { FileHandle } from "../app/own-labs.ts";
import { strings } from "../strings.ts";
import { useApp } from "./context.ts";

const hasFiles = (event: DragEvent): boolean => event.dataTransfer?.types.includes("Files") ?? false;

/** Must be called synchronously in the drop event. */
function getFileHandles(transfer: DataTransfer | null): Promise<readonly (FileHandle | null)[]> {
	const items = [...(transfer?.items ?? [])].filter(({ kind }) => kind === "file") as readonly (DataTransferItem & {
		getAsFileSystemHandle?(): Promise<unknown>;
	})[];
	return Promise.all(
		items.map(async (item) => {
			const handle = await item.getAsFileSystemHandle?.().catch(() => null);
			return typeof handle === "object" && handle !== null && "getFile" in handle ? (handle as FileHandle) : null;
		}),
	);
}

export function DropZone(): ReactElement | null {
	const app = useApp();
	const [isDragging, setDragging] = useState(false);
	useEffect(() => {
		const onDragOver = (event: DragEvent): void => {
			if (!hasFiles(event)) return;
			setDragging(!event.defaultPrevented);
			event.preventDefault();
		};
		const onLeave = (event: DragEvent): void => {
			// No related target: the pointer left the window.
			if (event.relatedTarget === null) setDragging(false);
		};
		const onDrop = (event: DragEvent): void => {
			setDragging(false);
			if (!hasFiles(event) || event.defaultPrevented) return;
			event.preventDefault();
			void importFiles(app, [...(event.dataTransfer?.files ?? [])], getFileHandles(event.dataTransfer));
		};
		window.addEventListener("dragover", onDragOver);
		window.addEventListener("dragleave", onLeave);
		window.addEventListener("drop", onDrop);
		return () => {
			window.removeEventListener("dragover", onDragOver);
			window.removeEventListener("dragleave", onLeave);
			window.removeEventListener("drop", onDrop);
		};
	}, [app]);
	if (!isDragging) return null;
	return (
		<div className="drop-zone" aria-hidden="true">
			<p className="drop-sign">
				<FileDown size={40} aria-hidden="true" />
				{strings.start.releaseToOpen}
			</p>
		</div>
	);
}
