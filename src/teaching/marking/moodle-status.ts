/**
 * Reads the status cell of a Moodle grading worksheet. Moodle joins its parts with " - ": first the state of the
 * submission, then the lateness if there is one. The lateness already allows for extensions granted in Moodle. Pure.
 *
 *     Submitted for grading - 6 days 2 hours late - Graded
 *     Draft (not submitted)
 *     No submission - Assignment is overdue by: 3 days
 *
 * @source Moodle, `col_status` in mod/assign/gradingtable.php and `format_time` in lib/moodlelib.php
 */

export interface MoodleStatus {
	/** `submitted` also stands for a state in a language that is not known here. */
	readonly state: "submitted" | "draft" | "none";
	/** Null if the submission is not late. `seconds` is null if the units are in a language that is not known here. */
	readonly late: { readonly text: string; readonly seconds: number | null } | null;
}

const statusHeading =
	/^(status|statut|stato|estado|estatus|estat|stav|stan|tila|durum|статус|状态|狀態|ステータス|trạng thái)$/;
const draftPattern = /^(draft|entwurf|brouillon|borrador|bozza|rascunho|kladwerk|esborrany|草稿|下書き)/i;
const noSubmissionPattern = /^(no submission|no attempt|keine abgabe|pas de travail remis|sin entrega)/i;

/** False in a language that is not known here. */
export const isSubmittedInMoodle = (cell: string): boolean =>
	/^(submitted|zur bewertung abgegeben|remis|enviado)/i.test(cell.trim());

export const daySeconds = 86_400;

/** English, German, French, Spanish, Portuguese, Italian and Dutch. */
const units: readonly (readonly [pattern: RegExp, seconds: number])[] = [
	[/^(years?|jahre?|ans?|années?|años?|anos?|ann[oi]|jaar|jaren)$/, 365 * daySeconds],
	[/^(days?|tage?|jours?|días?|dias?|giorn[oi]|dag|dagen)$/, daySeconds],
	[/^(hours?|stunden?|heures?|horas?|or[ae]|uur|uren)$/, 3_600],
	[/^min/, 60],
	[/^(s$|se[ckg])/, 1],
];

/** @returns -1 if no heading is known to mean "Status" */
export const findStatusColumn = (header: readonly string[]): number =>
	header.findIndex((heading) => statusHeading.test(heading.trim().normalize("NFC").toLowerCase()));

function parseSeconds(text: string): number | null {
	let seconds = 0;
	for (const [, amount, word = ""] of text.toLowerCase().matchAll(/(\d+)\s*(\p{L}*)/gu)) {
		const unit = units.find(([pattern]) => pattern.test(word));
		if (unit === undefined) return null;
		seconds += Number(amount) * unit[1];
	}
	return seconds;
}

/**
 * The date in "Extension granted until: Friday, 15 January 2027, 11:59 PM", in the language of the worksheet. No other
 * part of a status has a year.
 */
export const findMoodleExtension = (cell: string): string | undefined =>
	cell
		.split(/\s-(?:\s|$)/)
		.find((part) => /\d{4}/.test(part))
		?.replace(/^[^:：\d]*[:：]/, "")
		.trim();

export function parseMoodleStatus(cell: string): MoodleStatus {
	const [state = "", second = ""] = cell
		.normalize("NFC")
		.split(/\s-(?:\s|$)/)
		.map((part) => part.trim());
	if (noSubmissionPattern.test(state)) return { state: "none", late: null };
	// "Overdue by:" and "Extension granted until:" have digits too, but also a colon or a year.
	const isLate = /\d/.test(second) && !/[:：]|\d{4}/.test(second);
	return {
		state: draftPattern.test(state) ? "draft" : "submitted",
		late: isLate ? { text: second, seconds: parseSeconds(second) } : null,
	};
}
