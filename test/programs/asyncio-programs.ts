/** The programs of test/fixtures/asyncio, and what CPython printed for each. record.py there says how to add one. */
import { readdirSync, readFileSync } from "node:fs";

const folder = new URL("../fixtures/asyncio/", import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, folder), "utf8");

const paths = readdirSync(folder).filter((name) => name.endsWith(".py") && name !== "record.py");

export const asyncioFiles = Object.fromEntries(paths.map((path) => [path, read(path)]));
export const asyncioImports = `import asyncio, ${paths.map((path) => path.replace(".py", "")).join(", ")}`;

/** By `module.function`. */
export const cpythonOutputs: { readonly [program: string]: readonly string[] } = JSON.parse(
	read("expected.json"),
).outputs;
