import { expect, test } from "vitest";
import { storageNameOf } from "./storage-name.ts";

// A page with another name would no longer find the work that students have stored.
test("the databases of the bare page, a course and a platform's account keep their released names", () => {
	const course = { id: "0123456789abcdef" };
	expect(storageNameOf(undefined, undefined)).toBe("quorate-library");
	expect(storageNameOf(course, undefined)).toBe("quorate-library 0123456789abcdef");
	expect(storageNameOf(course, "student1")).toBe("quorate-library 0123456789abcdef student1");
});
