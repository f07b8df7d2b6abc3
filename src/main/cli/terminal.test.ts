import type { WriteStream } from "node:tty";
import { expect, test } from "vitest";
import { Progress } from "./progress.ts";
import { Terminal } from "./terminal.ts";

function capture(use: (terminal: Terminal) => void, { isTTY = true } = {}): string {
	const written: Buffer[] = [];
	const write = (chunk: string | Uint8Array): number => written.push(Buffer.from(chunk));
	const stream = { isTTY, on: () => {}, write } as unknown as WriteStream;
	use(new Terminal(stream, stream, {}));
	return Buffer.concat(written).toString();
}

const foreign = "\x1b[31m\r\x07\x7f\u009b\u202e\u2067";
const escaped = String.raw`\u001b[31m\u000d\u0007\u007f\u009b\u202e\u2067`;

test("control characters are escaped on both streams, except line breaks and tabs", () => {
	expect(capture((terminal) => terminal.line(`${foreign}\t\r\né`))).toBe(`${escaped}\t\né\n`);
	expect(capture((terminal) => terminal.note(foreign))).toBe(`${escaped}\n`);
});

test("Quorate's own colours and cursor movements pass, but not the same ones in their text", () => {
	expect(capture((terminal) => terminal.write(terminal.style(foreign, "red", "bold")))).toBe(
		`\x1b[1m\x1b[31m${escaped}\x1b[39m\x1b[22m`,
	);
	expect(capture((terminal) => new Progress(terminal, "").showText(foreign))).toBe(`\r${escaped}\x1b[K`);
});

test("JSON keeps its values", () => {
	const value = { [foreign]: `\\${foreign}\r\n` };
	expect(JSON.parse(capture((terminal) => terminal.line(JSON.stringify(value))))).toEqual(value);
});

test("an export is escaped only for a terminal, also where its parts split a character", () => {
	const writeBytes = (terminal: Terminal): void => {
		for (const byte of Buffer.from(foreign)) terminal.writeExport(Uint8Array.of(byte));
	};
	expect(capture(writeBytes)).toBe(escaped);
	expect(capture(writeBytes, { isTTY: false })).toBe(foreign);
});
