/** A computer whose library is on a school's drive, which can be disconnected. */
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Computer } from "../../../src/main/catalog/library-place.ts";
import { type OpenLibrary, openLibrary } from "../../../src/main/library-merge/open-library.ts";
import { ProgressStore } from "../../../src/main/teaching/progress/progress-store.ts";
import type { LessonAction } from "../../../src/teaching/lesson/progress/action-log.ts";
import { TempFolder } from "../temp-folder.ts";

export class SchoolComputer {
	readonly root = new TempFolder();
	readonly home = this.root.file("ida/Quorate");
	readonly library = this.root.file("drive/ida");
	readonly computer: Computer = {
		platform: process.platform,
		env: {},
		userName: "ida",
		home: this.root.file("ida"),
		settingFolders: [this.root.path],
	};

	constructor() {
		writeFileSync(this.root.file("library-folder.txt"), this.root.file("drive"));
	}

	/** Starts and ends Quorate. */
	async start(): Promise<Omit<OpenLibrary, "close">> {
		const { close, ...place } = await openLibrary(this.computer);
		close();
		return place;
	}

	disconnect(): void {
		renameSync(this.root.file("drive"), this.root.file("disconnected"));
	}

	connect(): void {
		renameSync(this.root.file("disconnected"), this.root.file("drive"));
	}

	/** Does the work in the home library while the drive is missing, and connects the drive again. */
	async duringOutage(work: () => unknown): Promise<void> {
		this.disconnect();
		const { folder } = await this.start();
		if (folder !== this.home) throw new Error(`Quorate works in ${folder}`);
		await work();
		this.connect();
	}
}

export function writeFiles(library: string, files: { readonly [path: string]: string | Uint8Array }): void {
	for (const [name, content] of Object.entries(files)) {
		mkdirSync(dirname(join(library, name)), { recursive: true });
		writeFileSync(join(library, name), content);
	}
}

let writerCount = 0;

/** Creates the learner if necessary, and logs a step in a lesson. The id is the digit, repeated. */
export function practise(
	library: string,
	{ digit, name, lesson }: { readonly digit: string; readonly name: string | null; readonly lesson: string },
	action: LessonAction = { kind: "next", to: 1 },
): string {
	const store = new ProgressStore(library);
	const learner = digit.repeat(32);
	store.create({ learner, people: name === null ? [] : [name] });
	store.append({ learner, work: null, lesson, writer: String(++writerCount).padStart(16, "0"), actions: [action] });
	return learner;
}

/** Each learner as `NAMES: LESSONS`, sorted. */
export const describeProgress = (library: string): readonly string[] =>
	new ProgressStore(library)
		.list()
		.map(({ people, lessons }) => `${people.join()}: ${lessons.map(({ lesson }) => lesson).join(" ")}`)
		.toSorted();
