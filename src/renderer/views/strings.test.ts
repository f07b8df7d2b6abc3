import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const tables = globSync("src/{renderer/views/*,os/*/view,shared/view}/*strings.ts");

// A lesson can show any view, also before its run starts or while a prediction locks the playback.
test("no view tells the student to play, step or start the run", () => {
	const advice = /["`][^"`\n]*\b(?:(?:play|step|start|continue) (?:the|a) run|(?:press|select) (?:play|step))\b.*/gi;
	expect(tables).toContain(join("src/renderer/views/parts/strings.ts"));
	expect(tables).toContain(join("src/os/raft/view/strings.ts"));
	expect(tables.flatMap((path) => readFileSync(path, "utf8").match(advice) ?? [])).toEqual([]);
});
