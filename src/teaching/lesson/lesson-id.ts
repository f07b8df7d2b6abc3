/** Derives a unique lesson id from the name of a teacher's lesson file. Pure. */

/** `Week 3.md` becomes `week-3`, or `week-3-2` if that is taken. */
export function lessonIdFor(fileName: string, takenIds: readonly string[]): string {
	const base =
		fileName
			.toLowerCase()
			.replace(/\.md$/, "")
			.replaceAll(/[^a-z0-9]+/g, "-")
			.replace(/^[^a-z]+|-$/g, "")
			.slice(0, 60) || "lesson";
	let id = base;
	for (let suffix = 2; takenIds.includes(id); suffix++) id = `${base}-${suffix}`;
	return id;
}
