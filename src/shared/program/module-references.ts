/**
 * A WebAssembly module without its data is a reference: it names the module by hash. Sessions store references, so that
 * the data is stored once, and the window gets only references. A lab with references compiles, but cannot run. Pure.
 */
import { attachFiles, detachFiles, type SourceFiles } from "./attached-files.ts";
import type { PackedModule, Program } from "./program.ts";
import { isPackedPath, isWasmPath } from "./source-path.ts";
import { parseWasmText, toWasmText } from "./wasm-text.ts";

/** Returns the module to put in place of the given one. It also gets a lab's attachments, which have the same form. */
export type ModuleMapper = (module: PackedModule, path: string) => PackedModule;

export const toReference = ({ sha256 }: PackedModule): PackedModule => ({ sha256, data: "" });

export const isReference = ({ data }: PackedModule): boolean => data === "";

/** Returns the text of a source file unchanged. */
export const mapFileModule = (
	{ path, text }: { readonly path: string; readonly text: string },
	map: ModuleMapper,
): string => (isPackedPath(path) ? toWasmText(map(parseWasmText(text), path)) : text);

export const mapFileModules = (files: SourceFiles, map: ModuleMapper): SourceFiles =>
	new Map([...files].map(([path, text]) => [path, mapFileModule({ path, text }, map)]));

/** The paths of the modules that are attached to a lab's text. @throws as `detachFiles` */
export function listModulePaths(labText: string): readonly string[] {
	// Saves parsing the files of most labs.
	if (!labText.includes('.wasm":')) return [];
	return [...detachFiles(labText).files.keys()].filter(isWasmPath);
}

/** Returns a text without modules unchanged. @throws as `detachFiles` */
export function mapLabModules(labText: string, map: ModuleMapper): string {
	// Saves parsing the files of most labs.
	if (!/":"[0-9a-f]{64}:/.test(labText)) return labText;
	const { files } = detachFiles(labText);
	return [...files.keys()].some(isPackedPath) ? attachFiles(labText, mapFileModules(files, map)) : labText;
}

export function mapPlanModules<Plan extends { readonly programs?: readonly Program[] }>(
	plan: Plan,
	map: ModuleMapper,
): Plan {
	if (plan.programs === undefined) return plan;
	const programs = plan.programs.map((program) =>
		program.wasm === undefined ? program : { ...program, wasm: map(program.wasm, program.entry) },
	);
	return { ...plan, programs };
}
