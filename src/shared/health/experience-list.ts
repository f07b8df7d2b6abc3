/** Keeps what the user of a terminal had noticed at each time. Pure. */
import type { Experience } from "../narration/narration.ts";
import { countUntil } from "./count-until.ts";

/** Bounds the memory, because a session file can claim any number. Nothing is claimed about later times. */
const changesMax = 100_000;

export class ExperienceList {
	readonly #changes: { readonly atUs: number; readonly experience: Experience | undefined }[] = [];

	set(experience: Experience, atUs: number): void {
		const changes = this.#changes;
		if (changes.length > changesMax) return;
		if (changes.at(-1)?.atUs === atUs) changes.pop();
		if (JSON.stringify(changes.at(-1)?.experience) === JSON.stringify(experience)) return;
		changes.push({ atUs, experience: changes.length < changesMax ? experience : undefined });
	}

	at(atUs: number): Experience | undefined {
		return this.#changes[countUntil(this.#changes, atUs, (change) => change.atUs) - 1]?.experience;
	}
}
