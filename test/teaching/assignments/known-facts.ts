/** The model of what one teacher knows and wants. It shares no code with the merge, and knows no keys or editions. */
type Value = number | string | boolean | null;

interface Fact {
	value: Value;
	/** How often this teacher knows each value to have been given up. */
	readonly givenUp: Map<Value, number>;
}

const timesGivenUp = ({ givenUp }: Fact, value: Value): number => givenUp.get(value) ?? 0;

export class KnownFacts {
	#facts = new Map<string, Fact>();

	copy(): KnownFacts {
		const copy = new KnownFacts();
		copy.#facts = structuredClone(this.#facts);
		return copy;
	}

	get(name: string): Value {
		return this.#facts.get(name)?.value ?? null;
	}

	/** Without a value before, the fact is new. */
	set(name: string, value: Value): void {
		const fact = this.#facts.get(name) ?? { value, givenUp: new Map() };
		if (fact.value !== value) fact.givenUp.set(fact.value, timesGivenUp(fact, fact.value) + 1);
		this.#facts.set(name, { ...fact, value });
	}

	/** Like `set`, for a fact whose initial value is null: the first value counts as a change from null. */
	enter(name: string, value: Value): void {
		if (!this.#facts.has(name)) this.set(name, null);
		this.set(name, value);
	}

	/** @returns the names of the facts that both have changed */
	learn(other: KnownFacts, { prefersOther }: { readonly prefersOther: boolean }): readonly string[] {
		const disputed: string[] = [];
		for (const [name, theirs] of structuredClone(other.#facts)) {
			const mine = this.#facts.get(name) ?? theirs;
			const isMineOld = timesGivenUp(theirs, mine.value) > timesGivenUp(mine, mine.value);
			const isTheirsOld = timesGivenUp(mine, theirs.value) > timesGivenUp(theirs, theirs.value);
			const isDisputed = mine.value !== theirs.value && isMineOld === isTheirsOld;
			if (isDisputed) disputed.push(name);
			const [winner, loser] = (isDisputed ? prefersOther : isMineOld) ? [theirs, mine] : [mine, theirs];
			if (loser.value !== winner.value) loser.givenUp.set(loser.value, timesGivenUp(loser, loser.value) + 1);
			for (const [value, times] of loser.givenUp)
				winner.givenUp.set(value, Math.max(times, timesGivenUp(winner, value)));
			this.#facts.set(name, winner);
		}
		return disputed;
	}
}
