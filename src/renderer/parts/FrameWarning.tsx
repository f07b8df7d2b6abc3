/** Says what the frame around the page is known to forbid, before the student begins to work. */
import type { ReactElement } from "react";
import { adviseLeavingFrame, readSandboxFlag } from "../shell/frame-limits.ts";
import { strings } from "../strings.ts";

const labels = strings.frame;

export function FrameWarning(): ReactElement | null {
	const lacksDownloads = readSandboxFlag("allow-downloads") === "forbidden";
	const lacksModals = readSandboxFlag("allow-modals") === "forbidden";
	if (!lacksDownloads && !lacksModals) return null;
	return (
		<div className="notice warning frame-warning" role="note">
			<div>
				<p>{lacksDownloads ? labels.noDownloads : labels.noLeavePrompt}</p>
				{lacksDownloads && <p>{adviseLeavingFrame()}</p>}
				{lacksDownloads && lacksModals && <p>{labels.noLeavePrompt}</p>}
			</div>
		</div>
	);
}
