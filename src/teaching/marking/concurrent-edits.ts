/**
 * Three-way merge of a teacher's mark (points, ticks, comment and cells of custom spreadsheet columns) that two writers edited
 * concurrently in one marking folder. The folder `merge` merges another computer's marks. Pure.
 */
import { areSameTicks, formatTicks, selectTicks } from "./criteria.ts";
import { givesPoints, type MarkEdit, type MarkValue } from "./records.ts";

const separator = " / ";

/**
 * On a conflict, joins both texts with the separator. A later edit by the same editor replaces only that editor's part.
 */
function keepBothTexts(
	current: string,
	{ before, after }: { readonly before: string; readonly after: string },
): string {
	if (current === before) return after;
	if (after === before || current.endsWith(`${separator}${after}`)) return current;
	if (after.includes(current)) return after;
	const otherEditorsText = current.endsWith(`${separator}${before}`)
		? current.slice(0, -separator.length - before.length)
		: current;
	return after === "" ? otherEditorsText : `${otherEditorsText}${separator}${after}`;
}

/** Merges each criterion by itself, so an editor changes only those that they ticked or unticked. */
function mergeTicks(current: MarkValue, { before, after }: Omit<MarkEdit, "target">): MarkValue["ticks"] {
	if (areSameTicks(after.ticks, before.ticks)) return current.ticks;
	if (areSameTicks(current.ticks, before.ticks) || current.ticks === undefined) return after.ticks;
	const has = ({ ticks }: MarkValue, index: number): boolean => ticks?.includes(index) === true;
	return selectTicks((index) => has(has(after, index) === has(before, index) ? current : after, index));
}

/** The mark's cell in a column that the teacher added to the spreadsheet. */
export const extraCell = ({ extra }: MarkValue, name: string): string =>
	extra.find(({ column }) => column === name)?.cell ?? "";

export function mergeEdit(
	current: MarkValue,
	{ before, after }: Omit<MarkEdit, "target">,
): { readonly value: MarkValue; readonly conflicts: readonly string[] } {
	const points = after.points === before.points ? current.points : after.points;
	const comment = keepBothTexts(current.comment, { before: before.comment, after: after.comment });
	const extra = [...new Set([...current.extra, ...after.extra].map(({ column }) => column))]
		.map((column) => ({
			column,
			cell: keepBothTexts(extraCell(current, column), {
				before: extraCell(before, column),
				after: extraCell(after, column),
			}),
		}))
		.filter(({ cell }) => cell !== "");
	const conflicts: string[] = [];
	if (![null, before.points, points].includes(current.points))
		conflicts.push(`The points were set to ${current.points} elsewhere. Now they are ${points ?? "removed"}.`);
	if (comment !== current.comment && comment !== after.comment)
		conflicts.push("The comment was also changed elsewhere. Both texts are kept.");
	const ticks = mergeTicks(current, { before, after });
	const changesTicks = !areSameTicks(after.ticks, before.ticks);
	const isTickedElsewhere = !areSameTicks(current.ticks, before.ticks) && !areSameTicks(current.ticks, after.ticks);
	if (changesTicks && isTickedElsewhere)
		conflicts.push(`The criteria were also ticked elsewhere. Together, the ticks are: ${formatTicks(ticks)}.`);
	if (points !== null && (after.points === before.points ? changesTicks : isTickedElsewhere))
		conflicts.push(`This answer has both ticks and points of its own. The points count: ${points}.`);
	// The basis belongs to the points and ticks: it changes with them, or when the teacher keeps them after a review.
	const isReviewed = after.points === points && JSON.stringify(after.basis) !== JSON.stringify(before.basis);
	const { basis } = after.points !== before.points || isReviewed ? after : current;
	const value = { points, comment, extra, ...(ticks !== undefined && { ticks }) };
	return { value: { ...value, ...(givesPoints(value) && basis !== undefined && { basis }) }, conflicts };
}
