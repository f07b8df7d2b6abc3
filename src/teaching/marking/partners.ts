/**
 * Decides whether the partners that a hand-in names count. Anybody can type a name, so the roster (class list), the
 * platform or the teacher must confirm the group. With an older key, an unconfirmed partner counts and is flagged. Pure.
 */
import { joinWithAnd } from "../../shared/command/wording.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { assignmentLimits } from "../assignment/assignment.ts";
import { type AttributedUpload, type Member, resolveStudent } from "./authorship.ts";
import { isUploaderName, normalisedWords } from "./names.ts";
import { type Decision, groupOf, type MarkingRecords, type Student } from "./records.ts";
import { decisionsOf } from "./rules.ts";
import { numbersAgree } from "./student-numbers.ts";

/** A partner whom neither the roster nor the platform confirms, or about whom the teacher has decided. */
export interface PartnerClaim {
	readonly author: Student;
	readonly partner: Student;
	readonly state: "unconfirmed" | "accepted" | "rejected";
	/** Why the group is not confirmed, and what follows. It names nobody. */
	readonly explanation: string;
}

const pairKey = (students: readonly Student[]): string =>
	students
		.map(({ id }) => id)
		.sort()
		.join(" ");

/**
 * The uploader; without one, the student whose number decided the seeds, or else the first name. Undefined if the
 * platform or the teacher has named the whole group.
 */
function findAuthor({ group, uploader, result, isGroupFolder }: AttributedUpload): Member | undefined {
	const candidates = isGroupFolder ? [] : group.filter(({ role }) => role === "author");
	const typedNumber = result?.student.number ?? "";
	return (
		candidates.find(({ student }) => uploader !== null && isUploaderName(uploader, student.name)) ??
		candidates.find(({ student }) => typedNumber !== "" && numbersAgree(student.number, typedNumber)) ??
		candidates[0]
	);
}

/** Where the roster has an author and a partner. */
type Listing = "same group" | "different groups" | "no group";

function explain(nameCount: number, listing: Listing, groupSize: number | undefined): string {
	if (groupSize === undefined) return "The group is not confirmed, but with this older key a named partner counts.";
	const largest = `the assignment allows ${pluraliseUngrouped(groupSize, "student")}`;
	const reasons: { readonly [key in Listing]: string } = {
		"same group": `Their group on the class list is too large: ${largest}.`,
		"different groups": "The class list has them in different groups.",
		"no group": "No class list or platform confirms this group.",
	};
	const reason = nameCount > groupSize ? `The file has ${nameCount} names, but ${largest}.` : reasons[listing];
	return `${reason} A partner gets no points from the file until you accept that.`;
}

export function confirmPartners(
	uploads: readonly AttributedUpload[],
	{ roster, decisions, groupSize }: MarkingRecords,
): { readonly uploads: readonly AttributedUpload[]; readonly claims: readonly PartnerClaim[] } {
	const entries = roster ?? [];
	const students = new Map(
		[...entries, ...uploads.flatMap(({ group }) => group)].map(({ student }) => [student.id, student]),
	);
	const resolve = (saved: Student): Student => resolveStudent(saved, students) ?? saved;
	const verdicts = new Map(
		decisionsOf(decisions, "partners").map((decision) => [
			pairKey(decision.students.map(resolve)),
			decision.isAccepted,
		]),
	);
	const listedGroups = Map.groupBy(entries, (entry) => normalisedWords(groupOf(entry)).join(" "));
	listedGroups.delete("");
	const listedGroupById = new Map(
		[...listedGroups.values()].flatMap((group) => group.map(({ student }) => [student.id, group] as const)),
	);
	const claims = new Map<string, PartnerClaim>();
	const counts = (partner: Student, author: Student, { group, problem }: AttributedUpload): boolean => {
		const listedGroup = listedGroupById.get(author.id);
		const isListed = listedGroup !== undefined && listedGroup === listedGroupById.get(partner.id);
		const verdict = verdicts.get(pairKey([author, partner]));
		// A larger group is a section or a tutorial, whose members do not all work together.
		if (verdict === undefined && isListed && listedGroup.length <= (groupSize ?? assignmentLimits.groupSize))
			return true;
		const state = verdict === undefined ? "unconfirmed" : verdict ? "accepted" : "rejected";
		const haveGroups = listedGroup !== undefined && listedGroupById.has(partner.id);
		const listing = isListed ? "same group" : haveGroups ? "different groups" : "no group";
		const explanation = explain(group.length, listing, groupSize);
		if (problem === null) claims.set(`${author.id} ${partner.id}`, { author, partner, state, explanation });
		return verdict ?? groupSize === undefined;
	};
	const confirmed = uploads.map((upload) => {
		const author = findAuthor(upload);
		if (author === undefined) return upload;
		const group = upload.group.flatMap((member): readonly Member[] => {
			if (member.student.id === author.student.id) return [member];
			if (!counts(member.student, author.student, upload)) return [];
			return [groupSize === undefined ? member : { ...member, role: "partner" }];
		});
		return { ...upload, group };
	});
	return { uploads: confirmed, claims: [...claims.values()] };
}

export const isUnconfirmed = ({ state }: PartnerClaim): boolean => state === "unconfirmed";

export const decidePartner = ({ author, partner }: PartnerClaim, isAccepted: boolean): Decision => ({
	kind: "partners",
	students: [author, partner],
	isAccepted,
});

/** The claims by the sentences that describe them: one text for each author, state and explanation. */
export function describeClaims(claims: readonly PartnerClaim[]): ReadonlyMap<string, readonly PartnerClaim[]> {
	const outcomeOf = ({ state, explanation }: PartnerClaim): string =>
		state === "unconfirmed" ? explanation : `You ${state} this.`;
	const alike = Map.groupBy(claims, (claim) => `${claim.author.id} ${outcomeOf(claim)}`);
	return new Map(
		[...alike.values()].map((group) => {
			const first = group[0] as PartnerClaim;
			const names = joinWithAnd(group.map(({ partner }) => partner.name));
			const role = group.length === 1 ? "a partner" : "partners";
			return [`${first.author.name} names ${names} as ${role}. ${outcomeOf(first)}`, group];
		}),
	);
}

/** One sentence about the whole class; none if every partner is confirmed or decided. */
export function partnerWarnings(claims: readonly PartnerClaim[], groupSize: number | undefined): readonly string[] {
	const names = new Map(claims.filter(isUnconfirmed).map(({ partner }) => [partner.id, partner.name]));
	if (names.size === 0) return [];
	const outcome = groupSize === undefined ? "who still count with this older key" : "who get no points as partners";
	return [`Unconfirmed partners, ${outcome}: ${[...names.values()].join("; ")}.`];
}
