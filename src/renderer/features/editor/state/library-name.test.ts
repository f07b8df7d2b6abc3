import { expect, test } from "vitest";
import { labTemplates } from "../../../../application/lab-editor/palette/templates.ts";
import { freeTitle, libraryName, newLabId } from "./library-name.ts";

test.each(["week-3", "election-review", "week-facade"])("a lab is saved under the id %s of its author", (id) => {
	expect(libraryName({ id, title: "Load" })).toBe(id);
});

test.each(["", "my-lab", "web-service"])("a lab with the id '%s' is saved under its title", (id) => {
	expect(libraryName({ id, title: "Load" })).toBe("Load");
});

test.each(labTemplates)("labs from the template $id have distinct ids, and are saved under their title", ({ id }) => {
	expect(new Set([newLabId(id), newLabId(id), newLabId(id)]).size).toBeGreaterThan(1);
	expect(libraryName({ id: newLabId(id), title: "Load" })).toBe("Load");
});

test("a new lab gets a title that no other lab or draft has", () => {
	expect(freeTitle("My lab", ["Load"])).toBe("My lab");
	expect(freeTitle("My lab", ["My lab 2", "My lab"])).toBe("My lab 3");
});
