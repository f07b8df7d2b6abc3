/**
 * The last hand-in that was saved of each work, within the caller's transaction. The table is created on first use
 * instead of by a migration, so that earlier releases can still share the library. Their deletes cascade to it.
 */
import { type LearnerView, type SavedHandIn, savedHandIn } from "../../../contract/progress-calls.ts";
import type { Database } from "../../database/database.ts";
import { findWork } from "./learner-tables.ts";

export function putHandIn(database: Database, learner: string, { work, savedMs, digest }: SavedHandIn): void {
	database.execute(`CREATE TABLE IF NOT EXISTS hand_ins (
		learner TEXT NOT NULL, work TEXT NOT NULL, saved_ms INTEGER NOT NULL, digest TEXT NOT NULL,
		PRIMARY KEY (learner, work), FOREIGN KEY (learner, work) REFERENCES works ON DELETE CASCADE
	) STRICT`);
	database.prepare("INSERT OR REPLACE INTO hand_ins VALUES (?, ?, ?, ?)").run(learner, work, savedMs, digest);
}

export function listHandIns(database: Database, learner: string): readonly SavedHandIn[] {
	if (database.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'hand_ins'").get() === undefined) return [];
	return database
		.prepare("SELECT work, saved_ms AS savedMs, digest FROM hand_ins WHERE learner = ?")
		.all(learner)
		.map((row) => savedHandIn.parse(row));
}

/** Records the hand-ins of `own` for the learner into whom their works were merged, unless that one has a later one. */
export function mergeHandIns(
	database: Database,
	handIns: readonly SavedHandIn[],
	{ own, merged }: Record<"own" | "merged", LearnerView>,
): void {
	for (const { work: ownWork, assignment, student } of own.works) {
		const handIn = handIns.find(({ work }) => work === ownWork);
		const work = findWork(merged, assignment, student)?.work;
		if (handIn === undefined || work === undefined) continue;
		const known = listHandIns(database, merged.id).find((other) => other.work === work);
		if (known === undefined || known.savedMs < handIn.savedMs) putHandIn(database, merged.id, { ...handIn, work });
	}
}
