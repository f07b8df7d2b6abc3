import { expect, test } from "vitest";
import { libraryName } from "./library-name.ts";

test("a lab is saved under the id that its author chose", () => {
	expect(libraryName({ id: "week-3", title: "Load" })).toBe("week-3");
});

test.each(["", "my-lab", "web-service"])("a lab with the id '%s' is saved under its title", (id) => {
	expect(libraryName({ id, title: "Load" })).toBe("Load");
});
