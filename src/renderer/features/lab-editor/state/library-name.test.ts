import { expect, test } from "vitest";
import { labTemplates } from "../../../../lab-editor/palette/templates.ts";
import { freeLabName, libraryName } from "./library-name.ts";

test.each(["week-3", "election-review", "week-facade"])("a lab is saved under the id %s of its author", (id) => {
	expect(libraryName({ id, title: "Load" })).toBe(id);
});

test.each(["", "my-lab", "my-lab-2", "my-lab-8f8527", ...labTemplates.map(({ id }) => id)])(
	"a lab with the id '%s' is saved under its title",
	(id) => {
		expect(libraryName({ id, title: "Load" })).toBe("Load");
	},
);

test("a new lab gets a title that no other lab or draft has, and an id with the same number", () => {
	const name = { id: "my-lab", title: "My lab" };
	expect(freeLabName(name, ["Load"])).toEqual(name);
	expect(freeLabName(name, ["My lab 2", "My lab"])).toEqual({ id: "my-lab-3", title: "My lab 3" });
});
