import { expect, test } from "vitest";
import { commandsBeforeLast } from "./run-commands.ts";

const command = (atUs: number, line: string) => ({ atUs, line });

test("undo drops the last command and keeps the others at the same time", () => {
	expect(commandsBeforeLast([command(5, "crash a"), command(9, "crash b"), command(9, "cut a b")], [])).toEqual({
		atUs: 9,
		lines: ["crash b"],
	});
	expect(commandsBeforeLast([command(5, "crash a")], [])).toEqual({ atUs: 5, lines: [] });
	expect(commandsBeforeLast([], [])).toBeNull();
});

test("undo sees commands that are not in the session file yet", () => {
	expect(commandsBeforeLast([command(5, "crash a")], [command(9, "crash b")])).toEqual({ atUs: 9, lines: [] });
	expect(commandsBeforeLast([command(9, "crash a")], [command(9, "crash a"), command(9, "crash b")])).toEqual({
		atUs: 9,
		lines: ["crash a"],
	});
	expect(commandsBeforeLast([command(9, "crash a"), command(9, "crash b")], [command(9, "crash b")])).toEqual({
		atUs: 9,
		lines: ["crash a"],
	});
});
