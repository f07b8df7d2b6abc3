/** Saves a course or an assignment for students, in the form that the teacher has chosen. No rendering. */
import type { CallRequest } from "../../../../contract/calls.ts";
import type { TeachingItem } from "../../../../contract/teaching-calls.ts";
import type { Publication } from "../../../../teaching/course/publication.ts";
import type { TeachingHost } from "./teaching.ts";

interface PublishRequest extends Pick<CallRequest<"coursePlans.publish">, "shown" | "confirmed"> {
	readonly item: TeachingItem;
	readonly publication: Publication;
}

/** An assignment's own file needs no course around it. */
export const isInCourse = ({ kind }: TeachingItem, { form }: Publication): boolean =>
	kind === "course" || form !== "file";

async function makeFile(
	{ client }: TeachingHost,
	{ item, publication, ...decisions }: PublishRequest,
): Promise<{ readonly ticket: string; readonly newEdition: number | null }> {
	if (!isInCourse(item, publication)) {
		const { file } = await client.call("marking.download", { assignment: item.id, kind: "assignment" });
		return { ticket: file.ticket, newEdition: null };
	}
	const { form, areAnswersOff, reportsCompletion } = publication;
	const page = { areAnswersOff, ...(form === "platform" && { platform: { reportsCompletion } }) };
	return client.call("coursePlans.publish", { course: item.id, ...decisions, ...(form !== "file" && { page }) });
}

/** @returns whether the file was saved, or passed to the browser @throws QuorateError */
export async function publish(host: TeachingHost, request: PublishRequest): Promise<boolean> {
	const { id } = request.item;
	const { ticket, newEdition } = await makeFile(host, request);
	const outcome = await host.save(ticket);
	const isSaved = outcome !== undefined && outcome !== "cancelled";
	// A failure to record it must not take back the edition of a file that exists.
	if (isSaved)
		await host.attempt(host.client.call("teaching.recordPublication", { id, publication: request.publication }));
	else if (newEdition !== null) await host.client.call("coursePlans.takeBack", { course: id, edition: newEdition });
	return isSaved;
}
