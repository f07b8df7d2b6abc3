import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { describe, expect, test } from "vitest";
import { type PartsManifest, programText } from "../../src/main/threads/nodes/node-program.ts";
import { registry } from "../../src/os/registry.ts";
import { builtThreads } from "../support/threads/built-threads.ts";
import { rootDirectory } from "./files.ts";
import { parseImports } from "./imports.ts";

const outDirectory = join(rootDirectory, "out");
const kilobyte = 1024;

function readImportSpecifiers(path: string): (string | undefined)[] {
	return parseImports(path, readFileSync(join(outDirectory, path), "utf8")).map(({ specifier }) => specifier);
}

/** The files that loading `path` compiles, which excludes dynamic imports. */
function staticClosure(path: string, found = new Set<string>()): ReadonlySet<string> {
	if (found.has(path)) return found;
	found.add(path);
	const text = readFileSync(join(outDirectory, path), "utf8");
	for (const [, specifier = ""] of text.matchAll(/^import .*"(\.[^"]+)";$/gm))
		staticClosure(posix.join(posix.dirname(path), specifier), found);
	return found;
}

describe("the build output", () => {
	test.each([
		"cli",
		"electron",
		"web",
		"cluster-thread",
		"supervisor-thread",
		"recorder-thread",
		"reader-thread",
		"coupling-thread",
		"work-thread",
		"batch-thread",
	])("has the entry point %s", (name) => {
		expect(existsSync(join(outDirectory, "main", `${name}.js`))).toBe(true);
	});

	test("the supervisor bundle is small and imports only Node built-ins", () => {
		for (const specifier of readImportSpecifiers("main/supervisor-thread.js")) expect(specifier).toMatch(/^node:/);
		expect(statSync(join(outDirectory, "main/supervisor-thread.js")).size).toBeLessThan(48 * kilobyte);
	});

	test("the CLI loads little code before it knows its command", () => {
		const [, program] =
			/import\("\.\/(chunks\/program-[^"]+)"\)/.exec(readFileSync(join(outDirectory, "main/cli.js"), "utf8")) ?? [];
		const files = [...staticClosure(`main/${program}`)];
		expect(files.length).toBeGreaterThan(1);
		const bytes = files.reduce((sum, path) => sum + statSync(join(outDirectory, path)).size, 0);
		expect(bytes, files.join(" ")).toBeLessThan(300 * kilobyte);
	});

	test.each(["cluster-thread", "batch-thread"])("%s is one file, which V8 optimises better than chunks", (name) => {
		expect([...staticClosure(`main/${name}.js`)]).toEqual([`main/${name}.js`]);
	});

	test("node program chunks import only Node built-ins and other chunks", () => {
		const chunks = readdirSync(join(outDirectory, "main/node-program")).filter((name) => name.endsWith(".cjs"));
		for (const chunk of chunks) {
			for (const specifier of readImportSpecifiers(`main/node-program/${chunk}`)) {
				if (specifier?.startsWith("./") === true) expect(chunks, chunk).toContain(specifier.slice(2));
				else expect(specifier, chunk).toMatch(/^node:/);
			}
		}
	});

	test("every registered service has a node program chunk", () => {
		const { services } = JSON.parse(readFileSync(builtThreads.program, "utf8")) as PartsManifest;
		expect(Object.keys(services).sort()).toEqual([...registry.keys()].sort());
	});

	test("a node thread starts with the runtime only, and a service adds little to it", () => {
		const baseCode = programText(builtThreads.program);
		expect(baseCode).not.toContain("WebAssembly");
		// Each of up to 200 threads loads its own copy. The base is the node runtime and the codec.
		expect(baseCode.length).toBeLessThan(202 * kilobyte);
		const { services, needs } = JSON.parse(readFileSync(builtThreads.program, "utf8")) as PartsManifest;
		const pingPart = services.ping?.part ?? "";
		const addedParts = [pingPart, ...(needs[pingPart] ?? [])].filter((part) => !baseCode.includes(`"./${part}":`));
		expect(addedParts).toContain(pingPart);
		const addedBytes = addedParts.map((part) => statSync(new URL(part, builtThreads.program)).size);
		expect(addedBytes.reduce((sum, bytes) => sum + bytes)).toBeLessThan(16 * kilobyte);
	});

	test("sucrase has a file of its own, so that only labs with programs load it", () => {
		const scripts = readdirSync(join(outDirectory, "main"), { recursive: true, encoding: "utf8" }).filter((name) =>
			/\.c?js$/.test(name),
		);
		expect(
			scripts.filter((name) =>
				readFileSync(join(outDirectory, "main", name), "utf8").includes("createNamedExportFrom"),
			),
		).toEqual(["parsers.cjs"]);
	});

	test("the preload script is one CommonJS file that imports only Electron", () => {
		expect(readdirSync(join(outDirectory, "preload"))).toEqual(["index.cjs"]);
		expect(readImportSpecifiers("preload/index.cjs")).toEqual(["electron"]);
	});

	test("the preload script uses none of the Node globals that Electron 45 removes", () => {
		const script = readFileSync(join(outDirectory, "preload/index.cjs"), "utf8");
		expect(script).not.toMatch(/\b(Buffer|setImmediate|clearImmediate)\b/);
	});

	test("the page's CSP forbids inline scripts, eval and other hosts", () => {
		const page = readFileSync(join(outDirectory, "renderer/index.html"), "utf8");
		expect(page).toContain(`http-equiv="Content-Security-Policy"`);
		expect(page).toMatch(/default-src &#39;none&#39;; script-src &#39;self&#39;;/);
		expect(page).not.toMatch(/unsafe|https?:|<script(?![^>]*\ssrc=)/);
		const scripts = readdirSync(join(outDirectory, "renderer/assets")).filter((name) => name.endsWith(".js"));
		expect(scripts.length).toBeGreaterThan(0);
		for (const name of scripts)
			expect(readFileSync(join(outDirectory, "renderer/assets", name), "utf8"), name).not.toMatch(
				/\bnew Function\(|\beval\(/,
			);
	});
});
