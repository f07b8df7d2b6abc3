/** The outcome of the test of a program or a design. Types only. */

export interface TestVerdict {
	/** Only `passed` counts. `incomplete` (cancelled, or a bug in Quorate) says nothing about the program. */
	readonly status: "passed" | "failed" | "overLimit" | "undecided" | "incomplete";
	/** One sentence. */
	readonly summary: string;
	/** What happened, with nodes, values and times; for a pass, the faults that occurred. May be empty. */
	readonly explanation: string;
	/** The seed that failed or did not finish. */
	readonly seed: number | null;
	/** Scenario lines that repeat the failure with this seed. */
	readonly commands: readonly string[];
	/** For a failure in a run: a line for each fault that it needs, the scenario's included, and notes on them. */
	readonly cause?: { readonly faults: readonly string[]; readonly notes: readonly string[] };
	/** Set for a design that was not refused. `diagnosis` says what its failure shows about it, and may be empty. */
	readonly design?: {
		readonly cost: number;
		readonly budget: number;
		readonly levelsPassed: number;
		readonly diagnosis: string;
	};
}
