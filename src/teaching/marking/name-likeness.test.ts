import { expect, test } from "vitest";
import { likeness, rateLikeness } from "./name-likeness.ts";

test.each([
	["Juergen Mueller", "Müller, Jürgen", "same"],
	["Soeren Gross", "Søren Groß", "same"],
	["Lukasz Aberg", "ÅBERG Łukasz", "same"],
	["Tom Vance", "Thomas Vance", "shortForm"],
	["Tom Vance", "Vance Thomas", "shortForm"],
	["T. Vance", "Vance, Thomas", "shortForm"],
	["Tina Vance", "Christina Vance", "shortForm"],
	["Bob Vance", "Robert Vance", "surname"],
	["Tina Vance", "Thomas Vance", "surname"],
	["Pepe García", "García López, José", "surname"],
	["Thomas Okoro", "Thomas Vance", "none"],
	["Thomas Okoro", "Vance Thomas", "none"],
	["Ben Thomas", "Thomas Vance", "none"],
	["Ana de Vries", "Jan de Jong", "none"],
	["Ana Maria Ruiz", "Eva Maria Holt", "none"],
	["?", "Thomas Vance", "none"],
] as const)("%s and %s have the likeness %s", (first, second, expected) => {
	expect([rateLikeness(first, second), rateLikeness(second, first)]).toEqual([likeness[expected], likeness[expected]]);
});
