/**
 * Keeps the WebAssembly modules and attachments that windows know by reference. A module has megabytes, which fit neither a window's
 * frame nor a check after each keystroke, so replies carry only its hash, and requests get the data back here.
 */
import { LRUCache } from "lru-cache";
import { type LabDocument, type ProgramFile, withFiles } from "../../../contract/editor-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { packedCharsMax } from "../../../shared/program/attached-files.ts";
import {
	isReference,
	type ModuleMapper,
	mapFileModule,
	mapLabModules,
	toReference,
} from "../../../shared/program/module-references.ts";
import { isAttachmentPath } from "../../../shared/program/source-path.ts";

/** Two labs at their limit, or about a hundred builds of a small Go program. */
const cachedCharsMax = 2 * packedCharsMax;

const mapFiles = (files: readonly ProgramFile[], map: ModuleMapper): ProgramFile[] =>
	files.map((file) => ({ ...file, text: mapFileModule(file, map) }));

export class ModuleCache {
	/** Packed data by hash. */
	readonly #modules = new LRUCache<string, string>({ maxSize: cachedCharsMax, sizeCalculation: (data) => data.length });

	/** For a reply. */
	filesWithReferences(files: readonly ProgramFile[]): ProgramFile[] {
		return mapFiles(files, this.#keep);
	}

	documentWithReferences(document: LabDocument): LabDocument {
		return withFiles(document, this.filesWithReferences(document.files ?? []));
	}

	/** Marks the modules of an open editor as recently used. */
	touch(files: readonly ProgramFile[]): void {
		mapFiles(files, (module) => {
			this.#modules.get(module.sha256);
			return module;
		});
	}

	/** For a request. @throws QuorateError `lab-not-found` */
	documentWithModules(document: LabDocument): LabDocument {
		return withFiles(document, mapFiles(document.files ?? [], this.#restore));
	}

	/** @throws QuorateError `lab-not-found`, `lab-invalid` */
	labWithModules(labText: string): string {
		return mapLabModules(labText, this.#restore);
	}

	readonly #keep: ModuleMapper = (module) => {
		if (!isReference(module)) this.#modules.set(module.sha256, module.data);
		return toReference(module);
	};

	readonly #restore: ModuleMapper = (module, path) => {
		if (!isReference(module)) return module;
		const data = this.#modules.get(module.sha256);
		const subject = isAttachmentPath(path) ? "An attachment" : "The WebAssembly module";
		if (data === undefined)
			throw new QuorateError("lab-not-found", `${subject} of this lab is no longer loaded`, {
				advice: "Open the lab again.",
			});
		return { sha256: module.sha256, data };
	};
}
