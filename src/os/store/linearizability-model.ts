/** The calls of one key's history, and what each call requires of a single copy and does to it. Pure. */

/** The value that a change replaced; undefined: unknown. It shows a lost write even if no client reads the key. */
interface Found {
	readonly found?: string | null | undefined;
}

/** Values are texts (their canonical encoding); null: the key is absent. */
export type RegisterOperation =
	| { readonly kind: "read"; readonly value: string | null }
	| ({ readonly kind: "write"; readonly value: string | null } & Found)
	/** `succeeded` undefined: there was no answer. */
	| ({
			readonly kind: "swap";
			readonly expected: string | null;
			readonly value: string;
			readonly succeeded: boolean | undefined;
	  } & Found);

export interface Call {
	readonly operation: RegisterOperation;
	readonly calledUs: number;
	/** Infinity: there was no answer; it may have taken effect at any later time, or never. */
	readonly answeredUs: number;
}

/** A call as a guarded assignment. An undefined field means no condition or no assignment. */
export interface Effect<Value = string | null> {
	/** Position of the call in the history. */
	readonly index: number;
	readonly calledUs: number;
	readonly answeredUs: number;
	/** The value that the key must have. */
	readonly requires: Value | undefined;
	/** A value that the key must not have. */
	readonly excludes: Value | undefined;
	readonly writes: Value | undefined;
	/** The call may have had no effect. */
	readonly isOptional: boolean;
}

export function isAnswered({ answeredUs }: Pick<Call, "answeredUs">): boolean {
	return answeredUs < Number.POSITIVE_INFINITY;
}

function guardedAssignment(operation: RegisterOperation): Pick<Effect, "requires" | "excludes" | "writes"> {
	switch (operation.kind) {
		case "read":
			return { requires: operation.value, excludes: undefined, writes: undefined };
		case "write":
			return { requires: operation.found, excludes: undefined, writes: operation.value };
		case "swap": {
			const { expected, found, succeeded, value } = operation;
			if (succeeded === false) return { requires: found, excludes: expected, writes: undefined };
			// A swap that succeeded on a value other than the expected one gets a condition that no value meets.
			return {
				requires: expected,
				excludes: found === undefined || found === expected ? undefined : expected,
				writes: value,
			};
		}
	}
}

/** A read without an answer is left out, because it proves nothing. A swap without a result counts as unanswered. */
export function effectsOf(calls: readonly Call[]): readonly Effect[] {
	return calls
		.map(({ operation, calledUs, answeredUs: endUs }, index): Effect => {
			const answeredUs =
				operation.kind === "swap" && operation.succeeded === undefined ? Number.POSITIVE_INFINITY : endUs;
			const { requires, excludes, writes } = guardedAssignment(operation);
			return { index, calledUs, answeredUs, requires, excludes, writes, isOptional: !isAnswered({ answeredUs }) };
		})
		.filter((effect) => isAnswered(effect) || effect.writes !== undefined);
}
