/**
 * Generates valid WebAssembly programs that always end, and leave their results in memory. No result depends on the
 * bits of a NaN, which are the one thing that instrumenting may change.
 */
import { Philox, wordToIntBelow } from "../../../src/core/random.ts";
import { buildModule, type FunctionSource } from "./wasm-builder.ts";

export type DrawBelow = (bound: number) => number;

export function drawsOf(seed: number): DrawBelow {
	const philox = new Philox(seed);
	let count = 0;
	return (bound) => {
		philox.draw(count++, 0, 0, 0);
		return wordToIntBelow(philox.w0, bound);
	};
}

const functionCount = 4;
const nestingMax = 3;
/** Two integer parameters, a float of each type, and a counter for each level of loops. */
const locals = `fF${"i".repeat(nestingMax + 1)}`;
const localIndices = { f32: 2, f64: 3, firstCounter: 4 } as const;

/** Writes one function, which calls only later ones. */
class FunctionGenerator {
	readonly #below: DrawBelow;
	readonly #position: number;

	constructor(below: DrawBelow, position: number) {
		this.#below = below;
		this.#position = position;
	}

	source(): FunctionSource {
		return { type: "ii:i", locals, code: `${this.#statements(nestingMax)} ${this.#integer(2)}` };
	}

	#word(words: string): string {
		const choices = words.split(" ");
		return choices[this.#below(choices.length)] as string;
	}

	#oneOf(...choices: readonly (() => string)[]): string {
		return (choices[this.#below(choices.length)] as () => string)();
	}

	#address(): string {
		return `${this.#integer(1)} i32.const 255 i32.and`;
	}

	#call(depth: number): string {
		const callee = this.#position + 1 + this.#below(2);
		if (callee >= functionCount) return "call $sched_yield";
		const call = this.#below(2) === 0 ? `call $f${callee}` : `i32.const ${callee} call_indirect ii:i`;
		return `${this.#integer(depth)} ${this.#integer(depth)} ${call}`;
	}

	#integer(depth: number): string {
		if (depth === 0)
			return this.#oneOf(
				() => `i32.const ${this.#below(2 ** (1 + this.#below(32)))}`,
				() => `local.get ${this.#below(2)}`,
				() => `global.get ${this.#below(2)}`,
			);
		const operand = (): string => this.#integer(this.#below(depth));
		const type = this.#below(2) === 0 ? "f32" : "f64";
		return this.#oneOf(
			() => `${operand()} ${operand()} i32.${this.#word("add sub mul xor rotl lt_s add sub mul xor or rem_u")}`,
			() => `${operand()} i64.extend_i32_s i64.const -98765432109876 i64.mul i32.wrap_i64`,
			() => `${operand()} i32.const 255 i32.and i32.load`,
			() => `${operand()} if :i ${operand()} else ${operand()} end`,
			() => `${operand()} block i:ii ${operand()} ${operand()} br_if 0 i32.eqz end i32.sub`,
			() => `${this.#float(type, depth)} ${this.#float(type, depth)} ${type}.${this.#word("lt eq ne")}`,
			// i32.trunc_sat_f64_s
			() => `${this.#float("f64", depth)} 0xfc 0x02`,
			() => `i32.const ${this.#below(3)} memory.grow memory.size i32.add`,
			() => this.#call(depth - 1),
		);
	}

	#float(type: "f32" | "f64", depth: number): string {
		if (depth === 0)
			return this.#oneOf(
				() => `${type}.const ${this.#word("0 -0 1.5 -7.25 1e30 Infinity NaN")}`,
				() => `local.get ${localIndices[type]}`,
				() => `${this.#integer(0)} ${type}.convert_i32_s`,
			);
		const operand = (): string => this.#float(type, depth - 1);
		return this.#oneOf(
			() => `${operand()} ${operand()} ${type}.${this.#word("add sub mul div min max")}`,
			() => `${operand()} ${type}.${this.#word("sqrt floor nearest neg abs")} local.tee ${localIndices[type]}`,
			() =>
				type === "f32"
					? `${this.#float("f64", depth - 1)} f32.demote_f64`
					: `${this.#float("f32", depth - 1)} f64.promote_f32`,
		);
	}

	#statements(depth: number): string {
		return Array.from({ length: 2 + this.#below(3) }, () => this.#statement(depth)).join("\n");
	}

	#statement(depth: number): string {
		const simple = [
			() => `${this.#integer(2)} local.set ${this.#below(2)}`,
			() => `${this.#integer(2)} global.set ${this.#below(2)}`,
			() => `${this.#address()} ${this.#integer(2)} i32.store`,
			() => `${this.#address()} ${this.#address()} ${this.#address()} memory.${this.#word("copy fill")}`,
		];
		if (depth === 0) return this.#oneOf(...simple);
		const inner = (): string => this.#statements(this.#below(depth));
		const counter = localIndices.firstCounter + depth;
		const repeat = `local.get ${counter} i32.const 1 i32.sub local.tee ${counter} br_if 0`;
		return this.#oneOf(
			...simple,
			() => `i32.const ${1 + this.#below(3)} local.set ${counter} loop ${inner()} ${repeat} end`,
			() => `${this.#integer(1)} if ${inner()} else ${inner()} end`,
			() => `block block ${this.#integer(1)} i32.const 3 i32.and br_table 0,1,0 end ${inner()} end`,
			() => `${this.#integer(1)} i32.eqz if ${this.#integer(1)} return drop drop end`,
		);
	}
}

export function randomModule(below: DrawBelow): Uint8Array<ArrayBuffer> {
	const table = Array.from({ length: functionCount }, (_, position) => `f${position}`);
	const generated = table.map((name, position) => [name, new FunctionGenerator(below, position).source()]);
	return buildModule({
		pages: { initial: 1, maximum: 3 },
		globals: "ii",
		data: { 0: Uint8Array.from({ length: 256 }, () => below(256)) },
		table,
		start: "prepare",
		functions: {
			prepare: "i32.const 11 global.set 0 i32.const -5 global.set 1",
			_start: `
				i32.const 600 i32.const 3 i32.const 1000 call $f0 i32.store
				i32.const 604 global.get 0 i32.store
				i32.const 608 global.get 1 i32.store`,
			...Object.fromEntries(generated),
		},
	});
}
