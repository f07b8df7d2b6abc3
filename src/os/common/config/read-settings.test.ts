import { describe, expect, test } from "vitest";
import type { PlainValue } from "../../../shared/codec.ts";
import { SettingErrors } from "../../../shared/lab/lab-context.ts";
import type { Setting } from "../../../shared/lab/settings.ts";
import { registry } from "../../registry.ts";
import { readSettings } from "./read-settings.ts";

const texts = { label: "Label", help: "Help." };
const settings = [
	{ key: "target", ...texts, type: { kind: "node" }, isRequired: true },
	{ key: "wait", ...texts, type: { kind: "duration", from: "1ms", to: "1min" }, default: "2s" },
	{ key: "share", ...texts, type: { kind: "number", from: 0, to: 1, allowsOff: true }, default: 0.8 },
	{ key: "servers", ...texts, type: { kind: "servers" }, default: "web-*" },
	{ key: "rack", ...texts, type: { kind: "text" } },
] as const satisfies readonly Setting[];

test("values have the declared type, or their default", () => {
	const read = (config: PlainValue) => readSettings("demo", settings, config).values;
	expect(read({ target: "a" })).toEqual({
		target: "a",
		wait: 2_000_000,
		share: 0.8,
		servers: ["web-*"],
		rack: undefined,
	});
	expect(read({ target: "a", wait: 1_500, share: "10%", rack: "r" })).toMatchObject({
		wait: 1_500,
		share: 0.1,
		rack: "r",
	});
	expect(read({ target: "a", wait: null, share: "off" })).toMatchObject({ wait: 2_000_000, share: undefined });
});

test("the config names a duration with its unit, and has a boolean for a choice of on and off", () => {
	const declaration = [
		{ key: "wait", ...texts, type: { kind: "duration", from: "1ms" }, default: "2s" },
		{ key: "sync", ...texts, type: { kind: "choice", choices: ["on", "off"] }, default: "on" },
		{ key: "sticky", ...texts, type: { kind: "choice", choices: ["off", "cookie"] }, default: "off" },
	] as const satisfies readonly Setting[];
	const read = (given: PlainValue) => readSettings("demo", declaration, given);
	expect(read(null).config).toEqual({ waitUs: 2_000_000, sync: true, sticky: "off" });
	expect(read({ sync: "off" }).config.sync).toBe(false);
	expect(read({ sync: "off" }).values).toEqual({ wait: 2_000_000, sync: "off", sticky: "off" });
});

test("every invalid value, unknown node and unknown key is reported with its path", () => {
	const nodes = ["self", "web-1"].map((name) => ({ name, role: "node", services: [] }));
	const config = { wait: "soon", share: 2, servers: ["web-1", "db-*"], colour: "red" };
	let paths: unknown;
	try {
		readSettings("demo", settings, config, { self: "self", nodes, untilUs: 1, remark: () => {} });
	} catch (error) {
		if (error instanceof SettingErrors) paths = error.errors.map(({ problem }) => problem.path);
	}
	expect(paths).toEqual([["target"], ["wait"], ["share"], ["servers", 1], ["colour"]]);
});

describe("the registered services", () => {
	// Users never write the config of these two: the lab compiler and `quorate test --bin` generate it.
	const declarations = [...registry.values()].filter(({ name }) => name !== "program" && name !== "process");

	test("declare settings with unique keys, a label, a help sentence, and two to four basic ones", () => {
		for (const { name, settings = [] } of declarations) {
			expect(registry.get(name)?.settings, name).toBeDefined();
			expect(new Set(settings.map(({ key }) => key.toLowerCase())).size, name).toBe(settings.length);
			for (const { key, label, help } of settings)
				expect(`${label}: ${help}`, `${name}.${key}`).toMatch(/^[A-Z].*: [A-Z].*\.$/);
			const basicCount = settings.filter(({ isBasic }) => isBasic).length;
			expect(basicCount, name).toBeGreaterThanOrEqual(Math.min(2, settings.length));
			expect(basicCount, name).toBeLessThanOrEqual(4);
		}
	});

	test("work with their defaults, and reject an invalid value of each declared setting", () => {
		for (const { name, settings = [], configure } of declarations) {
			const required = Object.fromEntries(
				settings.filter(({ isRequired }) => isRequired).map(({ key }) => [key, "other"]),
			);
			expect(() => configure(required), name).not.toThrow();
			for (const { key } of settings)
				expect(() => configure({ ...required, [key]: [[]] })).toThrow(`${name}: ${key} must be`);
		}
	});
});
