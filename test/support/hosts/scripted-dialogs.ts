/** A desktop host for a lab service without Electron, whose dialogs a test answers in advance. */
import type { DesktopHost, SaveProposal } from "../../../src/main/lab-service/transfers/host-capabilities.ts";

/** A dialog without a queued answer is cancelled. */
export class ScriptedDialogs implements DesktopHost {
	asksBeforeReplacing = false;
	/** Answers to the open and save dialogs. */
	readonly paths: string[] = [];
	readonly confirmations: boolean[] = [];
	readonly proposals: SaveProposal[] = [];
	/** The files that the user was asked about replacing. */
	readonly questions: string[] = [];
	readonly recent: string[] = [];
	readonly handlers: DesktopHost["handlers"] = {
		"desktop.setPageState": () => ({}),
		"desktop.pickFiles": () => ({ files: [] }),
		"desktop.showInFolder": () => ({}),
	};

	async showOpenDialog(): Promise<string | null> {
		return this.paths.shift() ?? null;
	}

	async showSaveDialog(proposal: SaveProposal): Promise<string | null> {
		this.proposals.push(proposal);
		return this.paths.shift() ?? null;
	}

	async confirmReplace(path: string): Promise<boolean> {
		this.questions.push(path);
		return this.confirmations.shift() ?? false;
	}

	onDocumentUsed(path: string): void {
		this.recent.push(path);
	}

	onFileSaved(): void {}

	async printToPdf(): Promise<Uint8Array> {
		throw new Error("only Electron can print");
	}
}
