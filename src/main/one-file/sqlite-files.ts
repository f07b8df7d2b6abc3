/**
 * SQLite's file system layer on the `MemoryDisk`. All connections share one worker, so a lock is refused, never awaited.
 * @source https://www.sqlite.org/vfs.html and https://www.sqlite.org/lockingv3.html
 */
import type { Sqlite3Static } from "@sqlite.org/sqlite-wasm";
import { required } from "../../shared/errors.ts";
import { disk, type Inode } from "./memory-disk.ts";

interface OpenFile {
	readonly inode: Inode;
	/** Without shared memory, a file in WAL mode is read with an exclusive lock, which must not keep others out. */
	readonly skipsLocks: boolean;
	lock: number;
}

/** Arguments are addresses and integers. Offsets and sizes of files arrive as bigints. */
type Methods = { readonly [name: string]: (...args: number[]) => number };

const ok = 0;
const readVersionOffset = 19;
/** By the address of their `sqlite3_file`. */
const openFiles = new Map<number, OpenFile>();
const fileAt = (address: number): OpenFile => required(openFiles.get(address), "an open database file");

export const usesWal = (path: string): boolean => disk.find(path)?.bytes[readVersionOffset] === 2;

function strongestOtherLock(file: OpenFile): number {
	const others = [...openFiles.values()].filter((other) => other !== file && other.inode === file.inode);
	return Math.max(0, ...others.map(({ lock }) => lock));
}

/** An exception must not unwind SQLite's stack. */
function attempt(failureCode: number, action: () => unknown): number {
	try {
		action();
		return ok;
	} catch {
		return failureCode;
	}
}

function fileMethods({ capi, wasm }: Sqlite3Static): Methods {
	const conflictingLocks: { readonly [wanted: number]: number } = {
		[capi.SQLITE_LOCK_SHARED]: capi.SQLITE_LOCK_PENDING,
		[capi.SQLITE_LOCK_RESERVED]: capi.SQLITE_LOCK_RESERVED,
	};
	const perform = (action: () => unknown): number => attempt(capi.SQLITE_IOERR, action);
	return {
		xRead(file, address, length, offset) {
			const part = fileAt(file).inode.bytes.subarray(Number(offset), Number(offset) + length);
			wasm
				.heap8u()
				.fill(0, address + part.length, address + length)
				.set(part, address);
			return part.length === length ? ok : capi.SQLITE_IOERR_SHORT_READ;
		},
		xWrite(file, address, length, offset) {
			const bytes = wasm.heap8u().subarray(address, address + length);
			return attempt(capi.SQLITE_FULL, () => disk.write(fileAt(file).inode, bytes, Number(offset)));
		},
		xLock(address, lock) {
			const file = fileAt(address);
			if (file.skipsLocks) return ok;
			if (strongestOtherLock(file) >= (conflictingLocks[lock] ?? capi.SQLITE_LOCK_SHARED)) return capi.SQLITE_BUSY;
			file.lock = lock;
			return ok;
		},
		xUnlock(address, lock) {
			const file = fileAt(address);
			file.lock = Math.min(file.lock, lock);
			return ok;
		},
		xCheckReservedLock: (file, result) =>
			perform(() => wasm.poke32(result, Number(strongestOtherLock(fileAt(file)) >= capi.SQLITE_LOCK_RESERVED))),
		xTruncate: (file, size) => perform(() => disk.resize(fileAt(file).inode, Number(size))),
		xFileSize: (file, result) => perform(() => wasm.poke(result, fileAt(file).inode.bytes.length, "i64")),
		xClose: (file) => perform(() => openFiles.delete(file)),
		xSync: () => ok,
		xFileControl: () => capi.SQLITE_NOTFOUND,
		xDeviceCharacteristics: () => capi.SQLITE_IOCAP_POWERSAFE_OVERWRITE,
	};
}

function systemMethods({ capi, wasm }: Sqlite3Static, fileMethodsAddress: number): Methods {
	const pathAt = (address: number): string => required(wasm.cstrToJs(address), "a file name");
	const open = (...[, name = 0, file = 0, flags = 0, usedFlags = 0]: number[]): void => {
		const path = pathAt(name);
		const isNew = (flags & capi.SQLITE_OPEN_CREATE) !== 0 && disk.find(path) === undefined;
		const inode = isNew ? disk.create(path, new Uint8Array()) : disk.get(path);
		openFiles.set(file, { inode, skipsLocks: usesWal(path), lock: capi.SQLITE_LOCK_NONE });
		wasm.pokePtr(file, fileMethodsAddress);
		if (usedFlags !== 0) wasm.poke32(usedFlags, flags);
	};
	// As on Unix, an empty journal counts as missing.
	const hasContent = (name: number): boolean => Boolean(disk.find(pathAt(name))?.bytes.length);
	return {
		xOpen: (...args) => attempt(capi.SQLITE_CANTOPEN, () => open(...args)),
		xDelete: (_, name) => attempt(capi.SQLITE_IOERR_DELETE_NOENT, () => disk.remove(pathAt(name))),
		xAccess: (_, name, _flags, result) =>
			attempt(capi.SQLITE_IOERR, () => wasm.poke32(result, Number(hasContent(name)))),
		xFullPathname: (_, name, length, result) =>
			wasm.cstrncpy(result, name, length) < length ? ok : capi.SQLITE_CANTOPEN,
		xSleep: (_, durationUs) => durationUs,
	};
}

/** Makes the `MemoryDisk` the default of all connections. */
export function installSqliteFiles(sqlite: Sqlite3Static): void {
	const { capi, vfs } = sqlite;
	const io = Object.assign(new capi.sqlite3_io_methods(), { $iVersion: 1 });
	const builtIn = new capi.sqlite3_vfs(capi.sqlite3_vfs_find("unix-none"));
	const system = Object.assign(new capi.sqlite3_vfs(), { $iVersion: 1 });
	for (const member of ["$szOsFile", "$mxPathname", "$xRandomness", "$xCurrentTime"])
		Reflect.set(system, member, Reflect.get(builtIn, member));
	vfs.installVfs({
		io: { struct: io, methods: fileMethods(sqlite) },
		vfs: { struct: system, methods: systemMethods(sqlite, io.pointer), name: "memory-disk", asDefault: true },
	});
}
