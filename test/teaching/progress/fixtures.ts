/** Fixtures for the progress tests: temporary library folders and sample lesson actions. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import type { LearnerView } from "../../../src/contract/progress-calls.ts";
import { ProgressStore } from "../../../src/main/teaching/progress/progress-store.ts";
import { ProgressTransfer } from "../../../src/main/teaching/progress/progress-transfer.ts";
import type { ActionLog, ActionOf } from "../../../src/teaching/lesson/progress/action-log.ts";
import { copyFolder } from "../../support/copy-folder.ts";

export const samplePath = (name: string): string => join(import.meta.dirname, "../../fixtures/progress/format-1", name);
export const copySampleLibrary = (folder: string): void => copyFolder(samplePath("library"), folder);

export const answer = (text: string, block = "why"): ActionOf<"answer"> => ({
	kind: "answer",
	block,
	chosen: [],
	text,
});
export const draft = (text: string, block = "why"): ActionOf<"draft"> => ({ kind: "draft", block, chosen: [], text });

export function temporaryFolder(): string {
	const folder = mkdtempSync(join(tmpdir(), "quorate-progress-"));
	onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
	return folder;
}

let writerCount = 0;
/** Returns a new writer id. A writer is one open lesson page that appends to a log. */
export const newWriter = (): string => (++writerCount).toString(16).padStart(16, "0");

/**
 * Simulates one computer: a progress store in its own library folder, called directly instead of through a worker
 * thread. All action logs belong to the lesson `commit`.
 */
export class Computer {
	nowMs = 1_900_000_000_000;
	readonly folder = temporaryFolder();
	readonly databasePath = join(this.folder, ".progress.db");
	readonly store = new ProgressStore(this.folder, () => this.nowMs);
	readonly transfer = new ProgressTransfer(this.folder);

	append(
		learner: string,
		actions: ActionLog,
		{ writer = newWriter(), work = null }: { readonly writer?: string; readonly work?: string | null } = {},
	): ActionLog {
		return this.store.append({ learner, work, lesson: "commit", writer, actions }).log;
	}

	log(learner: string, work: string | null = null): ActionLog {
		return this.store.read({ learner, work, lesson: "commit" }).log;
	}

	import(content: Uint8Array | string): LearnerView {
		const path = join(this.folder, "upload");
		writeFileSync(path, content);
		return this.transfer.importFile({ path, name: "Ada.json" });
	}
}

/** Creates a computer with one learner, whose id is `ada` and whose log contains the answer "first". */
export function computerWithAda(): Computer {
	const computer = new Computer();
	computer.store.create({ learner: "ada", people: ["Ada"] });
	computer.append("ada", [answer("first")]);
	return computer;
}
