import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { FileTransfers } from "./file-transfers.ts";

const owner = {};
const fileInfo = { name: "homework.quorate", bytes: 3 };

let folder = "";
let files: FileTransfers;

beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-uploads-"));
	files = new FileTransfers(() => folder);
});

afterEach(async () => {
	await files.close();
	rmSync(folder, { recursive: true, force: true });
});

describe("an upload", () => {
	test("is cancelled and leaves no file if its window disconnects while the file is being created", async () => {
		const controller = new AbortController();
		const uploadPromise = files.begin(owner, fileInfo, controller.signal);
		controller.abort();
		await files.abortAllOf(owner);
		await expect(uploadPromise).rejects.toMatchObject({ code: "cancelled" });
		expect([files.resourceCounts.uploads, readdirSync(folder)]).toEqual([0, []]);
	});

	test("is rejected as too-busy while four others are open or being created", async () => {
		const outcomes = await Promise.allSettled(Array.from({ length: 6 }, () => files.begin(owner, fileInfo)));
		expect(outcomes.map((outcome) => (outcome.status === "fulfilled" ? "started" : outcome.reason.code))).toEqual([
			...["started", "started", "started", "started"],
			...["too-busy", "too-busy"],
		]);
		await files.abortAllOf(owner);
		expect([files.resourceCounts.uploads, readdirSync(folder)]).toEqual([0, []]);
		await files.begin(owner, fileInfo);
	});

	test("is discarded and its file closed after a write error", async () => {
		const probe = await open(join(folder, "probe"), "wx");
		const handlePrototype = Object.getPrototypeOf(probe) as FileHandle;
		await probe.close();
		rmSync(join(folder, "probe"));
		const diskFull = Object.assign(new Error("ENOSPC: no space left on device"), { code: "ENOSPC" });
		const write = vi.spyOn(handlePrototype, "write").mockRejectedValueOnce(diskFull);
		try {
			const upload = await files.begin(owner, fileInfo);
			await expect(files.appendChunk(owner, upload, new Uint8Array(3))).rejects.toBe(diskFull);
			await expect(files.end(owner, upload)).rejects.toBe(diskFull);
			// A closed handle has descriptor -1.
			const { fd } = write.mock.contexts[0] as unknown as FileHandle;
			expect([fd, files.resourceCounts.uploads, readdirSync(folder)]).toEqual([-1, 0, []]);
		} finally {
			write.mockRestore();
		}
	});

	test("releases its slot if the file cannot be created", async () => {
		const missingFolder = new FileTransfers(() => join(folder, "gone"));
		for (let i = 0; i < 5; i++)
			await expect(missingFolder.begin(owner, fileInfo)).rejects.toMatchObject({ code: "ENOENT" });
	});
});

describe("downloads", () => {
	test("the oldest are evicted beyond 64, and the reported size matches the rest", () => {
		const downloads = Array.from({ length: 70 }, (_, i) =>
			files.addDownloadFromBytes(new Uint8Array(i + 1), { name: `${i}.png`, mediaType: "image/png" }),
		);
		expect(files.resourceCounts).toEqual({
			uploads: 0,
			files: 64,
			bytes: downloads.slice(6).reduce((sum, { bytes }) => sum + bytes, 0),
		});
		expect(() => files.get(downloads[5]?.ticket ?? "")).toThrow(/no longer available/);
		expect(files.get(downloads[6]?.ticket ?? "").bytes).toBe(7);
	});
});
