/** Hands files of the user's real computer to the lab service, so that `save` lines can name them. No rendering. */
import { toBase64 } from "../../../shared/encoding/base64.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { attachmentBytesMax } from "../../../shared/plan/attachments.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { fileStrings as labels } from "./strings.ts";

/** Something that the user has dropped or picked. */
export type OfferedFile =
	| { readonly kind: "file"; readonly file: File }
	| { readonly kind: "folder"; readonly name: string }
	| { readonly kind: "tooLarge"; readonly name: string; readonly bytes: number };

export interface AttachedFile {
	readonly name: string;
	readonly id: string;
}

export type AttachingRun = Pick<RunController, "id" | "client" | "fail">;

export function offerFile(file: File): OfferedFile {
	return file.size > attachmentBytesMax
		? { kind: "tooLarge", name: file.name, bytes: file.size }
		: { kind: "file", file };
}

/** Must be called synchronously in the drop event. */
export function readDroppedFiles({ items }: DataTransfer): readonly OfferedFile[] {
	return [...items].flatMap((item): readonly OfferedFile[] => {
		const file = item.getAsFile();
		if (file === null) return [];
		return [item.webkitGetAsEntry()?.isDirectory ? { kind: "folder", name: file.name } : offerFile(file)];
	});
}

/** Changes neither the run nor its session. @returns why not, if the file cannot be attached */
export async function attachFile(run: AttachingRun, offered: OfferedFile): Promise<AttachedFile | string> {
	if (offered.kind === "folder") return labels.folder(offered.name);
	if (offered.kind === "tooLarge") return labels.tooLarge(offered, attachmentBytesMax);
	const { name } = offered.file;
	// The file may have been moved or changed since it was picked.
	const content = await offered.file.arrayBuffer().catch(() => null);
	return content === null ? labels.unreadable(name) : attachContent(run, { name, content: new Uint8Array(content) });
}

/** Like `attachFile`, for bytes that the window has. */
export async function attachContent(
	run: AttachingRun,
	{ name, content }: { readonly name: string; readonly content: Uint8Array },
): Promise<AttachedFile | string> {
	if (content.length > attachmentBytesMax) return labels.tooLarge({ name, bytes: content.length }, attachmentBytesMax);
	try {
		const { id } = await run.client.call("runs.attach", { runId: run.id, data: toBase64(content) });
		return { name, id };
	} catch (error) {
		if (error instanceof QuorateError && error.code === "usage") return `${labels.notAdded(name)} ${error.message}.`;
		run.fail(error);
		return labels.notAdded(name);
	}
}
