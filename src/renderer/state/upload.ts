/** Uploads a user's file to the lab service in chunks, so that no frame exceeds the size limit. */

import type { LabClient } from "../../contract/client.ts";
import { uploadPartBytesMax } from "../../contract/file-calls.ts";
import { ignoreRejection } from "./ignore-rejection.ts";

/** @returns the id of the imported session */
export async function uploadFile(client: LabClient, file: File): Promise<string> {
	return (await uploadParts(client, file, (upload) => client.call("uploads.end", { upload }))).session;
}

/** @param finish the call that consumes the complete upload */
export async function uploadParts<Reply>(
	client: LabClient,
	file: File,
	finish: (upload: string) => Promise<Reply>,
): Promise<Reply> {
	const { upload } = await client.call("uploads.begin", { name: file.name, bytes: file.size });
	try {
		for (let offset = 0; offset < file.size; offset += uploadPartBytesMax) {
			const part = new Uint8Array(await file.slice(offset, offset + uploadPartBytesMax).arrayBuffer());
			await client.call("uploads.part", { upload, part });
		}
		return await finish(upload);
	} catch (error) {
		client.call("uploads.abort", { upload }).catch(ignoreRejection); // best effort; the original error is rethrown
		throw error;
	}
}
