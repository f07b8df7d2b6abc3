/**
 * The options that built-in labs have gained since release 0.7.0. At their defaults they change no event, so a lab
 * keeps its identity, and an assignment that does not use them holds the text that 0.7.0 can read. Pure.
 */

interface LaterOptions {
	/** Of the parameters and variants. */
	readonly names: readonly string[];
	/** Exactly as the lab's file has them. */
	readonly insertions: readonly string[];
}

const clockParameter = (title: string): string => `  - name: clock
    title: ${title}
    type: choice
    choices: [stopwatch, time-of-day]
    default: stopwatch
`;

const splitBrain: LaterOptions = {
	names: ["clock", "lease-and-a-jump"],
	insertions: [
		clockParameter("Clock for heartbeats and leases"),
		`, clock: "\${clock}"`,
		`  - id: lease-and-a-jump
    title: Lease that ends at a time of day, and a clock that jumps
    breaks: no-order-lost
    parameters: { tokens: ignored, guard: lease, think: 100ms, clock: time-of-day }
    story:
      - 5s clock server-2 +2s
`,
	],
};

const failureDetectors: LaterOptions = {
	names: ["clock", "dated-heartbeats"],
	insertions: [
		clockParameter("Clock for the age of a heartbeat (fixed, phi)"),
		`          clock: "\${clock}"\n`,
		`  - id: dated-heartbeats
    title: Heartbeats with a time of day, and a clock that jumps
    breaks: none-buried-alive
    parameters: { detector: fixed, clock: time-of-day }
    story:
      - 5s clock node-3 +2s
`,
	],
};

/**
 * A copy in which a user has edited one of the insertions stays as it is.
 * @param isUsed whether the reader of the lab needs this parameter or variant
 */
export function withoutLaterOptions(labText: string, isUsed: (name: string) => boolean = () => false): string {
	const options = [splitBrain, failureDetectors].find(({ insertions }) =>
		insertions.every((insertion) => labText.includes(insertion)),
	);
	if (options === undefined || options.names.some(isUsed)) return labText;
	return options.insertions.reduce((text, insertion) => text.replace(insertion, ""), labText);
}
