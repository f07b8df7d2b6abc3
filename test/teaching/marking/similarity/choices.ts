/** Seeded choices of a made-up student. */
import { createHash } from "node:crypto";

export class Choices {
	readonly #seed: string;
	#count = 0;

	constructor(seed: string) {
		this.#seed = seed;
	}

	/** From 0 to below 1. */
	ratio(): number {
		return (
			createHash("sha1")
				.update(`${this.#seed} ${this.#count++}`)
				.digest()
				.readUInt32BE() /
			2 ** 32
		);
	}

	chance(ratio: number): boolean {
		return this.ratio() < ratio;
	}

	/** Students favour the obvious: each option is half as likely as the one before it, so the first gets over 50%. */
	usual<Option>(...options: readonly Option[]): Option {
		for (;;) for (const option of options) if (this.chance(0.5)) return option;
	}

	any<Option>(options: readonly Option[]): Option {
		return options[Math.floor(this.ratio() * options.length)] as Option;
	}

	maybe(ratio: number, text: string): string {
		return this.chance(ratio) ? text : "";
	}

	shuffled<Item>(items: readonly Item[]): Item[] {
		const ranked = items.map((item) => ({ item, rank: this.ratio() }));
		return ranked.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
	}
}
