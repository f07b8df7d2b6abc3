/** Names the user's files in a session, which keeps them even after `rm`. */

import { attachmentIdOf } from "../../shared/command/attachment-clause.ts";
import { findAskedFile } from "../../shared/command/written-line.ts";
import { oneLine } from "../../shared/events/preview.ts";
import { listAttachmentFiles } from "../../shared/lab/attachment-files.ts";
import { detachFiles } from "../../shared/program/attached-files.ts";
import { attachmentNameCharsMax, attachmentNamesMax } from "../../shared/session/attachment-text.ts";
import { attachmentSessionFormatVersion } from "../../shared/session/session.ts";
import { openSession, type Session } from "../session-store/reader.ts";

/** Of all branches of the session's run, each name once. */
export function attachmentNamesOf(session: Session): readonly string[] {
	if ((session.plan.attachments?.size ?? 0) === 0) return [];
	const ofLab = listAttachmentFiles(detachFiles(session.labText).files);
	const labIds = new Set([...ofLab.values()].map(({ sha256 }) => sha256));
	const commands = [...session.plan.story, ...session.branches.flatMap(({ branch }) => [...session.commands(branch)])];
	const ofCommands = commands.flatMap(({ line }) => {
		const id = attachmentIdOf(line);
		return id === undefined || labIds.has(id) ? [] : [findAskedFile(line) ?? "a file without a name"];
	});
	const names = [...ofLab.keys(), ...ofCommands].map((name) => oneLine(name, attachmentNameCharsMax));
	return [...new Set(names)].slice(0, attachmentNamesMax);
}

/** Of all runs of a file, such as a hand-in. @throws as `openSession` */
export function readAttachmentNames(path: string): readonly string[] {
	const names = new Set<string>();
	for (let run = 0, runCount = 1; run < runCount; run++) {
		const session = openSession(path, { run, damaged: "prefix", depth: "structure" });
		try {
			if (session.formatVersion < attachmentSessionFormatVersion) break;
			runCount = session.runCount;
			for (const name of attachmentNamesOf(session)) names.add(name);
		} finally {
			session.close();
		}
	}
	return [...names].slice(0, attachmentNamesMax);
}
