/** Keeps a file from getting a name that promises another format. An unknown extension, or none, promises nothing. */
import { existsSync } from "node:fs";
import { extname } from "node:path";
import { QuorateError } from "../../shared/errors.ts";

/** Formats that Quorate writes, and those that users may expect instead. */
const textTypes = "csv tsv txt log md json jsonl ndjson yaml yml xml html htm svg js ts".split(" ");
const binaryTypes = [
	..."quorate qarchive pcapng pcap wasm parquet zip gz tgz tar 7z".split(" "),
	..."xlsx xlsm xls ods numbers docx doc odt rtf pptx pdf png jpg jpeg gif webp".split(" "),
];

/** The other extensions under which a file of this type is valid. */
const otherNames: { readonly [type: string]: readonly string[] } = {
	html: ["htm"],
	json: ["yaml", "yml"],
	jsonl: ["ndjson"],
	pcapng: ["pcap"],
	svg: ["xml"],
	yaml: ["yml"],
};

export const fileTypeOf = (path: string): string => extname(path).slice(1).toLowerCase();

const isKnownType = (type: string): boolean => textTypes.includes(type) || binaryTypes.includes(type);

/**
 * @param extensions of the formats that can be written, such as `csv` or `trace.json`
 * @throws QuorateError `usage` if the path has the extension of another format
 */
export function requireFileType(path: string | undefined, ...extensions: readonly string[]): void {
	const given = fileTypeOf(path ?? "");
	const types = extensions.map((extension) => fileTypeOf(`name.${extension}`));
	const validNames = types.flatMap((type) => [
		type,
		...(otherNames[type] ?? []),
		...(textTypes.includes(type) ? ["txt", "log"] : []),
	]);
	if (!isKnownType(given) || validNames.includes(given)) return;
	throw new QuorateError("usage", `${path} cannot be written: this output is not a .${given} file`, {
		advice: `Use a name that ends in ${types.map((type) => `.${type}`).join(" or ")}.`,
	});
}

/** With its dot. An assignment and its key have two parts, which keep their names apart. */
export const fullExtensionOf = (name: string): string =>
	/\.(?:assignment\.json|key\.json|\w{1,12})$/.exec(name)?.[0] ?? "";

/**
 * Gives a path that the user typed the extension of the proposed name, unless it has a valid one.
 * @throws QuorateError `usage` if the path has the extension of another format
 */
export function completeExtension(path: string, proposedName: string): string {
	const type = fileTypeOf(proposedName);
	if (type === "" || fileTypeOf(path) === type) return path;
	requireFileType(path, type);
	if (isKnownType(fileTypeOf(path))) return path;
	const stem = path.replace(/\.$/, "");
	const extension = fullExtensionOf(proposedName);
	const withType = `${stem}.${type}`;
	return withType.endsWith(extension) ? withType : stem + extension;
}

/** @throws QuorateError `usage` if a new folder would get the name of a file */
export function requireFolderName(path: string | undefined): void {
	if (path === undefined || !isKnownType(fileTypeOf(path)) || /[\\/]$/.test(path) || existsSync(path)) return;
	throw new QuorateError("usage", `${path} is the name of a file, but a folder is needed`, {
		advice: "Name a folder. Quorate chooses the names of the files in it.",
	});
}
