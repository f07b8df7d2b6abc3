/**
 * Copies unfinished notes and files to local storage, which outlasts a killed application. All windows share that storage, so each
 * session has its own entry, and a window touches only the entries of its own drafts. No rendering.
 */
import { z } from "zod";

const draftSchema = z.object({
	session: z.string(),
	subject: z.object({ wallMs: z.number(), eventIndex: z.number(), text: z.string() }).nullable(),
	text: z.string(),
	/** Set if the text is no note, but a file in the one computer's editor. The user began with this version of it. */
	file: z.object({ laptop: z.number(), path: z.string(), version: z.string() }).optional(),
	/** The learner who has typed it, unless they have no name. */
	owner: z.string().optional(),
});

export type Draft = Readonly<z.infer<typeof draftSchema>>;

const keyPrefix = "quorate.noteDrafts ";
const keyOf = (session: string): string => keyPrefix + session;

export const draftBackup = {
	/** The sessions that have an entry. */
	listSessions(): readonly string[] {
		try {
			return Object.keys(localStorage).flatMap((key) => (key.startsWith(keyPrefix) ? key.slice(keyPrefix.length) : []));
		} catch {
			return [];
		}
	},

	/** Empty if the entry is missing or unreadable. */
	read(session: string): readonly Draft[] {
		try {
			return z.array(draftSchema).parse(JSON.parse(localStorage.getItem(keyOf(session)) ?? "[]"));
		} catch {
			return [];
		}
	},

	/** @param drafts none removes the entry */
	write(session: string, drafts: readonly Draft[]): void {
		try {
			if (drafts.length === 0) localStorage.removeItem(keyOf(session));
			else localStorage.setItem(keyOf(session), JSON.stringify(drafts));
		} catch {
			// If the storage is full, the draft still lasts as long as its window.
		}
	},
};
