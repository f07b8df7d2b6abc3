/** Files of the shell in the distributed file system. */
import type { NodeContext, Task } from "../../../core/node-api.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import type { StoreClient } from "../../database/store-client.ts";
import { FilesClient } from "../../files/client.ts";
import type { FilesResult, LostBlock, PlacedBlock, SavedFile, SaveOptions, Whereabouts } from "../../files/contract.ts";
import type { FileContent, FileInfo, FileResult, FileService, SavedInfo } from "./file-service.ts";
import { storeServersText } from "./store-files.ts";

const again = "try again";
const lostShownMax = 20;
/** Maximum number of removed copies shown for each block. */
const goneShownMax = 3;

function resultOf<From, To>(name: string, result: FilesResult<From>, value: (from: From) => To): FileResult<To> {
	if (result.ok) return { ok: true, value: value(result.value) };
	const { error, detail } = result;
	switch (error) {
		case "unavailable":
			return { ok: false, error, detail: `${detail}; ${again}` };
		case "notFound":
		case "full":
		case "tooLarge":
		case "busy":
		case "quota":
		case "badName":
			return { ok: false, error: "refused", detail };
		case "lost":
			return {
				ok: false,
				error: "refused",
				detail: [`${name} cannot be opened: ${detail}`, ...lostTexts(result.blocks ?? [])].join("\n"),
			};
	}
}

/** The lost parts of the file, with the reasons. */
function lostTexts(blocks: readonly LostBlock[]): readonly string[] {
	const more = blocks.length > lostShownMax ? [`  ... and ${blocks.length - lostShownMax} more`] : [];
	return [
		...blocks
			.slice(0, lostShownMax)
			.map(({ block, from, to, why }) => `  bytes ${from} to ${to - 1} (block ${block}): ${why}`),
		...more,
	];
}

function savedInfo(saved: SavedFile): SavedInfo {
	const { standing, wanted, layout } = saved;
	return {
		...saved,
		kept: `${standing} of ${wanted} ${layout.kind === "code" ? "shards" : wanted === 1 ? "copy" : "copies"}`,
	};
}

/** The present location of a file's blocks. */
function placesText({ blocks, layout }: Pick<Whereabouts, "blocks" | "layout">): readonly string[] {
	if (blocks.length === 0) return ["in no block: the file is empty"];
	const kind =
		layout.kind === "code"
			? "9 shards of each; any 6 of them restore it"
			: `${pluraliseUngrouped(layout.copies, "copy", "copies")} of each`;
	let from = 0;
	return [
		`in ${pluraliseUngrouped(blocks.length, "block")}, ${kind}:`,
		...blocks.flatMap((block) => {
			const start = from;
			from += block.bytes;
			return blockTexts(block, start);
		}),
	];
}

function blockTexts({ block, bytes, wanted, needed, places, gone }: PlacedBlock, start: number): readonly string[] {
	const at = places.map(({ machine, drive, region, shard, state }) => {
		const what = needed > 1 ? `shard ${shard} at ` : "";
		const where = `${what}${machine} drive ${drive}${region === "" ? "" : ` (${region})`}`;
		return state === "live" ? where : `${where}, which ${state === "silent" ? "does not answer" : "is being emptied"}`;
	});
	const missing = wanted - places.length;
	const lack =
		missing <= 0 ? "" : `; ${missing} of ${wanted} missing${places.length >= needed ? "; repair follows" : ""}`;
	const text = `  bytes ${start} to ${start + bytes - 1} (block ${block}): ${at.join("; ") || "no copy left"}${lack}`;
	return [text, ...gone.slice(-goneShownMax).map((what) => `    removed: ${what}`)];
}

export class BlockFiles implements FileService {
	readonly folders = true;
	readonly layouts = true;
	readonly #ctx: NodeContext;
	readonly #files: FilesClient;

	constructor(ctx: NodeContext, store: StoreClient, patienceUs: number) {
		this.#ctx = ctx;
		this.#files = new FilesClient(ctx, { store, patienceUs });
	}

	get bytesMax(): number {
		return this.#files.bytesMax;
	}

	*save(name: string, content: Uint8Array, layout: SaveOptions): Task<FileResult<SavedInfo>> {
		return resultOf(name, yield* this.#files.save(name, content, layout), savedInfo);
	}

	*open(name: string): Task<FileResult<FileContent>> {
		return resultOf(name, yield* this.#files.open(name), (opened) => opened);
	}

	*list(prefix: string): Task<FileResult<{ readonly files: readonly FileInfo[]; readonly more: boolean }>> {
		return resultOf("the list", yield* this.#files.list(prefix), (list) => list);
	}

	*remove(name: string): Task<FileResult<void>> {
		return resultOf(name, yield* this.#files.remove(name), () => undefined);
	}

	*whereis(name: string): Task<FileResult<readonly string[]>> {
		return resultOf(name, yield* this.#files.whereis(name), (found) => [
			...placesText(found),
			`its name: in the shared database, ${storeServersText(this.#ctx)}`,
		]);
	}
}
