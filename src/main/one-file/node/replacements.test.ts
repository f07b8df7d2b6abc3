import * as nodeFs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { constants, zstdCompressSync } from "node:zlib";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { testNeeding } from "../../../../test/support/system-needs.ts";
import { decompressAtMost, startZstd } from "../zstd.ts";
import { Buffer as PageBuffer } from "./buffer.ts";
import * as pageFs from "./fs.ts";

type Operation = (fs: typeof pageFs, step: { path: string; other: string; size: number }) => unknown;

const operations: { readonly [name: string]: Operation } = {
	write: (fs, { path, size }) => fs.writeFileSync(path, "é".repeat(size)),
	create: (fs, { path }) => fs.writeFileSync(path, "new", { flag: "wx" }),
	append: (fs, { path }) => fs.appendFileSync(path, "more"),
	truncate: (fs, { path, size }) => fs.truncateSync(path, size),
	read: (fs, { path }) => fs.readFileSync(path).toString("hex"),
	list: (fs, { path }) => fs.readdirSync(path, { recursive: true }).sort(),
	makeFolder: (fs, { path }) => fs.mkdirSync(path, { recursive: true }),
	rename: (fs, { path, other }) => fs.renameSync(path, other),
	remove: (fs, { path, size }) => fs.rmSync(path, { recursive: size % 2 === 0 }),
};

function outcomeOf(action: () => unknown): unknown {
	try {
		return action();
	} catch {
		return "failed";
	}
}

testNeeding("posixErrors", "random file operations have the outcomes that they have on a disk", async () => {
	const name = fc.constantFrom("a", "ab", "a/b");
	const step = fc.tuple(fc.constantFrom(...Object.entries(operations)), name, name, fc.nat(9));
	const property = fc.property(fc.array(step, { minLength: 40, maxLength: 60 }), (steps) => {
		const folder = nodeFs.mkdtempSync(join(tmpdir(), "quorate-fs-"));
		pageFs.mkdirSync(folder, { recursive: true });
		try {
			for (const [[title, operation], path, other, size] of steps) {
				const input = { path: join(folder, path), other: join(folder, other), size };
				expect(
					outcomeOf(() => operation(pageFs, input)),
					title,
				).toEqual(outcomeOf(() => operation(nodeFs as never, input)));
			}
		} finally {
			nodeFs.rmSync(folder, { recursive: true });
		}
	});
	await fc.assert(property, { seed: 1, endOnFailure: true });
});

test("buffers convert any bytes and any text as Node's do", async () => {
	const property = fc.property(fc.uint8Array(), fc.uint16Array(), (bytes, units) => {
		for (const encoding of ["utf8", "base64url", "latin1"] as const)
			expect(PageBuffer.from(bytes).toString(encoding, 1)).toBe(Buffer.from(bytes).toString(encoding, 1));
		const text = `\ufeff${String.fromCharCode(...units)}\ud800`;
		const written = PageBuffer.alloc(PageBuffer.byteLength(text));
		written.write(text, 0);
		expect([...written]).toEqual([...Buffer.from(text)]);
		expect(PageBuffer.from(text).toString()).toBe(text.toWellFormed());
	});
	await fc.assert(property, { seed: 1 });
});

test("a zstd frame is read up to its limit, whether it declares its size or not", async () => {
	await startZstd(new Uint8Array());
	for (const size of [4, 255, 256, 65_791, 65_792, 3_000_000])
		for (const declaresSize of [0, 1]) {
			const params = { [constants.ZSTD_c_contentSizeFlag]: declaresSize };
			const frame = zstdCompressSync(Buffer.alloc(size, 7), { params, pledgedSrcSize: size });
			expect(Buffer.alloc(size, 7).equals(decompressAtMost(frame, size))).toBe(true);
			expect(() => decompressAtMost(frame, size - 1)).toThrow();
		}
});
