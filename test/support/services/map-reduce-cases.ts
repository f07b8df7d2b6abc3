/** Generated texts and programs for `mapreduce`. scripts/record-mapreduce.ts records their results under CPython. */
import { join } from "node:path";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { sha256Hex } from "../../../src/main/files/hash.ts";

export const recordedCaseCount = 200;
export const recordingPath = join(import.meta.dirname, "../../fixtures/mapreduce/expected.json");
export const blockBytes = 16_384;

const mapperOf = (body: string): string => `import os, sys, zlib
name = os.path.basename(os.environ["mapreduce_map_input_file"])
for line in sys.stdin:
    if line.startswith("!"):
        print("alarm in", name, ascii(line[:30]), file=sys.stderr)
    ${body}
`;
const reducerOf = (summary: string): string => `import sys, zlib
from itertools import groupby
for key, lines in groupby(sys.stdin, lambda line: line.removesuffix("\\n").partition("\\t")[0]):
    values = [line.removesuffix("\\n").partition("\\t")[2] for line in lines]
    print(key, ${summary}, sep="\\t")
`;
/** It depends on the order of the values. */
const checksumReducer = reducerOf('len(values), zlib.crc32("|".join(values).encode())');

export const wordCount = {
	"mapper.py": mapperOf('for word in line.split(): print(word, 1, sep="\\t")'),
	"reducer.py": reducerOf("sum(map(int, values))"),
};

const programs = [
	wordCount,
	// Each line arrives whole and unchanged, and with its file's name.
	{
		"mapper.py": mapperOf('print(len(line) % 50, name, zlib.crc32(line.encode()), sep="\\t")'),
		"reducer.py": checksumReducer,
	},
	// Lines without a tab or a line end, empty keys, and keys with a carriage return or a byte order mark.
	{ "mapper.py": mapperOf("sys.stdout.write(line)"), "reducer.py": checksumReducer },
] as const;

const words = [
	"the",
	"the",
	"rack",
	"fire",
	"a",
	"ab",
	"Ab",
	"é",
	"книга",
	"日本語",
	"🔥",
	"\ufeffmark",
	"\uffee",
	"x\ry",
];

function randomLine(choices: Choices, wordCount: number): string {
	const word = (): string => (choices.below(4) === 0 ? `w${choices.below(300)}` : choices.pick(words));
	const line = Array.from({ length: wordCount }, () => word() + choices.pick([" ", " ", " ", "\t", ""])).join("");
	return choices.below(200) === 0 ? `!${line}` : line;
}

function randomText(choices: Choices, bytesMin: number): Buffer {
	const lineEnds = choices.pick([["\n"], ["\r\n"], ["\r\n"], ["\n", "\r\n"]]);
	let text = Buffer.from(choices.pick(["", "\ufeff"]));
	const append = (piece: string): void => {
		text = Buffer.concat([text, Buffer.from(piece)]);
	};
	while (text.length < bytesMin) {
		const room = blockBytes - (text.length % blockBytes);
		// The line end lies just before, on or after the edge of a block.
		if (room < 100 && choices.below(2) === 0) append("z".repeat(Math.max(0, room - choices.below(4))));
		else append(randomLine(choices, choices.below(1_500) === 0 ? 9_000 : choices.below(12)));
		append(choices.pick(lineEnds));
	}
	if (choices.below(2) === 0) append(randomLine(choices, 1));
	return text;
}

export function mapReduceCase(seed: number) {
	const choices = new Choices(seed);
	const otherSizes = Array.from({ length: choices.below(3) }, () => choices.pick([0, 50, blockBytes, 40_000]));
	const sizes = choices.shuffle([blockBytes + choices.below(5 * blockBytes), ...otherSizes]);
	return {
		programs: programs[seed % programs.length]!,
		texts: Object.fromEntries(sizes.map((size, index) => [`text${index}.txt`, randomText(choices, size)])),
		options: choices.pick(["", "", "-r 1 ", "-r 8 "]),
	};
}

/** The number of lines, and a hash that does not depend on their order. */
export function digestOfLines(output: Uint8Array): string {
	const lines =
		Buffer.from(output)
			.toString("latin1")
			.match(/[^\n]*\n|[^\n]+/g) ?? [];
	return `${lines.length} ${sha256Hex(Buffer.from(lines.toSorted().join(""), "latin1")).slice(0, 16)}`;
}
