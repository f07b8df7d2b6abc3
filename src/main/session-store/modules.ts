/**
 * Stores the WebAssembly modules of a session. A run's lab and plan name a module by its hash, and the table `files` has
 * its deflated bytes once for all runs and branches.
 */
import { LRUCache } from "lru-cache";
import { QuorateError, required } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import {
	type ModuleMapper,
	mapLabModules,
	mapPlanModules,
	toReference,
} from "../../shared/program/module-references.ts";
import type { PackedModule } from "../../shared/program/program.ts";
import { isWasmPath, programLimits } from "../../shared/program/source-path.ts";
import { sessionLimits } from "../../shared/session/session.ts";
import type { Database } from "../database/database.ts";
import { sha256, sha256Hex } from "../files/hash.ts";
import { unpackModule } from "../sandbox/packed-module.ts";
import { isIntegerInRange } from "./rows.ts";

/** In the column `run` of a file that belongs to every run. */
export const allRuns = -1;
const selectModule = `FROM files WHERE run = ${allRuns} AND path = ? ORDER BY id LIMIT 1`;
const pathOf = (hash: string): string => `modules/${hash}`;

export interface LabAndPlan {
	readonly labText: string;
	readonly plan: Plan;
}

const mapModules = ({ labText, plan }: LabAndPlan, map: ModuleMapper): LabAndPlan => ({
	labText: mapLabModules(labText, (module, path) => (isWasmPath(path) ? map(module, path) : module)),
	plan: mapPlanModules(plan, map),
});

/** The lab may have more modules than the plan, for other values of its parameters. */
export function separateModules(run: LabAndPlan): LabAndPlan & { readonly modules: readonly PackedModule[] } {
	const modules = new Map<string, PackedModule>();
	const stored = mapModules(run, (module) => {
		modules.set(module.sha256, module);
		return toReference(module);
	});
	return { ...stored, modules: [...modules.values()] };
}

/** Skips the modules that the file has already. */
export function insertModules(database: Database, modules: readonly PackedModule[]): void {
	for (const module of modules) {
		const path = pathOf(module.sha256);
		if (database.prepare(`SELECT id ${selectModule}`).get(path) !== undefined) continue;
		const content = Buffer.from(module.data, "base64");
		database
			.prepare("INSERT INTO files (run, path, checksum, content) VALUES (?, ?, ?, ?)")
			.run(allRuns, path, sha256(content), content);
	}
}

/** Sessions are opened again for each branch and each inspection, and inflating takes far longer than hashing. */
const verifiedContents = new LRUCache<string, true>({ max: 100 });

/** Undefined if the module is missing, or its content is not the module with that hash. */
function readModule(database: Database, hash: string): PackedModule | undefined {
	const size = database.prepare(`SELECT octet_length(content) AS bytes ${selectModule}`).get(pathOf(hash))?.bytes;
	if (!isIntegerInRange(size, 1, sessionLimits.labFileBytes)) return undefined;
	const content = database.prepare(`SELECT content ${selectModule}`).get(pathOf(hash))?.content;
	if (!(content instanceof Uint8Array)) return undefined;
	const module = { sha256: hash, data: Buffer.from(content).toString("base64") };
	const key = `${hash} ${sha256Hex(content)}`;
	try {
		if (!verifiedContents.has(key)) unpackModule(module);
	} catch (error) {
		if (error instanceof QuorateError) return undefined;
		throw error;
	}
	verifiedContents.set(key, true);
	return module;
}

function readModules(database: Database, stored: LabAndPlan): LabAndPlan | string {
	const modules = new Map<string, PackedModule>();
	let chars = 0;
	for (const { sha256: hash } of separateModules(stored).modules) {
		const module = readModule(database, hash);
		if (module === undefined) return "the WebAssembly module of its program is missing or does not match its checksum";
		chars += module.data.length;
		if (chars > programLimits.wasmChars) return "its WebAssembly modules are too large";
		modules.set(hash, module);
	}
	return mapModules(stored, ({ sha256: hash }) => required(modules.get(hash), "a module that was read"));
}

/**
 * The inverse of `separateModules`. Throws only SQLite's errors.
 * @returns a message if a module is missing or damaged
 */
export function restoreModules(database: Database, stored: LabAndPlan): LabAndPlan | string {
	try {
		return readModules(database, stored);
	} catch (error) {
		if (error instanceof QuorateError && error.code === "lab-invalid")
			return "the program files of its lab are unreadable";
		throw error;
	}
}
