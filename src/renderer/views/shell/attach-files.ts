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
	if (content === null) return labels.unreadable(name);
	try {
		const { id } = await run.client.call("runs.attach", { runId: run.id, data: toBase64(new Uint8Array(content)) });
		return { name, id };
	} catch (error) {
		if (error instanceof QuorateError && error.code === "usage") return `${labels.notAdded(name)} ${error.message}.`;
		run.fail(error);
		return labels.notAdded(name);
	}
}
