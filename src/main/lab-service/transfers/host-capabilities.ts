/** The interface between the lab service and its host. */
import type { CallReply } from "../../../application/contract/calls.ts";
import type { Capability } from "../../../application/contract/capabilities.ts";
import type { HostName } from "../../../application/contract/frames.ts";
import type { Download } from "./file-transfers.ts";

/** Platform features that the host (Electron, web or the one-file page) provides. */
export interface HostCapabilities {
	readonly name: HostName;
	readonly appVersion: string;
	/** The window hides these, or says where to find them. */
	readonly lacks?: readonly Capability[];
	/** Replaces the error log in the library. @returns where the user finds the entry */
	readonly logError?: (text: string) => string;
	/** Shows a save dialog and writes the file, or returns a download URL. */
	saveFile(file: Download): Promise<CallReply<"files.save">>;
	/** Shows an open dialog; null if cancelled. Absent if the host has no dialog. */
	showOpenDialog?(): Promise<string | null>;
	/** Moves a file to the system trash. If absent, the library's own trash folder is used. */
	trashFile?(path: string): Promise<void>;
}
