/** The parts of a Unix terminal through which files come in and go out: dialogs, the drop target and buttons. */
import { Download, Upload } from "lucide-react";
import {
	createContext,
	type DOMAttributes,
	type DragEvent,
	type ReactElement,
	useContext,
	useRef,
	useState,
} from "react";
import type { TerminalLine } from "../../../os/shell/view/transcript.ts";
import { attachmentBytesMax } from "../../../shared/plan/attachments.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { useApp } from "../../parts/context.ts";
import { useFilePicker } from "../../parts/FilePicker.tsx";
import { type OfferedFile, offerFile, readDroppedFiles } from "./attach-files.ts";
import { downloadFile } from "./download-file.ts";
import { fileStrings as labels } from "./strings.ts";

type OnFiles = (files: readonly OfferedFile[]) => void;

interface FileDialog {
	/** Invisible, but must be rendered. */
	readonly input: ReactElement;
	/** A browser allows this only during a click or a key press. If the user cancels, nothing is called. */
	open(onChosen: OnFiles): void;
}

export function useFileDialog({ label, isSingle }: { readonly label: string; readonly isSingle: boolean }): FileDialog {
	const onChosenRef = useRef<OnFiles | null>(null);
	const { input, pick } = useFilePicker({
		label,
		isSingle,
		readBytesMax: attachmentBytesMax,
		onPick(files, unread) {
			const chosen = [...files.map(offerFile), ...unread.map((file) => ({ kind: "tooLarge" as const, ...file }))];
			if (chosen.length > 0) onChosenRef.current?.(chosen);
		},
	});
	const open = (onChosen: OnFiles): void => {
		onChosenRef.current = onChosen;
		pick();
	};
	return { input, open };
}

export function AddFileButton({ onFiles }: { readonly onFiles: OnFiles }): ReactElement {
	const dialog = useFileDialog({ label: labels.add, isSingle: false });
	return (
		<>
			<button
				type="button"
				className="button quiet terminal-add"
				title={labels.add}
				onClick={() => dialog.open(onFiles)}
			>
				<Upload aria-hidden="true" /> <span>{labels.add}</span>
			</button>
			{dialog.input}
		</>
	);
}

interface DropTarget {
	readonly isDraggedOver: boolean;
	readonly handlers: Pick<DOMAttributes<HTMLElement>, "onDragOver" | "onDragLeave" | "onDrop">;
}

/** @param onFiles null leaves dropped files to the window, which opens them */
export function useDropTarget(onFiles: OnFiles | null): DropTarget {
	const [isDraggedOver, setDraggedOver] = useState(false);
	if (onFiles === null) return { isDraggedOver: false, handlers: {} };
	/** `DropZone` ignores an event whose default is prevented. */
	const claim = (event: DragEvent): boolean => {
		const hasFiles = event.dataTransfer.types.includes("Files");
		if (hasFiles) event.preventDefault();
		return hasFiles;
	};
	const handlers: DropTarget["handlers"] = {
		onDragOver: (event) => setDraggedOver(claim(event)),
		onDragLeave({ currentTarget, relatedTarget }) {
			if (!(relatedTarget instanceof Node && currentTarget.contains(relatedTarget))) setDraggedOver(false);
		},
		onDrop(event) {
			setDraggedOver(false);
			if (claim(event)) onFiles(readDroppedFiles(event.dataTransfer));
		},
	};
	return { isDraggedOver, handlers };
}

/** The style sheet shows it while files are dragged over the window. */
export function DropSign({ refusal }: { readonly refusal: string | undefined }): ReactElement {
	return (
		<div className="terminal-drop" aria-hidden="true">
			{refusal === undefined && (
				<>
					<Upload />
					<strong>{labels.drop}</strong>
				</>
			)}
			<p>{refusal ?? labels.privacy}</p>
		</div>
	);
}

/** Repeats a `save` line with a file that the user chooses. Null where the user cannot add files. */
export const RepeatSaveContext = createContext<((line: string) => void) | null>(null);

interface FileButtonProps {
	readonly run: RunController;
	readonly laptop: number;
	readonly line: TerminalLine;
}

export function DownloadButton({ run, laptop, line, name }: FileButtonProps & { readonly name: string }): ReactElement {
	const app = useApp();
	return (
		<button
			type="button"
			className="button terminal-file"
			onClick={() => void downloadFile(app, run, { laptop, line })}
		>
			<Download aria-hidden="true" /> <span>{labels.download(name)}</span>
		</button>
	);
}

export function ChooseFileButton({ line }: { readonly line: string }): ReactElement | null {
	const repeatSave = useContext(RepeatSaveContext);
	if (repeatSave === null) return null;
	return (
		<button type="button" className="button terminal-file" onClick={() => repeatSave(line)}>
			<Upload aria-hidden="true" /> {labels.choose}
		</button>
	);
}
