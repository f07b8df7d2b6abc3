/** The interface between the lab service and its host. */

import type { CallReply } from "../../../contract/calls.ts";
import type { Capability } from "../../../contract/capabilities.ts";
import type { DesktopCall } from "../../../contract/desktop-calls.ts";
import type { HostName } from "../../../contract/frames.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import type { Owner } from "../connection/connection.ts";
import type { Download } from "./file-transfers.ts";

export interface SaveProposal {
	readonly name: string;
	/** Default: the folder that was used last. */
	readonly folder?: string;
	readonly title?: string;
}

/** A host that reads and writes the user's files by their paths. Its dialogs give null if the user cancels. */
export interface DesktopHost {
	showOpenDialog(): Promise<string | null>;
	showSaveDialog(proposal: SaveProposal): Promise<string | null>;
	/** Whether the save dialog is certain to ask before it returns an existing file. */
	readonly asksBeforeReplacing: boolean;
	confirmReplace(path: string): Promise<boolean>;
	/** A file was opened, or a session was saved to it. */
	onDocumentUsed(path: string, owner: Owner): void;
	onFileSaved(path: string): void;
	/** @throws QuorateError `cancelled` as soon as `signal` is aborted */
	printToPdf(html: string, signal: AbortSignal): Promise<Uint8Array>;
	readonly handlers: CallHandlers<DesktopCall>;
}

/** Platform features that the host (Electron, web or the one-file page) provides. */
export interface HostCapabilities {
	readonly name: HostName;
	readonly appVersion: string;
	/** The window hides these, or says where to find them. */
	readonly lacks?: readonly Capability[];
	/** Replaces the error log in the library. @returns where the user finds the entry */
	readonly logError?: (text: string) => string;
	/** Hands a file to the browser. A host has either this or `desktop`. */
	download?(file: Download): Promise<CallReply<"files.save">>;
	readonly desktop?: DesktopHost;
	/** A window has another learner. */
	onOwnerChanged?(): void;
	/** Deletes whatever the host keeps about a learner who has finished on this computer. */
	forgetOwner?(owner: string): void;
	/** Moves a file to the system trash. If it is absent or fails, the library's own trash folder is used. */
	trashFile?(path: string): Promise<void>;
}

/** @throws QuorateError `not-here` */
export function requireDesktop({ desktop }: HostCapabilities): DesktopHost {
	if (desktop === undefined) throw new QuorateError("not-here", "Only the desktop application can do this");
	return desktop;
}
