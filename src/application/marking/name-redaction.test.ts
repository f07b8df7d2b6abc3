import { expect, test } from "vitest";
import { createNameRedactor } from "./name-redaction.ts";

const author = { name: "José María Núñez", number: "0041001" };
const redact = createNameRedactor([author, { name: "Will Long", number: "" }, { name: "the leader", number: "" }]);

test.each([
	["// Author: José María Núñez (0041001)", "// Author: NAME (NAME)"],
	["nunez, jose: done", "NAME: done"],
	["jose.nunez@example.org", "NAME@example.org"],
	["const JoseNunez = 1;", "const NAME = 1;"],
	["Thanks to Will Long's idea", "Thanks to NAME's idea"],
	["It will long for the leader. Will it?", "It will long for the leader. Will it?"],
])("%s is shown as %s", (text, expected) => {
	expect(redact(text, author)).toBe(expected);
});
