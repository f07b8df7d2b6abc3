import { expect, test } from "vitest";

const tables = import.meta.glob<string>("./*/*strings.ts", { query: "?raw", import: "default", eager: true });

// A lesson can show any view, also before its run starts or while a prediction locks the playback.
test("no view tells the student to play, step or start the run", () => {
	const advice = /["`][^"`\n]*\b(?:(?:play|step|start|continue) (?:the|a) run|(?:press|select) (?:play|step))\b.*/gi;
	expect(Object.keys(tables)).toContain("./parts/strings.ts");
	expect(Object.values(tables).flatMap((source) => source.match(advice) ?? [])).toEqual([]);
});
