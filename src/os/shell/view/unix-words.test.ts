import { expect, test } from "vitest";
import { unixCommands } from "../unix/commands/table.ts";
import { unixWords } from "./unix-words.ts";

test("completion knows exactly the commands of the Unix shell", () => {
	expect(unixWords.toSorted()).toEqual(unixCommands.map(({ word }) => word).sort());
});
