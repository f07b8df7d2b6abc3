/** `node:fs` on the worker's `MemoryDisk`, which has no links and no permissions. */

import { required } from "../../../shared/errors.ts";
import { capacityBytes, disk, type Inode, systemError } from "../memory-disk.ts";
import { Buffer } from "./buffer.ts";
import { randomBytes } from "./crypto.ts";
import { basename, dirname, relative, resolve } from "./path.ts";
import { fileURLToPath } from "./url.ts";

type Path = string | URL;
export type OpenFlag = "r" | "r+" | "w" | "wx" | "a";
export type WriteOptions = { readonly flag?: OpenFlag; readonly flush?: boolean; readonly mode?: number };
export type ListOptions = { readonly recursive?: boolean; readonly withFileTypes?: boolean };
export type RmOptions = {
	readonly force?: boolean;
	readonly recursive?: boolean;
	readonly maxRetries?: number;
};
type StatOptions = { readonly throwIfNoEntry?: false; readonly bigint?: true };

interface EntryKind {
	isFile(): boolean;
	isDirectory(): boolean;
	isSymbolicLink(): boolean;
}
export type Dirent = EntryKind & { readonly name: string; readonly parentPath: string };
export type Stats = EntryKind &
	Readonly<Record<"dev" | "ino" | "size" | "mode" | "uid" | "mtimeMs" | "ctimeMs" | "birthtimeMs", number>>;
export type BigIntStats = EntryKind & Readonly<Record<"dev" | "ino" | "size" | "mtimeNs" | "birthtimeNs", bigint>>;

interface OpenFile {
	readonly inode: Inode;
	readonly flag: OpenFlag;
	position: number;
}

export const constants = { W_OK: 2, COPYFILE_EXCL: 1 } as const;

const openFiles = new Map<number, OpenFile>();
let lastDescriptor = 0;

const normalise = (path: Path): string => resolve("/", typeof path === "string" ? path : fileURLToPath(path));
const fileOf = (descriptor: number): OpenFile => required(openFiles.get(descriptor), "an open file");

function kindOf({ isFolder }: Inode): EntryKind {
	return { isFile: () => !isFolder, isDirectory: () => isFolder, isSymbolicLink: () => false };
}

function statsOf(inode: Inode): Stats {
	// Node also gives 0 on a file system that does not record when a file was created.
	const times = { mtimeMs: inode.changedMs, ctimeMs: inode.changedMs, birthtimeMs: 0 };
	return { ...kindOf(inode), dev: 1, ino: inode.id, size: inode.bytes.length, mode: 0o644, uid: 0, ...times };
}

function openInode(givenPath: Path, flag: OpenFlag): Inode {
	const path = normalise(givenPath);
	if (flag === "wx" || (!flag.startsWith("r") && !existsSync(path))) return disk.create(path, new Uint8Array());
	const inode = disk.get(path);
	if (inode.isFolder) throw systemError("EISDIR", path);
	if (flag === "w") disk.resize(inode, 0);
	return inode;
}

export const existsSync = (path: Path): boolean => disk.find(normalise(path)) !== undefined;
export const accessSync = (path: Path, _mode?: number): void => void disk.get(normalise(path));
export const fstatSync = (descriptor: number): Stats => statsOf(fileOf(descriptor).inode);

export function statfsSync(_path: Path): { blocks: number; bavail: number; bsize: number } {
	return { blocks: capacityBytes, bavail: disk.freeBytes, bsize: 1 };
}

export function statSync(path: Path): Stats;
export function statSync(path: Path, options: { bigint: true }): BigIntStats;
export function statSync(path: Path, options: Required<StatOptions>): BigIntStats | undefined;
export function statSync(path: Path, options: { throwIfNoEntry: false }): Stats | undefined;
export function statSync(path: Path, { throwIfNoEntry, bigint }: StatOptions = {}): Stats | BigIntStats | undefined {
	if (throwIfNoEntry === false && !existsSync(path)) return undefined;
	const inode = disk.get(normalise(path));
	if (bigint !== true) return statsOf(inode);
	const mtimeNs = BigInt(inode.changedMs) * 1_000_000n + BigInt(inode.changeCount);
	const size = BigInt(inode.bytes.length);
	return { ...kindOf(inode), dev: 1n, ino: BigInt(inode.id), size, mtimeNs, birthtimeNs: 0n };
}
export const lstatSync = statSync;

export function realpathSync(path: Path): string {
	accessSync(path);
	return normalise(path);
}
realpathSync.native = (path: Path): string => realpathSync(path);

export function readFileSync(path: Path): Buffer;
export function readFileSync(path: Path, encoding: "utf8" | "latin1"): string;
export function readFileSync(path: Path, encoding?: "utf8" | "latin1"): Buffer | string {
	const bytes = Buffer.from(openInode(path, "r").bytes);
	return encoding === undefined ? bytes : bytes.toString(encoding);
}

export function writeFileSync(
	file: Path | number,
	content: string | Uint8Array,
	{ flag = "w" }: WriteOptions = {},
): void {
	const inode = typeof file === "number" ? fileOf(file).inode : openInode(file, flag);
	disk.write(inode, typeof content === "string" ? Buffer.from(content) : content, inode.bytes.length);
}

export const appendFileSync = (path: Path, text: string, _options?: { readonly mode: number }): void =>
	writeFileSync(path, text, { flag: "a" });
export const truncateSync = (path: Path, size: number): void => disk.resize(openInode(path, "r"), size);
export const renameSync = (source: Path, target: Path): void => disk.move(normalise(source), normalise(target));

export function copyFileSync(source: Path, target: Path, mode?: typeof constants.COPYFILE_EXCL): void {
	writeFileSync(target, readFileSync(source), { flag: mode === undefined ? "w" : "wx" });
}

export async function* createReadStream(path: Path): AsyncGenerator<Buffer> {
	yield readFileSync(path);
}

export function rmSync(path: Path, { force = false, recursive = false }: RmOptions = {}): void {
	if (force && !existsSync(path)) return;
	if (!recursive && statSync(path).isDirectory()) throw systemError("ERR_FS_EISDIR", normalise(path));
	disk.remove(normalise(path));
}

export function mkdirSync(
	path: Path,
	{ recursive }: { readonly recursive?: boolean; readonly mode?: number } = {},
): string | undefined {
	return recursive ? disk.makeFolders(normalise(path)) : void disk.create(normalise(path), "folder");
}

export function mkdtempSync(prefix: string): string {
	const path = prefix + randomBytes(6).toString("hex");
	mkdirSync(path);
	return path;
}

export function readdirSync(path: Path, options: ListOptions & { withFileTypes: true }): Dirent[];
export function readdirSync(path: Path, options?: ListOptions): string[];
export function readdirSync(givenPath: Path, { recursive, withFileTypes }: ListOptions = {}): Dirent[] | string[] {
	const folder = normalise(givenPath);
	disk.requireFolder(folder);
	const paths = disk.list(folder).filter((path) => recursive === true || dirname(path) === folder);
	if (withFileTypes !== true) return paths.map((path) => relative(folder, path));
	return paths.map((path) => ({ ...kindOf(disk.get(path)), name: basename(path), parentPath: dirname(path) }));
}

export function openSync(path: Path, flag: OpenFlag): number {
	openFiles.set(++lastDescriptor, { inode: openInode(path, flag), flag, position: 0 });
	return lastDescriptor;
}

export const closeSync = (descriptor: number): void => void openFiles.delete(descriptor);
/** The host holds back its replies until the changes are stored, so no caller needs to wait. */
export const fsyncSync = (descriptor: number): void => void fileOf(descriptor);

export type ByteRange = [bytes: Uint8Array, offset?: number, length?: number, position?: number];

export function readSync(
	descriptor: number,
	...[bytes, offset = 0, length = bytes.length - offset, position]: ByteRange
): number {
	const file = fileOf(descriptor);
	const part = file.inode.bytes.subarray(position ?? file.position).subarray(0, length);
	bytes.set(part, offset);
	if (position === undefined) file.position += part.length;
	return part.length;
}

export function writeSync(
	descriptor: number,
	...[bytes, offset = 0, length = bytes.length - offset, position]: ByteRange
): number {
	const file = fileOf(descriptor);
	const start = file.flag === "a" ? file.inode.bytes.length : (position ?? file.position);
	disk.write(file.inode, bytes.subarray(offset, offset + length), start);
	if (position === undefined) file.position += length;
	return length;
}

export { leftOut as createWriteStream } from "./left-out.ts";
