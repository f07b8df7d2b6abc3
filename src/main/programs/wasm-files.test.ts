import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { deflateRawSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { moduleLab, moduleVersion } from "../../../test/support/programs/module-lab.ts";
import { catchQuorateError } from "../../../test/support/sessions/recorded-run.ts";
import { describeNeeding } from "../../../test/support/system-needs.ts";
import { compile } from "../../engine/run/lab-text.ts";
import { registry } from "../../os/registry.ts";
import { required } from "../../shared/errors.ts";
import { attachFiles } from "../../shared/program/attached-files.ts";
import { programLimits, wasmBytesMax } from "../../shared/program/source-path.ts";
import { readLab } from "../catalog/lab-catalog.ts";
import { sha256Hex } from "../files/hash.ts";
import { packModule, unpackModule } from "../sandbox/packed-module.ts";
import { attachPickedPrograms, readLessonLab } from "../teaching/lesson-catalog/lesson-lab-files.ts";
import { readProgram } from "./program-files.ts";

let root: string;
beforeEach(() => {
	root = mkdtempSync(join(tmpdir(), "quorate-modules-"));
});
afterEach(() => rmSync(root, { recursive: true }));

function write(files: { readonly [path: string]: string | Uint8Array }): void {
	for (const [path, content] of Object.entries(files)) {
		mkdirSync(dirname(join(root, path)), { recursive: true });
		writeFileSync(join(root, path), content);
	}
}

const compileText = (text: string) => compile({ text, fileName: "lab.yaml", guide: "" }, registry, {}).plan;
const readPrograms = () => compileText(readLab(join(root, "lab")).text).programs ?? [];
const elfStart = Buffer.from("\x7fELF\x02\x01\x01\0", "latin1");

describe("a lab's module", () => {
	test("is in the plan with its original bytes, and a new build replaces it", () => {
		for (const bytes of [moduleVersion(1), moduleVersion(2)]) {
			write({ "lab/lab.yaml": moduleLab("./bin/node.wasm"), "lab/bin/node.wasm": bytes });
			const [program] = readPrograms();
			expect(program).toMatchObject({ entry: "bin/node.wasm", modules: [], wasm: { sha256: sha256Hex(bytes) } });
			expect(Buffer.from(unpackModule(required(program?.wasm, "the module"))).equals(bytes)).toBe(true);
		}
	});

	test.each([
		["a native executable", elfStart, /cannot use node\.wasm: the file is a native program.*GOOS=wasip1.*--bin/],
		["half a module", moduleVersion(1).subarray(0, 100), /cannot use node\.wasm: the module is damaged/],
	])("is refused if it is %s", (_, content, message) => {
		write({ "lab/lab.yaml": moduleLab(), "lab/node.wasm": content });
		expect(readPrograms).toThrow(message);
	});

	test("is refused by its size, without being read", () => {
		write({ "lab/lab.yaml": moduleLab(), "lab/node.wasm": "" });
		truncateSync(join(root, "lab/node.wasm"), wasmBytesMax + 1);
		expect(readPrograms).toThrow("node.wasm is too large");
	});

	describeNeeding("symlinks", "as a link", () => {
		test.each([
			["../other.wasm", "a link that leaves the program's folder"],
			["data.json", "a link to another kind of file"],
			["other.js", "a link to another kind of file"],
		])("may not lead to %s", (target, message) => {
			const bytes = moduleVersion(1);
			write({ "lab/lab.yaml": moduleLab(), "other.wasm": bytes, "lab/data.json": bytes, "lab/other.js": bytes });
			symlinkSync(target, join(root, "lab/node.wasm"));
			expect(readPrograms).toThrow(message);
		});
	});

	test("cannot be imported by a script", () => {
		write({ "lab/lab.yaml": moduleLab("./a.js"), "lab/a.js": 'import "./a.wasm";', "lab/a.wasm": moduleVersion(1) });
		expect(readPrograms).toThrow("a WebAssembly module is a program of its own");
	});

	test("cannot be a judge", () => {
		write({ "lab/lab.yaml": moduleLab("./node.wasm\n        judge: true"), "lab/node.wasm": moduleVersion(1) });
		expect(readPrograms).toThrow("a WebAssembly module cannot be a judge");
	});

	test("has a limit of its own, beside that of source files", () => {
		const withData = (chars: number): string =>
			attachFiles(moduleLab(), new Map([["node.wasm", `${"0".repeat(64)}:${"A".repeat(chars)}`]]));
		expect(compileText(withData(10 * programLimits.chars)).programs).toHaveLength(1);
		expect(() => compileText(withData(programLimits.wasmChars))).toThrow("more than 12 MB when they are compressed");
	});

	test("must have the form of a packed module", () => {
		const text = `${moduleLab()}\n--- # program files\n{"node.wasm":"console.log(1)"}\n`;
		expect(() => compileText(text)).toThrow("The program files at the end of this lab are damaged");
	});

	test("keeps the lab out of lessons, also if the lesson's files were picked in the window", () => {
		write({ "lab/lab.yaml": moduleLab(), "lab/node.wasm": moduleVersion(1) });
		const message = "lab.yaml runs node.wasm, but a lesson cannot contain a WebAssembly module";
		expect(() =>
			readLessonLab(join(root, "lab/lab.yaml"), { name: "lab.yaml", fileName: "lab.yaml", lessonText: "" }),
		).toThrow(message);
		expect(() => attachPickedPrograms({ "lab.yaml": moduleLab(), "node.wasm": "text" }, "")).toThrow(message);
	});
});

describe("a packed module is refused", () => {
	const packed = packModule(randomBytes(1_000));

	test.each([
		["with another hash", { ...packed, sha256: sha256Hex("") }],
		["with half its data", { ...packed, data: packed.data.slice(0, 500) }],
		["without data", { ...packed, data: "" }],
	])("%s", (_, module) => {
		expect(() => unpackModule(module)).toThrow("damaged");
	});

	test("if it inflates beyond the limit, although its hash is right", () => {
		const bytes = Buffer.alloc(wasmBytesMax + 1);
		const data = deflateRawSync(bytes, { level: 1 }).toString("base64");
		expect(() => unpackModule({ sha256: sha256Hex(bytes), data })).toThrow("damaged");
	});
});

function readErrorText(name: string, as?: string): string {
	const { message, advice } = catchQuorateError(() => readProgram(join(root, name), { as }));
	return `${message} ${advice}`;
}

test.each([
	["main.go", "package main", "GOOS=wasip1 GOARCH=wasm go build -o node.wasm ."],
	["main.rs", "fn main() {}", /cargo build --release --target wasm32-wasip1.*threads.*--bin/],
	["node.rb", "puts", /installed Quorate's command line: quorate test --bin ruby .*node\.rb/],
	["maelstrom-echo", elfStart, /native executable.*GOOS=wasip1.*--bin/],
	["echo", moduleVersion(1), "must end in .wasm; rename echo"],
])("the error for %s names the way to run it", (name, content, advice) => {
	write({ [name]: content });
	expect(readErrorText(name)).toMatch(advice);
	// An exercise cannot run a real process.
	expect(readErrorText(name, "broadcast.js")).not.toContain("--bin");
});
