/** Names the user's own files that go with an export. */
import type { ReactElement } from "react";
import { describeAttachments } from "../../../../shared/session/attachment-text.ts";
import { useRun } from "../../../parts/context.ts";
import { usePreview } from "./use-preview.ts";

/** @param subject such as "The replay" */
export function AttachmentsNote({ subject }: { readonly subject: string }): ReactElement | null {
	const { client, state } = useRun();
	const { session } = state.run;
	const { value } = usePreview([], (signal) => client.call("sessions.attachments", { session }, { signal }));
	const sentence = describeAttachments(subject, value?.names ?? []);
	return sentence === null ? null : <p className="tone-warning">{sentence}</p>;
}
