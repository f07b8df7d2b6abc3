/** Lets the user choose files or a folder: in the desktop's own dialog, or else in the browser's. */
import { type ReactElement, useRef } from "react";
import type { CallReply } from "../../contract/calls.ts";
import type { AppController } from "../app/app-controller.ts";
import { strings } from "../strings.ts";
import { useApp } from "./context.ts";

export interface FilePickerOptions {
	readonly label: string;
	/** Extensions with their dots, separated by commas. */
	readonly accept?: string;
	readonly isFolder?: boolean;
	readonly isSingle?: boolean;
	/** The desktop copies each file into the page, which takes long. It leaves a larger one `unread`. */
	readonly readBytesMax?: number;
	onPick(files: readonly File[], unread: readonly UnreadFile[]): void;
}

interface UnreadFile {
	readonly name: string;
	readonly bytes: number;
}

interface FilePicker {
	/** Invisible, but must be rendered. */
	readonly input: ReactElement;
	pick(): void;
}

/** @returns null if the file cannot be read */
async function fetchContent(url: string): Promise<Blob | null> {
	try {
		const response = await fetch(url);
		return response.ok ? await response.blob() : null;
	} catch {
		return null;
	}
}

type PickedFile = CallReply<"desktop.pickFiles">["files"][number];

async function readPicked(app: AppController, picked: readonly PickedFile[]): Promise<readonly File[]> {
	const files: File[] = [];
	const unreadable: string[] = [];
	for (const { name, relativePath, url } of picked) {
		const content = await fetchContent(url);
		if (content === null) unreadable.push(relativePath || name);
		else files.push(Object.defineProperty(new File([content], name), "webkitRelativePath", { value: relativePath }));
	}
	if (unreadable.length > 0)
		app.notify("warning", strings.app.unreadableFiles(unreadable), { advice: strings.app.unreadableAdvice });
	return files;
}

export function useFilePicker({
	label,
	accept,
	isFolder = false,
	isSingle = false,
	readBytesMax = Number.POSITIVE_INFINITY,
	onPick,
}: FilePickerOptions): FilePicker {
	const app = useApp();
	const inputRef = useRef<HTMLInputElement>(null);
	const pickNatively = async (): Promise<void> => {
		const fileTarget = isSingle ? "file" : "files";
		const picked = await app.client.call("desktop.pickFiles", {
			title: label.replace(/…$/, ""),
			target: isFolder ? "folder" : fileTarget,
			extensions: accept?.split(",") ?? [],
		});
		const unread = picked.files.filter(({ bytes }) => bytes > readBytesMax);
		const files = await readPicked(
			app,
			picked.files.filter(({ bytes }) => bytes <= readBytesMax),
		);
		if (files.length + unread.length > 0) onPick(files, unread);
	};
	const input = (
		<input
			ref={inputRef}
			type="file"
			hidden
			aria-label={label}
			accept={accept}
			multiple={!isSingle}
			{...(isFolder ? { webkitdirectory: "" } : {})}
			onChange={(event) => {
				onPick([...(event.target.files ?? [])], []);
				event.target.value = "";
			}}
		/>
	);
	return {
		input,
		pick: () => (app.state.hasOpenDialog ? void app.attempt(pickNatively()) : inputRef.current?.click()),
	};
}
