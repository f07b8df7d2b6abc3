/** Files for tests of attachments, and what became of them in a session. */
import { sha256Hex } from "../../../src/main/files/hash.ts";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { fileDownloaded } from "../../../src/os/shell/fact-names.ts";
import { decode } from "../../../src/shared/codec.ts";
import { decodeRecord } from "../../../src/shared/events/event-record.ts";
import type { FactValue } from "../../../src/shared/fact.ts";

/** No valid text, and different for each seed. */
export const binaryFile = (length: number, seed = 1): Uint8Array =>
	Uint8Array.from({ length }, (_, index) => Math.imul(index + seed, 0x9e3779b1 + 2 * seed) >>> 24);

/** Enough of the hash to find one that was cut off. */
export const hashStartOf = (bytes: Uint8Array): string => sha256Hex(bytes).slice(0, 8);

/** The name and the hash of each file that the branch has downloaded. */
export function downloadsIn(path: string, { branch = 0, run = 0 } = {}): readonly (readonly [string, string])[] {
	const session = openSession(path, { run });
	try {
		const nameIndex = session.plan.names.indexOf(fileDownloaded);
		return [
			...session
				.events({ branch })
				.map(({ words, start }) => decodeRecord(words, start))
				.flatMap((event) => {
					if (typeof event === "string" || event.kind !== "factStated" || event.fields.name !== nameIndex) return [];
					const { name, content } = decode(event.body) as FactValue<typeof fileDownloaded>;
					return [[name, sha256Hex(content)] as const];
				}),
		];
	} finally {
		session.close();
	}
}
